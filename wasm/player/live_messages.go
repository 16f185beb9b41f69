package player

import (
	"strings"

	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/live"
)

// LiveTick is the name of the timer that shows what has happened in the Live view.
const LiveTick = live.TickTimer

type (
	// Got is what the server answered to Get; code 0 is no answer, and then reason says why.
	Got struct {
		Run    int
		Gen    uint32
		What   string
		Code   int
		Body   []byte
		Reason string
	}
	// WatchOpened, WatchFrame and WatchClosed are what comes of Watch.
	WatchOpened struct {
		Run int
		Gen uint32
	}
	WatchFrame struct {
		Run   int
		Gen   uint32
		Frame []byte
	}
	WatchClosed struct {
		Run    int
		Gen    uint32
		Reason string // "closed", "refused" or another
	}
	// Hidden says that nobody sees the page, or somebody does again.
	Hidden struct{ On bool }
	// LiveChoose takes another resource or namespace; LiveKnob sets "workers", "duration" (s) or
	// "failure" (a share); LiveFind is what the table is searched for.
	LiveChoose struct{ Resource, Namespace string }
	LiveKnob   struct {
		Name string
		V    float64
	}
	LiveFind struct{ Text string }
	// LiveSelect sets the label selector of live mode. An empty selector matches every object.
	LiveSelect struct{ Selector string }
	// LiveSkip makes the simulated workers succeed instantly until the queue is empty.
	LiveSkip struct{}
	// LiveIndex sets the user's indexes, as in "byImage=.spec.containers[*].image,byApp=.metadata.labels.app".
	LiveIndex struct{ Indexes string }
)

func (m WatchOpened) do(p *Player) { p.quiet = p.toLive(live.WatchOpened(m)) }
func (m WatchFrame) do(p *Player)  { p.quiet = p.toLive(live.WatchFrame(m)) }
func (m WatchClosed) do(p *Player) { p.quiet = p.toLive(live.WatchClosed(m)) }
func (m LiveChoose) do(p *Player)  { p.toLive(live.Choose(m)) }
func (m LiveKnob) do(p *Player)    { p.toLive(live.Knob(m)) }
func (m LiveFind) do(p *Player)    { p.toLive(live.Find(m)) }
func (m LiveSelect) do(p *Player)  { p.toLive(live.Select(m)) }
func (m LiveSkip) do(p *Player)    { p.toLive(live.Skip(m)) }
func (m LiveIndex) do(p *Player)   { p.toLive(live.SetIndexes(m)) }

func (m Got) do(p *Player) {
	if lang, ok := strings.CutPrefix(m.What, noteWhat); ok {
		p.noted(lang, m)
		return
	}
	if m.What == translationsWhat {
		p.gotTranslations(m)
		return
	}
	if m.What == listingsWhat {
		p.sourcePanel.Load(string(m.Body))
		resumeShare(p)
		return
	}
	if m.What == sourceWhat {
		p.gotSource(m)
		return
	}
	if m.What == standaloneWhat {
		p.saveStandalone(m)
		return
	}
	if m.What == "class" {
		p.updateClass(class.Probed{Run: m.Run, Status: m.Code})
		return
	}
	p.quiet = p.toLive(live.Got(m))
}

func (m Hidden) do(p *Player) {
	p.Window.Hidden = m.On
	if p.timers["class"] && !m.On {
		p.updateClass(class.Reconnect{})
	}
	p.toLive(live.Hidden(m))
}
