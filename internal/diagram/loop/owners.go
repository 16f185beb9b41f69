package loop

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// ownerRef places an object on the API server among its owner and its children.
type ownerRef struct {
	ownKind    string
	kind, name string // of its owner; kind is "" if the owner is not its controller
}

// ownedCard is a painted object on the API server.
type ownedCard struct {
	ownerRef
	key string
	ink draw.Ink
	at  point // where a line joins it
}

func (f *frame) ownerOf(r *row, it state.Item) ownerRef {
	meta := f.rec.Meta(it.Object)
	ref := ownerRef{r.kind, f.rec.Text(meta.OwnerKind), f.rec.Text(meta.OwnerName)}
	if ref.name == "" && f.simulated {
		_, rest, _ := strings.Cut(f.rec.Object(it.Object).Body, "ownerReferences: ")
		ref.name, _, _ = strings.Cut(rest, "\n")
	}
	return ref
}

func (p *painter) noteOwner(c *card, at point) {
	if c.owner.ownKind != "" {
		p.owned = append(p.owned, ownedCard{c.owner, p.rec.Text(c.key), p.dot(c.component, c.key).Ink, at})
	}
}

// owns reports whether a child's reference names o. An owner is in its child's namespace, or in none.
func (o ownedCard) owns(child ownedCard) bool {
	namespace := child.key[:strings.IndexByte(child.key, '/')+1]
	hasName := o.key == namespace+child.name || o.key == child.name
	hasKind := o.ownKind == child.kind || child.kind == "" && o.ownKind != child.ownKind
	return hasName && hasKind
}

// paintOwners joins each child to its owner. The lines of more than two owners could not be told apart, so then
// only the explained key has them. The labels name every owner.
func (p sourcePainter) paintOwners() {
	const mostOwners, apart = 2, 4
	var owners []ownedCard
	for _, o := range p.owned {
		if slices.ContainsFunc(p.owned, o.owns) {
			owners = append(owners, o)
		}
	}
	if len(owners) > mostOwners {
		owners = slices.DeleteFunc(owners, func(o ownedCard) bool { return o.key != p.rec.Text(p.why.Key) })
	}
	for i, owner := range owners[:min(len(owners), mostOwners)] {
		for _, child := range p.owned {
			if owner.owns(child) {
				p.paintOwner(owner, child, float64(i*apart))
			}
		}
	}
}

// paintOwner draws a line in the owner's colour. It is dashed if the owner is not the controller.
func (p sourcePainter) paintOwner(owner, child ownedCard, offset float64) {
	x := p.server.X + p.pad + offset
	way := []point{child.at, pt(x, child.at.Y), pt(x, owner.at.Y), owner.at}
	if p.vertical {
		y := min(child.at.Y, owner.at.Y) - 6 + offset/2 // the owner's label is below its token
		way[1], way[2] = pt(child.at.X, y), pt(owner.at.X, y)
	}
	s := p.back.Path(diagram.Rounded(way...), owner.ink, 1.75)
	s.Part = ownerMark
	if child.kind == "" {
		s.Dash = dashed
	}
}

// ownerMark is the Part of a line from a child to its owner.
const ownerMark = "owner"
