// Package viewer is the recording viewer of the web app. A Model takes the bytes of a recording and
// the user's input, and View returns the elements to show. It does not use the browser.
package viewer

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// Msg is an input. Action names a control (data-act, data-input or data-drag in the view) or an event
// of web/viewer/source.js. Positions are fractions of the control's size.
type Msg struct {
	Action, Value string
	X, Y          float64
}

// Effect is a set of things that the host must do after an update. Zero means that nothing changed.
type Effect uint8

// The effects.
const (
	Redraw   Effect = 1 << iota
	SaveLink        // put Link in the address bar
	PushLink        // the same, with a new history entry
	Load            // stop any running load and stream the source that Link names
	Repeat          // send the message again after the browser has had a turn
)

// The tabs, as links name them.
const (
	graphTab    = "graph"
	storyTab    = "story"
	evidenceTab = "evidence"
	timelineTab = ""
	loopTab     = "loop"     // the step view, which the Graph tab leads to
	pipelineTab = "pipeline" // one informer of the control loop, opened; it has no button of its own
	overviewTab = "overview"
)

var tabs = []string{graphTab, evidenceTab, storyTab, timelineTab, loopTab, pipelineTab, overviewTab}

// Model is the state of the viewer. Use New.
type Model struct {
	// Hidden postpones the search for findings while another page is shown.
	Hidden bool
	// Base is the URL of the page. The URL of a recording can be relative to it.
	Base string
	// HasFiles says that the host can stream the files that the user chose.
	HasFiles bool
	// InEmbed says that the graph opens only if the link names it.
	InEmbed bool
	// IsStill says that the user prefers reduced motion.
	IsStill bool

	wanted link.Link // from the URL; applied as soon as there is data
	loader
	diagrams
	sources   sources
	summary   summary
	lang      string            // of the last view
	agreed    string            // the URL on another site that the user has agreed to fetch
	diagnoses map[string]string // the learner's answer to each case

	maxEvents uint64
	maxBytes  int
}

// New returns a viewer without a recording.
func New() *Model {
	return &Model{diagrams: diagrams{navigator{width: 632, height: 800}}, maxEvents: maxEvents, maxBytes: maxBytes, diagnoses: map[string]string{}}
}

// Navigate shows what a link names.
func (m *Model) Navigate(to link.Link) Effect {
	m.resumeGraph(to)
	m.wanted = to
	m.stepped = false
	switch {
	case !m.canLoad(to.Source) && to.Source != m.source, to.Source == "":
		// Show the instructions. The open recording stays, so that Back returns to it.
	case to.Source != m.source, m.phase == stopped && m.process == nil && to.Source != link.File,
		to.Process != m.requested && to.Process != m.folder && (len(m.decoder.Files()) == 1 || to.Process == link.AllProcesses):
		return m.restart()
	case m.process != nil:
		m.applied = false
		m.refresh()
	}
	return Redraw
}

// OpenFiles prepares for the files that the user chose.
func (m *Model) OpenFiles() Effect {
	if m.wanted.Source != link.File || m.process != nil && m.source == link.File {
		m.wanted = link.Link{Source: link.File} // otherwise a link is waiting for these files
	}
	return m.restart() | PushLink
}

// Close drops the recording of a source, and reports whether that source was open.
func (m *Model) Close(source string) bool {
	if m.source != source {
		return false
	}
	m.wanted, m.loader, m.process, m.selection = link.Link{}, loader{}, nil, selection{}
	return true
}

// Loading reports whether the viewer is reading data that it does not show yet.
func (l *loader) Loading() bool { return l.phase == loading }

// shown reports whether a recording is on screen.
func (m *Model) shown() bool { return m.process != nil && m.wanted.Source == m.source }

// Update handles a message.
func (m *Model) Update(msg Msg) Effect {
	if msg.Action == "resize" {
		m.width, m.height = max(msg.X, minWidth), msg.Y
		if m.process != nil {
			m.scrollToKey()
		}
		return Redraw
	}
	if msg.Action == "agree-recording" {
		return m.agree()
	}
	if effect, ok := m.updateLoader(msg); ok || !m.shown() {
		return effect
	}
	switch {
	case msg.Action == "hover":
		return m.updateHover(msg)
	case msg.Action == "source":
		return m.receiveSource(msg.Value)
	case msg.Action == "press":
		msg = m.shortcut(msg.Value)
	}
	m.stepped = false
	effect := m.updateGraph(msg)
	if effect == 0 {
		effect = m.act(msg)
	}
	if effect == 0 {
		return 0
	}
	m.automatic, m.missing, m.hover = false, false, hover{}
	m.checkTab()
	m.followStory()
	return effect | Redraw
}

// act handles a control. Controls of an earlier recording can still be on screen, so it checks IDs.
func (m *Model) act(msg Msg) Effect {
	n, _ := strconv.Atoi(msg.Value)
	within := func(length int) int { return max(0, min(n, length-1)) }
	switch msg.Action {
	case "finding":
		m.selectFinding(n)
		m.tab = evidenceTab
		return PushLink
	case "play-finding":
		m.playFinding()
		return PushLink
	case "next-finding":
		m.selectFinding(m.findingIndex() + n)
	case "notes":
		m.notesOpen = true
	case "next-occurrence":
		m.stepOccurrence(n)
	case "occurrence-at":
		from, to := m.whole()
		m.selectOccurrenceNear(between(from, to, msg.X))
	case "explain":
		m.selectReconcile(analysis.ReconcileID(within(len(m.a.Reconciles))))
		m.tab = timelineTab
		return PushLink
	case "diagnose":
		m.diagnose(n)
	case "ask-again":
		m.askAgain()
	case "trigger":
		m.toggleTrigger(n)
	case "controller":
		m.selectController(analysis.ControllerID(within(len(m.a.Controllers))))
		if m.tab == overviewTab {
			m.tab = timelineTab
		}
		return PushLink
	case "follow":
		m.selectReconcile(analysis.ReconcileID(within(len(m.a.Reconciles))))
		return PushLink
	case "key":
		m.selectKey(analysis.KeyID(within(len(m.a.Keys))))
	case "row":
		m.clickRow(analysis.KeyID(within(len(m.a.Keys))), m.timeAt(msg.X))
	case "next-key":
		m.selectRow(m.rowOf(m.key) + n)
	case "next-match":
		m.stepMatch(n)
	case "next-reconcile":
		m.selectReconcile(m.neighbour(n))
	case "cause":
		m.cause = max(0, n)
	case "search":
		m.setFilter(filter{query: msg.Value})
	case "page":
		m.top = max(0, min(m.top+n*m.pageSize(), len(m.rows)-1))
	case "tab":
		m.openTab(msg.Value)
	case "informer":
		m.informer = n
	case "moment":
		m.showMoment(analysis.Seq(n))
		return PushLink
	case "next-event":
		m.step(n)
	case "slider":
		m.slider = n
		m.seek(m.timeAt(float64(n) / sliderSteps))
	case "diagram":
		m.clickDiagram(msg.X, msg.Y)
	default:
		if effect := m.actOnStory(msg, n); effect != 0 {
			return effect
		}
		return m.moveRange(msg)
	}
	return SaveLink
}

// Shortcuts returns the keys that do something now, as the message "press" names them.
func (m *Model) Shortcuts() []string {
	keys := strings.Fields("ArrowLeft ArrowRight ArrowUp ArrowDown Shift+ArrowLeft Shift+ArrowRight + = - 0 w W 1 2 3 4 Space [ ] f F")
	return slices.DeleteFunc(keys, func(key string) bool { return !m.shown() || m.shortcut(key) == Msg{} })
}

// shortcut returns the message that a key stands for, or the zero Msg.
func (m *Model) shortcut(key string) Msg {
	if n, err := strconv.Atoi(key); err == nil && m.asking() && n >= 1 && n <= len(cases[m.caseIndex()].choices) {
		return Msg{Action: "diagnose", Value: strconv.Itoa(n - 1)}
	}
	across, down := "next-event", "next-key"
	switch m.tab {
	case graphTab:
		action, value := m.graphModel().Shortcut(key)
		return Msg{Action: action, Value: value}
	case overviewTab:
		return Msg{}
	case evidenceTab:
		across, down = "next-occurrence", "next-finding"
	case storyTab:
		if !strings.HasPrefix(key, "Arrow") {
			return Msg{}
		}
		across, down = "next-told", "next-object"
	case timelineTab:
		across = "next-reconcile"
	}
	switch key {
	case "ArrowLeft":
		return Msg{Action: across, Value: "-1"}
	case "ArrowRight":
		return Msg{Action: across, Value: "1"}
	case "ArrowUp":
		return Msg{Action: down, Value: "-1"}
	case "ArrowDown":
		return Msg{Action: down, Value: "1"}
	case "Shift+ArrowLeft":
		return Msg{Action: "pan", Y: .25}
	case "Shift+ArrowRight":
		return Msg{Action: "pan", X: .25}
	case "+", "=":
		return Msg{Action: "zoom-in"}
	case "-":
		return Msg{Action: "zoom-out"}
	case "0":
		return Msg{Action: "fit"}
	case "w", "W":
		if m.tab == evidenceTab {
			return Msg{Action: "explain", Value: strconv.Itoa(int(m.reconcile))}
		}
		if from := m.a.Link(m.shownCause()).From; from != 0 {
			return Msg{Action: "follow", Value: strconv.Itoa(int(from))}
		}
	}
	return Msg{}
}
