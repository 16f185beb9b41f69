package loop

import (
	"path"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/scene"
)

// This file decides how much of its name a token shows.

// Widths of a token, px.
const (
	compactW  = 30.0  // fits every track, and has room for a name such as "web"
	readableW = 52.0  // below this, a tag says more than a shortened name
	longNameW = 130.0 // the layout makes no room for a wider token
)

// tokenOf returns the smallest token of a component's object or key. Objects of two kinds can share a name,
// because each kind has its own row.
func (f *frame) tokenOf(component trace.ComponentID, key trace.ID) diagram.Token {
	t, own := f.Legend().Token(f.rec.Text(key)), f.dot(component, key)
	t.Key, t.Ink, t.IsKey = own.Key, own.Ink, own.IsKey
	return t
}

// nameW returns the width of a token with its whole name.
func (f *frame) nameW(component trace.ComponentID, key trace.ID) float64 {
	const mostKept = 4096
	widths := f.palette().widths
	if len(widths) >= mostKept {
		clear(widths)
	}
	if widths[key] == 0 {
		widths[key] = f.tokenOf(component, key).Fit(diagram.SmallToken, diagram.MaxTokenW).Width(diagram.SmallToken)
	}
	return widths[key]
}

// fitted returns a token with its whole name, with a readable part of it, or else with its tag.
func (m *metrics) fitted(t diagram.Token, width float64) diagram.Token {
	if width < diagram.LargeToken+tokenGap { // just above that size, Fit needs more padding than it gains
		width = min(width, diagram.LargeToken)
	}
	fit := t.Fit(m.token, width)
	showsStart := width >= shortNameW && strings.HasSuffix(fit.Label, "…") && !strings.HasPrefix(fit.Label, "…")
	if fit.IsWhole() || width >= readableW || showsStart {
		return fit
	}
	return t
}

// dress gives a card its token, at most some px wide. The label loses the name if the token shows it.
func (p *painter) dress(c *card, width float64) {
	if c.key == 0 {
		return
	}
	look := c.Token
	c.Token = p.fitted(p.tokenOf(c.component, c.key), width)
	c.Token.Hollow, c.Token.Crossed, c.Token.Count = look.Hollow, look.Crossed, look.Count
	if !c.Token.IsWhole() {
		return
	}
	if namespace, isBare := strings.CutSuffix(c.Name, "/"+c.Token.Label); isBare {
		c.Name, c.notes = "", append(slices.Clip(c.notes), "namespace: "+clean(namespace))
	} else if strings.HasSuffix(c.Token.Label, c.Name) {
		c.Name = ""
	}
}

// dressWhole is like dress for a card with a label, which has more room for a long name than the token.
func (p *painter) dressWhole(c *card, width float64) {
	if p.dress(c, width); !c.Token.IsWhole() {
		p.dress(c, 0)
	}
}

// showsName reports whether the painted token of a card has the card's whole name.
func (p *painter) showsName(c *card) bool {
	drawn := p.item(c.ID)
	return drawn != nil && drawn.Rect.H == p.token && drawn.Label == path.Base(c.Name)
}

// showsPartOfName reports whether the painted token of a card says more than its tag.
func (p *painter) showsPartOfName(c *card) bool {
	drawn := p.item(c.ID)
	return drawn != nil && drawn.Rect.W > compactW
}

// fitWay returns a token with as much of its name as can follow a way between the labels of two states.
func fitWay(t diagram.Token, way []point, before, after *painter) diagram.Token {
	if t.IsWhole() {
		return t
	}
	width := t.FitWay(way, after.token, after.w+scene.Margin, before.labels()).Width(after.token)
	width = min(width, t.FitWay(way, after.token, after.w+scene.Margin, after.labels()).Width(after.token))
	return after.fitted(t, max(width, compactW))
}

// labels returns the bounds of the painted labels.
func (p *painter) labels() []rect {
	if p.labelBounds == nil {
		p.labelBounds = diagram.Labels(p.Out)
	}
	return p.labelBounds
}
