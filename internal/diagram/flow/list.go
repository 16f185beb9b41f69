package flow

import (
	"slices"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// MorePrefix starts the ID of a label that counts items. The name of a zone follows it.
const MorePrefix = "open:list:"

// maxIndent is the share of the width that a label may take beside a list.
const maxIndent = 0.45

// maxLabelled is the length of the longest list whose tokens all get labels.
const maxLabelled = 8

// List is the items in one place. A Lane or a Grid draws it in the largest form that fits: tokens with labels,
// tokens alone, dots, or one dot for many.
//
// No label stands in a row of tokens between a token and its track, so a token in transit covers none.
type List struct {
	Place string                    // where trips find it
	Cards []Card                    // of all items, or of the first and the pinned ones
	Total int                       // the number of items; ghosts are not items
	Unit  string                    // the message that counts the items, such as "{n} keys"
	Dot   func(i int) diagram.Token // item i, if the cards are incomplete
	Title *Text                     // stands in the first row, at the end that is away from the track

	// Largest, if set, is the length of the longest of several lists that share one scale. Their titles give
	// their lengths, and a Scale follows them.
	Largest int

	counts map[int]*Text // by the number of items for each dot
}

func (l *List) isComplete() bool {
	n := 0
	for i := range l.Cards {
		if !l.Cards[i].Ghost {
			n++
		}
	}
	return n == l.Total
}

// room starts a line, draws the title beside a row of height h, and returns what is left for the tokens.
func (l *List) room(f *Flow, h float64) layout.Rect {
	f.Break()
	r := layout.Rect{X: f.Room.X, Y: f.Room.Y + f.y, W: f.Room.W, H: h}
	if l.Title == nil {
		return r
	}
	const mostOfRow = 0.68
	wanted := max(l.Title.Width(f), l.Title.MinW)
	tokens := float64(min(max(l.Total, 2), 4))*f.pitch() + wordGap
	f.Ask(min(wanted, 60)+f.pitch()+wordGap, max(wanted/mostOfRow, wanted+tokens), 0)
	title := layout.Rect{X: r.X, Y: r.Centre().Y - LineH/2 - 1, W: min(wanted, r.W*mostOfRow, r.W-f.pitch()-wordGap)}
	r.W -= title.W + wordGap
	if f.TrackAtRight {
		r.X += title.W + wordGap
	} else {
		hasLabel := func(c Card) bool { return c.Note != "" || c.hasFacts() }
		if l.Largest > 0 && !slices.ContainsFunc(l.Cards, hasLabel) { // a value stays near its keys
			r.W = min(r.W, float64(max(l.Largest, 3))*f.pitch())
		}
		title.X += r.W + wordGap
	}
	l.Title.Line(f, title, draw.Start)
	return r
}

// pitch returns the distance between neighbouring tokens.
func (f *Flow) pitch() float64 { return f.Style.Token + gap + 1 }

// footnotes writes the labels that had no room at their tokens. If they need more than some lines, it writes only
// the pinned ones, because the start of a list would look like all of it.
func (l *List) footnotes(f *Flow, lines int, withNames bool) {
	saysSomething := func(c *Card) bool { return c.hasFacts() || withNames && c.Name != "" }
	for i := range l.Cards {
		if saysSomething(&l.Cards[i]) {
			lines--
		}
	}
	isShort := l.Total <= maxLabelled
	showsPinned := f.Subject || f.Level > layout.Count
	for i := range l.Cards {
		switch c := &l.Cards[i]; {
		case !saysSomething(c):
		case isShort && lines >= 0, c.Pinned && showsPinned:
			note := c.Footnote(withNames)
			mayWrap := isShort && f.Level > layout.Count || f.Subject && !c.hasFacts()
			if note.Width(f) > f.Room.W && !mayWrap {
				note = c.Footnote(false)
			}
			isReadable := note == c.namedFootnote || c.hasFacts() && note.Width(f) > 0 && note.widestWord <= f.Room.W
			if isReadable && !f.asking {
				note.Set(f)
			}
		case isShort:
			f.Hidden++
		}
	}
}
