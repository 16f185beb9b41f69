package loop

import (
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/wasm/draw"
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
func (o *ownedCard) owns(child *ownedCard) bool {
	namespace := child.key[:strings.IndexByte(child.key, '/')+1]
	hasName := o.key == namespace+child.name || o.key == child.name
	hasKind := o.ownKind == child.kind || child.kind == "" && o.ownKind != child.ownKind
	return hasName && hasKind
}

// paintOwners joins each child to its owner with a line in the owner's colour. The line is dashed if the owner
// is not the controller. Only two owners have room for their lines; the labels name all of them.
func (p *painter) paintOwners() {
	const mostOwners, apart = 2, 4
	drawn := 0.0
	for i := 0; i < len(p.owned) && drawn < mostOwners; i++ {
		owner, first := &p.owned[i], len(p.back.Out)
		for j := range p.owned {
			child := &p.owned[j]
			if !owner.owns(child) {
				continue
			}
			x := p.server.X + p.pad + drawn*apart
			way := []point{child.at, pt(x, child.at.Y), pt(x, owner.at.Y), owner.at}
			if p.vertical {
				way[1], way[2] = pt(child.at.X, child.at.Y-6+drawn*2), pt(owner.at.X, child.at.Y-6+drawn*2)
			}
			s := p.back.Path(diagram.Rounded(way...), owner.ink, 1.75)
			s.Part = ownerMark
			if child.kind == "" {
				s.Dash = dashed
			}
		}
		if len(p.back.Out) > first {
			drawn++
		}
	}
}

// ownerMark is the Part of a line from a child to its owner.
const ownerMark = "owner"
