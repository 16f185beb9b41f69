package loop

import (
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
)

// label returns what stands for a key on its tokens and in sentences, or "" for no key.
func (m *Moment) label(key trace.ID) string {
	if key == 0 {
		return ""
	}
	return m.palette().legend.Label(m.System.Recorder().Text(key))
}

// name returns the label of a kind, a controller, a worker or an owner.
func (m *Moment) name(whole string) string { return m.palette().legend.Name(whole) }

// nameOf returns the label of a component.
func (m *Moment) nameOf(id trace.ComponentID) string {
	return m.name(baseName(m.System.Recorder(), id))
}

// tokenOf returns the token of a component's object or key. Objects of two kinds can share a name,
// because each kind has its own row.
func (f *frame) tokenOf(component trace.ComponentID, key trace.ID) diagram.Token {
	t, own := f.Legend().Token(f.rec.Text(key)), f.dot(component, key)
	t.Key, t.Ink, t.IsKey = own.Key, own.Ink, own.IsKey
	return t
}

// dress gives a card its token, and keeps the marks that the card has asked for.
func (f *frame) dress(c *card) {
	if c.key == 0 {
		return
	}
	look := c.Token
	c.Token = f.tokenOf(c.component, c.key)
	c.Token.Hollow, c.Token.Crossed, c.Token.Count = look.Hollow, look.Crossed, look.Count
}

// within returns a token if it fits in a width, or else a square or a circle without a name.
func (m *metrics) within(t diagram.Token, width float64) diagram.Token {
	if t.Width(m.token) > width+0.5 {
		return t.WithLabel("")
	}
	return t
}

// riding returns a way on which a token stays between two x, apart from its two ends.
func (m *metrics) riding(t diagram.Token, way []point, left, right float64) []point {
	if len(way) < 3 {
		return way
	}
	doubled := append(append([]point{way[0]}, way...), way[len(way)-1]) // keeps every piece horizontal or vertical
	return diagram.Between(doubled, t.Width(m.token), m.token, left, right)
}
