package flow

import (
	"math"
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// MorePrefix starts the ID of a label that counts items. The name of a zone follows it.
const MorePrefix = "open:list:"

// The IDs in a table with one row for each workload.
const (
	// RowPrefix starts the ID of a row. The key that a click selects follows it, or nothing to show all rows again.
	RowPrefix = "zone:row:"
	// SelectedRowPrefix starts the ID of the only row that is shown. Its key follows it.
	SelectedRowPrefix = "zone:selected:"
	// FoldID is the ID of the line that counts the rows without room.
	FoldID = "zone:fold"
)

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

	counts  map[int]*Text     // by the number of items for each dot
	fits    map[float64]*List // by the width of their tokens
	unnamed *List
}

// within returns the list with as much of each name as fits a token of some width.
func (l *List) within(f *Flow, width float64) *List {
	const step = 4 // px
	if l.hasWholeNames() {
		return l
	}
	width = max(f.Style.Token, math.Floor(min(width, diagram.MaxTokenW)/step)*step)
	if l.fits[width] == nil {
		fit := *l
		fit.Cards, fit.fits, fit.unnamed = make([]Card, len(l.Cards)), nil, nil
		for i := range l.Cards {
			fit.Cards[i] = l.Cards[i].Fit(f.Style.Token, width)
		}
		if l.fits == nil {
			l.fits = map[float64]*List{}
		}
		l.fits[width] = &fit
	}
	return l.fits[width]
}

// named returns the list with the widest tokens.
func (l *List) named(f *Flow) *List { return l.within(f, diagram.MaxTokenW) }

// deserving returns the list with the tokens for which it asks room. Long names get what is left, so that they do
// not take the room of other parts.
func (l *List) deserving(f *Flow) *List {
	const longName = 150 // px
	if named := l.within(f, longName); named.hasWholeNames() {
		return named
	}
	return l
}

// withoutNames returns the list for a place in which a label could show no more of a name than its token does.
func (l *List) withoutNames() *List {
	if l.unnamed == nil {
		unnamed := *l
		unnamed.Cards = slices.Clone(l.Cards)
		for i := range unnamed.Cards {
			c := &unnamed.Cards[i]
			c.Name, c.em = "", [fields]float64{}
		}
		l.unnamed = &unnamed
	}
	return l.unnamed
}

func (l *List) hasWholeNames() bool {
	for i := range l.Cards {
		if !l.Cards[i].Token.IsWhole() {
			return false
		}
	}
	return true
}

// widest returns the width of the widest token, px.
func (l *List) widest(f *Flow) float64 {
	w := f.Style.Token
	for i := range l.Cards {
		w = max(w, l.Cards[i].tokenW(f))
	}
	return w
}

// noteCutNames counts a short list whose tokens lack a part of their names, so that a layout can avoid it.
func (l *List) noteCutNames(f *Flow) {
	if l.Total <= maxLabelled && !l.hasWholeNames() {
		f.CutNames++
	}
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
	pitch := l.deserving(f).widest(f) + tokenGap
	tokens := max(float64(min(max(l.Total, 2), 4))*f.pitch(), float64(min(l.Total, 2))*pitch) + wordGap
	f.Ask(min(wanted, 60)+f.pitch()+wordGap, max(wanted/mostOfRow, wanted+tokens), 0)
	title := layout.Rect{X: r.X, Y: r.Centre().Y - LineH/2 - 1, W: min(wanted, r.W*mostOfRow, r.W-f.pitch()-wordGap)}
	r.W -= title.W + wordGap
	if f.TrackAtRight {
		r.X += title.W + wordGap
	} else {
		hasLabel := func(c Card) bool { return c.Note != "" || c.hasFacts() }
		if l.Largest > 0 && !slices.ContainsFunc(l.Cards, hasLabel) { // a value stays near its keys
			r.W = min(r.W, max(3*f.pitch(), float64(l.Largest)*max(pitch, f.Style.Widest+tokenGap)))
		}
		title.X += r.W + wordGap
	}
	l.Title.Line(f, title, draw.Start)
	return r
}

// pitch returns the distance between neighbouring tokens.
func (f *Flow) pitch() float64 { return f.Style.Token + tokenGap }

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
			const shortName = 112 // px
			c = &l.within(f, min(f.Room.W/2, shortName)).Cards[i]
			note := c.Footnote(withNames)
			mayWrap := isShort && f.Level > layout.Count || f.Subject && !c.hasFacts()
			if note.Width(f) > f.Room.W && (!mayWrap || note.widestWord > f.Room.W) {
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
