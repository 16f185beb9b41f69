package running

import (
	"cmp"
	"math"
	"strings"
	"unicode"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// keyWidths is the width of the widest of some tokens, px. A long label is narrower on a token with two lines.
type keyWidths struct{ oneLine, twoLines float64 }

func widthsOf(t diagram.Token) keyWidths {
	return keyWidths{t.Width(diagram.SmallToken), t.Width(diagram.TwoLineToken(0))}
}

func (k keyWidths) with(other keyWidths) keyWidths {
	return keyWidths{max(k.oneLine, other.oneLine), max(k.twoLines, other.twoLines)}
}

// at returns the width at a token's height.
func (k keyWidths) at(size float64) float64 {
	if size >= diagram.TwoLineToken(0) {
		return max(size, k.twoLines)
	}
	return max(size, k.oneLine)
}

// inSteps leaves room for the keys that a cluster has not sent yet, so that the boxes rarely move.
func (k keyWidths) inSteps() keyWidths {
	const usual, step = 128, 16 // px
	up := func(w float64) float64 { return max(usual, step*math.Ceil(w/step)) }
	return keyWidths{up(k.oneLine), up(k.twoLines)}
}

// SetKeys names all keys of a simulation before its first event. Keys with the same name then all show their namespace.
func (g *Graph) SetKeys(keys []string) { g.objects.labels = diagram.NewLegend(keys) }

// MakeRoom widens the workqueue for a key that is not drawn yet.
func (g *Graph) MakeRoom(key string) {
	g.objects.widest = g.objects.widest.with(widthsOf(g.objects.labels.Token(key)))
}

// Token returns a key's token, with the label and the colour that it has in the graph.
func (g *Graph) Token(key string) diagram.Token {
	t := g.objects.labels.Token(key)
	if o := g.objects.byKey[key]; o != nil {
		t = *g.objects.tokenOf(o)
	}
	t.Ink = g.Legend().Ink(key)
	return t
}

// tokenOf returns the token of an object, without its colour.
func (all *objects) tokenOf(o *object) *diagram.Token {
	if o.token != nil {
		return o.token
	}
	switch t := (diagram.Token{Key: o.key}); {
	case o.hasNamesake:
		o.token = new(t.WithLabel(all.labels.Name(o.key)))
	case o.row > 0: // it is no key, and can have the name of its owner
		o.token = new(t.WithLabel(all.labels.Name(nameOf(o.key))))
	default:
		o.token = new(all.labels.Token(o.key))
	}
	o.widths = widthsOf(*o.token)
	return o.token
}

func (all *objects) widthsOf(o *object) keyWidths {
	all.tokenOf(o)
	return o.widths
}

// widestOf measures the first objects of a list. A longer list is drawn as dots.
func (all *objects) widestOf(list []*object) (widest keyWidths) {
	for _, o := range list[:min(len(list), maxNamed)] {
		widest = widest.with(all.widthsOf(o))
	}
	return widest
}

// labelOf returns the label of an object.
func (p *painter) labelOf(o *object) string { return p.g.objects.tokenOf(o).Label }

// name returns the label of an owner, a Node, an index value or any other name that is not an object's.
func (p *painter) name(name string) string { return p.g.objects.labels.Name(name) }

// nameInRow returns what a child's name adds to its owner's. The row of a chain starts with the owner's name.
func (p *painter) nameInRow(o *object) string {
	return p.name(strings.TrimPrefix(nameOf(o.key), nameOf(o.facts.Parent)+"-"))
}

// kindIn returns the name of a kind if it fits in some room in bold, and otherwise its initials.
func (p *painter) kindIn(kind string, room, size float64) string {
	if name := p.name(kind); textWidth(size, draw.Bold(name)) <= room {
		return name
	}
	return cmp.Or(initialsOf(kind), "Informer")
}

// initialsOf returns the capitals of a kind, such as RS for a ReplicaSet, or "" if it has only one.
func initialsOf(kind string) string {
	capitals := strings.Map(func(r rune) rune {
		if unicode.IsUpper(r) {
			return r
		}
		return -1
	}, kind)
	if len(capitals) < 2 {
		return ""
	}
	return capitals
}
