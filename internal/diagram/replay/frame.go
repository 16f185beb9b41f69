package replay

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/text"
)

// View is the size and the language of a frame.
type View struct {
	W, H   float64
	Lang   string
	Marked string // a key that is ringed
}

// Target is what a click selects. The zero Target is nothing.
type Target struct {
	Key      analysis.KeyID
	Informer trace.ComponentID // pass it to Open
	Closes   bool              // the link that closes an opened informer: call Open(0)
	More     bool              // the count of the informers that have no row
}

// Frame returns the picture. The next call overwrites it. Below a width of 600, it needs a height of 540 or more.
// Otherwise it needs 230, and is best from 940×380.
func (p *Player) Frame(v View) diagram.Frame {
	view := running.View{
		W: v.W, H: v.H, Lang: v.Lang, Text: text.For(v.Lang).Text, Marked: v.Marked,
		Live: true, Source: p.src.Label, HasSlots: p.src.Like != nil && p.clip == nil, IsClip: p.clip != nil,
		Selected: p.src.Selected,
	}
	if !p.src.Start.IsZero() {
		view.Now = p.src.Start.Add(p.now)
	}
	if c := p.Condition(); c != Exact {
		view.Notice = view.Text("running.notice." + notices[c])
	} else if p.isQueuePaused() {
		view.Notice = view.Text("running.notice.paused")
	}
	p.graph.SetCut(p.failingWatches())
	p.frame = p.graph.Frame(view)
	return p.frame
}

// Counts returns the numbers as they are drawn.
func (p *Player) Counts() running.Counts { return p.graph.Counts() }

// Contents returns the keys of the workqueue as they are drawn.
func (p *Player) Contents() running.Contents { return p.graph.Contents() }

// Legend returns the colours of the keys.
func (p *Player) Legend() *diagram.Legend { return p.graph.Legend() }

// Token returns the token of a key that Label has named.
func (p *Player) Token(label string) diagram.Token { return p.graph.Token(label) }

// Label returns the name that the graph and its Legend have for a key of the controller.
func (p *Player) Label(key analysis.KeyID) string {
	id := p.cast.Key(p.src.Analysis.Keys[key].Name)
	p.graph.Expect(id)
	return id.Name
}

// Informers returns the informers of the controller, in the order of their rows.
func (p *Player) Informers() (all []trace.ComponentID) {
	for _, inf := range p.cast.informers {
		all = append(all, inf.ID)
	}
	return all
}

// Open shows the Reflector, FIFO and indices of one informer in place of the rows. 0 shows the rows again.
func (p *Player) Open(informer trace.ComponentID) {
	if p.cast.informer(informer) == nil {
		informer = 0
	}
	if informer != p.opened {
		p.opened = informer
		p.load(p.seq, p.now)
	}
}

// Opened returns the informer that is open, or 0.
func (p *Player) Opened() trace.ComponentID { return p.opened }

// TargetAt returns what the last frame has at a point.
func (p *Player) TargetAt(x, y float64) Target {
	const reach = 4 // px
	for _, s := range slices.Backward(p.frame.Shapes) {
		left, top, right, bottom := s.Bounds()
		if max(left-x, x-right, top-y, y-bottom) > reach {
			continue
		}
		number, isRow := strings.CutPrefix(s.ID, running.InformerID)
		switch {
		case diagram.IsBody(&s) && p.cast.keyOf(s.Key) != 0:
			return Target{Key: p.cast.keyOf(s.Key)}
		case isRow:
			id, _ := strconv.Atoi(number) // the graph has written it
			return Target{Informer: trace.ComponentID(id)}
		case s.ID == running.OthersID, s.ID == running.CloseID:
			return Target{More: s.ID == running.OthersID, Closes: s.ID == running.CloseID}
		}
	}
	return Target{}
}

// SetLabel replaces Source.Label, for example because the language has changed.
func (p *Player) SetLabel(label string) { p.src.Label = label }

// Select replaces Source.Selected, for the next frames and clips.
func (p *Player) Select(key string) { p.src.Selected = key }
