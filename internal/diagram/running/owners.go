package running

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// owner is the objects that share a colour.
type owner struct {
	namespace string // with its slash
	name      string // "" for the namespace's objects without an owner
	colour    int
	isNeutral bool   // its objects belong to no key of the controller, or to an older revision
	top       string // in a chain, the key of its row
	existing  int    // objects
	known     int    // objects, also deleted ones
}

func (o *owner) ink() draw.Ink {
	if o.isNeutral {
		return draw.Neutral
	}
	return draw.TokenInk(o.colour)
}

func (o *owner) label() string { return cmp.Or(o.name, o.namespace+"*") }

func compareOwners(a, b *owner) int {
	return cmp.Or(strings.Compare(a.namespace, b.namespace), strings.Compare(a.name, b.name))
}

// isSiblingOf reports whether two names differ only in their last part, as a Deployment's ReplicaSets do.
func (o *owner) isSiblingOf(other *owner) bool {
	stem := func(name string) string { return name[:strings.LastIndexByte(name, '-')+1] }
	return o.namespace == other.namespace && stem(o.name) != "" && stem(o.name) == stem(other.name)
}

// owners gives each owner its colour.
type owners struct {
	sorted    []*owner
	users     [draw.TokenColours]int // the owners of each colour that have objects
	avoidsRed bool                   // because that is the colour of a real failure
	saved     map[string]int         // see Graph.UseColours
}

func (all *owners) meet(namespace, name string) *owner {
	o := &owner{namespace: namespace, name: name}
	at, known := slices.BinarySearchFunc(all.sorted, o, compareOwners)
	if !known {
		o.colour = all.colourFor(o, at)
		all.sorted = slices.Insert(all.sorted, at, o)
	}
	return all.sorted[at]
}

func (all *owners) grow(o *owner, by int) {
	if o.existing == 0 {
		all.users[o.colour]++
	}
	o.existing += by
	if o.existing == 0 {
		all.users[o.colour]--
	}
}

// The reasons against a colour, weakest first. Each outweighs all before it.
const (
	looksLikeFailure = 1 << iota
	usedByFormerSibling
	usedByNeighbour
	resemblesSibling
	usedAtAll
	usedBySibling
)

// colourFor returns the colour of a new owner at a position. There are only eight colours, so what matters most
// is that a rollout's new ReplicaSet differs from the old one.
func (all *owners) colourFor(o *owner, at int) int {
	const searched = 16 // owners on each side
	if colour, isSaved := all.savedColour(o); isSaved {
		return colour
	}
	var against [draw.TokenColours]int
	areDistinct := slices.Max(all.users[:]) <= 1
	for colour, users := range all.users {
		if users > 0 && areDistinct {
			against[colour] |= usedAtAll
		}
		if all.avoidsRed && isReddish(colour) {
			against[colour] |= looksLikeFailure
		}
	}
	for i := max(0, at-searched); i < min(at+searched, len(all.sorted)); i++ {
		switch other := all.sorted[i]; {
		case o.isSiblingOf(other) && other.existing > 0:
			against[other.colour] |= usedBySibling
			for colour := range against {
				if resembles(colour, other.colour) {
					against[colour] |= resemblesSibling
				}
			}
		case o.isSiblingOf(other):
			against[other.colour] |= usedByFormerSibling
		case i >= at-2 && i < at+2:
			against[other.colour] |= usedByNeighbour
		}
	}
	// The search starts from the name, so that a reload gives the same colour although other owners have gone.
	colour := diagram.UsualColour(cmp.Or(o.name, o.namespace))
	for least := slices.Min(against[:]); against[colour] != least; {
		colour = (colour + 1) % draw.TokenColours
	}
	return colour
}

func isReddish(colour int) bool {
	const orange, wine = 1, 7
	return colour == orange || colour == wine
}

// resembles reports whether two colours are hard to tell apart as dots. The second half of the palette has the
// hues of the first, all with a similar lightness.
func resembles(a, b int) bool {
	const half = draw.TokenColours / 2
	return a%half == b%half || min(a, b) >= half
}
