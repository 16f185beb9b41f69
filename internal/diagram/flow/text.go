package flow

import (
	"strings"
	"unicode/utf8"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/text/linebreak"
)

// Text is a label that wraps. At the level Compact and below, it continues the current line if it fits.
type Text struct {
	Runs   []draw.Run
	Gloss  []draw.Run // follows the text if the line has room for it
	ID     string
	Zone   string  // the zone that it is the title of
	Grow   float64 // px larger than the smallest text
	Inline bool    // it continues the current line at every level
	Lit    bool    // as the title of a banded grid, it highlights the band
	MinW   float64 // aligns what follows it in the rows of a group

	width, glossW, widestWord float64
	words                     []word
}

// A part makes no room for a longer word, which is a name, or for a longer line, px.
const longestWord, longestLine = 96.0, 120.0

// word is a piece of a run. A line can break before it unless it is glued.
type word struct {
	draw.Run
	width, space float64 // space is the width of its trailing blanks
	glued        bool
}

// Rich reads the marks of a message. All runs have the size of their label.
func Rich(message string) []draw.Run {
	runs := draw.Rich(message, draw.Text2, 0)
	for i := range runs {
		runs[i].Size = 0
	}
	return runs
}

// Width returns the width of the text in one line, without its gloss.
func (t *Text) Width(f *Flow) float64 {
	if t.words == nil {
		t.measure(f.Style.Size + t.Grow)
	}
	return t.width
}

// Set places the text.
func (t *Text) Set(f *Flow) {
	size := f.Style.Size + t.Grow
	if t.Width(f) == 0 {
		return
	}
	f.Ask(min(t.widestWord, longestWord), t.widestWord, min(t.width, longestLine))
	if t.Grow > 0 { // the title of a box stays in one line
		f.Ask(t.width, 0, 0)
	}
	f.area += t.width * LineH / 2 // text suits a narrow part better than cards do
	if f.Level > layout.Compact && !t.Inline || t.width > f.rest() {
		f.Break()
	}
	switch {
	case t.width > f.Room.W:
		t.wrap(f, size)
	case t.Gloss != nil && f.Level > layout.Compact && t.width+t.glossW <= f.rest():
		t.line(f, t.width+t.glossW, t.Zone, t.Runs, t.Gloss)
	default:
		t.line(f, max(t.width, min(t.MinW, f.rest()*maxIndent-wordGap)), t.Zone, t.Runs, nil)
	}
}

func (t *Text) line(f *Flow, w float64, zone string, runs, gloss []draw.Run) {
	r := f.Place(w, LineH+t.Grow)
	if f.Canvas != nil {
		runs = append(runs[:len(runs):len(runs)], gloss...)
		s := f.Canvas.Words(r.X, r.Y+baseline+t.Grow/2, f.Style.Size+t.Grow, draw.Start, draw.Text, runs...)
		s.ID = t.ID
		s.Zone = zone
	}
}

func (t *Text) measure(size float64) {
	t.glossW = draw.Width(t.Gloss, size)
	words := len(t.Runs)
	for _, run := range t.Runs {
		words += strings.Count(run.Text, " ")
	}
	t.words = make([]word, 0, words)
	last := ' '
	for _, run := range t.Runs {
		start := 0
		glued := false
		for i, r := range run.Text {
			if i == 0 {
				glued = !linebreak.BetweenWords(last, r)
			} else if linebreak.BetweenWords(last, r) {
				t.addWord(run, run.Text[start:i], glued, size)
				start = i
				glued = false
			}
			last = r
		}
		t.addWord(run, run.Text[start:], glued, size)
	}
}

func (t *Text) addWord(run draw.Run, text string, glued bool, size float64) {
	run.Text = text
	w := measureWord(run, size)
	w.glued = glued
	t.words = append(t.words, w)
	t.width += w.width + w.space
	t.widestWord = max(t.widestWord, w.width)
}

func measureWord(run draw.Run, size float64) word {
	letters := strings.TrimRight(run.Text, " ")
	return word{
		Run: run, width: draw.TextWidth(letters, size, run.Bold, run.Mono),
		space: draw.TextWidth(run.Text[len(letters):], size, run.Bold, run.Mono),
	}
}

// wrap sets the text in several lines.
func (t *Text) wrap(f *Flow, size float64) {
	var line []draw.Run
	used := 0.0
	zone := t.Zone
	flush := func() {
		if n := len(line); n > 0 {
			line[n-1].Text = strings.TrimRight(line[n-1].Text, " ")
		}
		f.Break()
		t.line(f, min(used, f.Room.W), zone, line, nil)
		line = nil
		used = 0
		zone = ""
	}
	put := func(w word, needed float64) {
		if used > 0 && used+needed > f.Room.W {
			flush()
		}
		used += w.width + w.space
		if f.Canvas != nil {
			line = AppendRun(line, w.Run)
		}
	}
	for i, w := range t.words {
		if t.unbroken(i) <= f.Room.W {
			put(w, t.unbroken(i))
			continue
		}
		if w.width > f.Room.W {
			f.Broken++
		}
		for _, part := range w.parts(size, f.Room.W) {
			put(part, part.width)
		}
	}
	flush()
}

// parts splits a word after each hyphen, dot or slash, and wherever a part is still wider than room.
func (w word) parts(size, room float64) (all []word) {
	start := 0
	for i, r := range w.Text {
		end := i + utf8.RuneLen(r)
		if end < len(w.Text) && !draw.EndsNamePart(r) {
			continue
		}
		run := w.Run
		run.Text = w.Text[start:min(end, len(w.Text))]
		for _, piece := range draw.WrapName(run, size, room) {
			run.Text = piece
			all = append(all, measureWord(run, size))
		}
		if start = end; start >= len(w.Text) {
			break
		}
	}
	return all
}

// unbroken returns the width of word i with the words that are glued to it.
func (t *Text) unbroken(i int) float64 {
	width := t.words[i].width
	if t.words[i].glued {
		return width
	}
	for i++; i < len(t.words) && t.words[i].glued; i++ {
		width += t.words[i].width
	}
	return width
}

// AppendRun appends a run, or extends the last run if it has the same style.
func AppendRun(line []draw.Run, run draw.Run) []draw.Run {
	if n := len(line); n > 0 {
		style := line[n-1]
		style.Text = run.Text
		if style == run {
			line[n-1].Text += run.Text
			return line
		}
	}
	return append(line, run)
}
