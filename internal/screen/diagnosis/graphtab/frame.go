package graphtab

import (
	"strconv"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Request is a request of web/viewer/graph.js for a frame.
type Request struct {
	Sheet
	Elapsed float64 // since the last frame, in ms
	IsBlank bool    // the page has nothing of earlier frames
}

// Sheet is what a frame is drawn on.
type Sheet struct {
	W, H                 float64 // of the stage, px
	TimelineW, TimelineH float64
	Lang                 string       `json:"-"`
	Palette              draw.Palette `json:"-"`
}

// maxTick limits the time that one frame plays, so that a stall does not skip trips.
const maxTick = 250 * time.Millisecond

// screen is what the page has received.
type screen struct {
	Sheet
	layers
	timeline replay.Timeline
	bars     *draw.Shape // the first shape of the timeline
	sentence replay.Sentence
	footer   string
	counts   [4]int

	isLost    bool // the page has shown another picture since
	opensMenu bool // the next frame opens the menu of informers
}

// controls is the part of the view that playing can change.
type controls struct {
	isPlaying, isFollowing bool
	controller             int
}

func (m *Model) controls() controls {
	return controls{m.player.IsPlaying(), m.player.IsFollowing(), int(m.player.Controller())}
}

// Frame lets time pass, and returns what has changed as a Frame of web/viewer/graph.js. It also reports whether the
// view is out of date, which happens when the player pauses itself.
func (m *Model) Frame(r Request) (encoded []byte, changesView bool) {
	before := m.controls()
	m.tick(min(time.Duration(r.Elapsed*float64(time.Millisecond)), maxTick))

	s := &m.screen
	isNew := r.IsBlank || s.isLost || r.Sheet != s.Sheet
	if isNew {
		s.Sheet, s.layers, s.isLost = r.Sheet, layers{}, false
	}
	sentence := m.narrator.Sentence(m.player, s.Lang) // it can ask for more frames
	picture := m.player.Frame(replay.View{W: s.W, H: s.H, Lang: s.Lang, Marked: m.marked})
	b := strconv.AppendBool(append(make([]byte, 0, 2048), `{"more":`...), m.player.NeedsFrames())
	b = append(b, `,"playhead":`+m.span().share(m.player.Now())...)
	if s.opensMenu {
		b, s.opensMenu = append(b, `,"opensMenu":true`...), false
	}
	b = s.appendResting(b, picture, &s.Sheet)
	b = s.appendPassing(b, picture.Passing, &s.Sheet)
	b = m.appendSlots(b, sentence, isNew)
	return append(b, '}'), m.controls() != before
}

// Repaint makes the next frame a complete one.
func (m *Model) Repaint() { m.screen.isLost = true }

func (m *Model) tick(elapsed time.Duration) {
	if elapsed > 0 {
		m.player.Tick(elapsed)
	}
	if m.stopsAt != 0 && m.player.Now() >= m.stopsAt {
		m.ShowTime(m.stopsAt)
	}
}

// appendSlots appends the texts and the timeline if they have changed.
func (m *Model) appendSlots(b []byte, sentence replay.Sentence, all bool) []byte {
	s := &m.screen
	b = append(b, `,"slots":{`...)
	if all || sentence != s.sentence {
		s.sentence = sentence
		b = appendMember(b, "sentence", m.sentenceView(sentence, s.Lang))
	}
	if footer := replay.Footer(m.player, s.Lang); all || footer != s.footer {
		s.footer = footer
		b = appendMember(b, "footer", dom.Text(footer))
	}
	c := m.player.Counts()
	if counts := [...]int{c.Cached, c.Queued, c.Processing, c.Delayed}; all || counts != s.counts {
		s.counts = counts
		b = appendMember(b, "counts", dom.Text(text.In(s.Lang, "graphtab.counts", "cached", draw.Number(c.Cached),
			"queued", draw.Number(c.Queued), "processing", draw.Number(c.Processing), "delayed", draw.Number(c.Delayed))))
	}
	if bars := s.timeline.Shapes(m.player, s.TimelineW, s.TimelineH, s.Lang); len(bars) > 0 && (all || &bars[0] != s.bars) {
		s.bars = &bars[0]
		b = appendMember(b, "timeline", s.group(bars, "timeline"))
	}
	return append(b, '}')
}

func (m *Model) sentenceView(s replay.Sentence, lang string) *dom.Node {
	line := dom.New("span")
	words := line.Add("span.g-words", "")
	if s.Name != "" {
		ink := m.player.Legend().Ink(m.player.Label(s.Key))
		words.Add("span.g-key", name(s.Name)).Set("style", "background:"+svgwriter.Var(ink)).Set("translate", "no")
		words.Add("", " ")
	}
	words.Add("b", s.Lead)
	words.Add("", " "+s.Rest+" ")
	words.Set("title", words.TextContent())
	if s.Reconcile != 0 {
		button(line, "v-link", text.In(lang, "replay.why"), Why).Set("data-value", strconv.Itoa(int(s.Reconcile)))
	}
	return line
}
