package player

import (
	"strconv"
	"time"
)

// Controls are what the buttons below the picture say.
type Controls struct {
	First, Last bool // there is no way back, or on
	Playing     bool
	Play        string        // what the button of play and pause does
	Skip        time.Duration // that Step lets pass first
	Under       string        // where the playhead is
	Long        string        // the same at length, where there is no room for it
}

// manySteps is how many steps leave room for their numbers only, beside the other buttons.
const manySteps = 1000

// Controls returns what the buttons say; ok is false where there is nothing to be played.
func (p *Player) Controls() (c Controls, ok bool) {
	if !p.Playing() {
		return c, false
	}
	if p.Hash.Page == "live" {
		l := p.LiveScreen()
		if l == nil {
			return c, false
		}
		t := l.Transport(p.Plan())
		return Controls{First: t.First, Last: t.Last, Playing: t.Playing, Play: t.Play, Under: t.Position}, true
	}
	h := p.Head
	if h == nil {
		return c, false
	}
	n, of := strconv.Itoa(h.Step), strconv.Itoa(h.Line.Last())
	c = Controls{Playing: h.Playing, First: h.First(), Last: (h.Session == nil || h.fixing()) && h.Last(), Skip: p.Ahead(), Play: p.T("page.play.start"), Under: p.T("page.stepOf", "n", n, "of", of)}
	if h.Line.Last() >= manySteps {
		c.Under, c.Long = n+" / "+of, c.Under
	}
	if p.InTurn() {
		c.Last, c.Under = false, p.T("turn.title")
	}
	if momentOf(p).isInside { // Step finishes this step first
		c.Last, c.Skip = false, 0
	}
	if h.Playing {
		c.Play = p.T("page.pause")
	}
	return c, true
}

// Span is the first step there is, the last, and the one that is shown.
func (p *Player) Span() (first, last, at int) { return p.mode().span() }
