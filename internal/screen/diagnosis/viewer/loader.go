package viewer

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/input/segments"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// These limits bound the memory that a recording takes in the browser.
const (
	// TailBytes is how much of a larger recording is loaded at first, rounded up to whole segments.
	TailBytes = 48 << 20
	maxBytes  = 160 << 20
	maxEvents = 4_000_000
)

type phase uint8

const (
	stopped phase = iota
	loading
	live // up to date, and waiting for more
)

// loader is the state of one stream of recording data.
type loader struct {
	source    string
	requested string   // the process that the stream was asked for
	folder    string   // the process that it delivers
	folders   []string // all processes of the source
	phase     phase
	progress  float64
	decoder   *trace.Decoder
	bytes     int
	first     *process   // of decoder.File; it is analysed while it loads
	peers     []*process // all of the stream that have events
	stories   stories
	skipped   bool // older segments were left out
	caughtUp  bool
	paused    bool   // a hidden tab has stopped following the recording
	grew      bool   // data arrived after the stream had caught up
	problem   string // a message key
	detail    string
	skips     []*input.Message // about files that were not read

	hasCommand bool // the server runs the recorded program
	wasOnGraph bool // the graph has opened by itself, so a warning does not replace it
}

// inStream returns the processes that the stream has delivered, newest first, and their names.
func (l *loader) inStream() (files []*trace.File, names []string) {
	files = slices.Clone(l.decoder.Files())
	slices.SortStableFunc(files, func(a, b *trace.File) int { return segments.Older(a.Recorder.Process, b.Recorder.Process) })
	namer := segments.Namer{}
	for _, f := range files {
		names = append(names, namer.Name(f.Recorder.Process, ""))
	}
	slices.Reverse(files)
	slices.Reverse(names)
	return files, names
}

// fileNotices says which files and lines were skipped.
func (m *Model) fileNotices(lang string) (notices []string) {
	for _, skip := range m.skips {
		notices = append(notices, skip.In(lang))
	}
	if m.process != nil && m.a.Rec.Process.Cut {
		notices = append(notices, text.In(lang, "analysis.report.cut"))
	}
	if m.process != nil && m.file.Damaged > 0 {
		current, _ := m.processes()
		notices = append(notices, segments.Damaged(cmp.Or(current, m.a.Rec.Process.Program), m.file.Damaged, m.file.Damage).In(lang))
	}
	return notices
}

// restart drops the recording and asks for the one that the wanted link names.
func (m *Model) restart() Effect {
	d := trace.NewDecoder()
	d.Repair = true
	m.loader = loader{source: m.wanted.Source, requested: m.wanted.Process, phase: loading, decoder: d, first: newProcess(d.File())}
	m.process, m.selection = nil, selection{}
	return Load | Redraw
}

// Write takes the next uncompressed bytes of the recording. If the result is not zero, the stream must stop.
func (m *Model) Write(chunk []byte) Effect {
	if m.phase == stopped {
		return Redraw
	}
	var events uint64
	for _, f := range m.decoder.Files() {
		events += f.Recorder.Len()
	}
	if m.bytes >= m.maxBytes || events >= m.maxEvents {
		// A new stream starts at a later segment. Do not take away what the user is looking at.
		isAtEnd := m.automatic || m.following || m.followsGraph()
		if m.caughtUp && isAtEnd {
			return m.reload()
		}
		return m.stop("full", "")
	}
	m.bytes, m.grew = m.bytes+len(chunk), m.grew || m.caughtUp
	if _, err := m.decoder.Write(chunk); err != nil {
		return m.stop("failed", err.Error())
	}
	if m.first.a.Rec.Process.Start != "" { // other traces get their components at the end
		m.first.a.Update()
	}
	return 0
}

func (m *Model) reload() Effect {
	if m.Graph() != nil {
		return m.restartOnGraph(m.folder)
	}
	m.wanted = m.Link()
	m.wanted.Process = m.folder
	following := m.following
	if following {
		m.wanted.Reconcile, m.wanted.Time = "", ""
	}
	effect := m.restart()
	m.following, m.grew = following, true
	return effect
}

// stop ends loading, and shows whatever has been read.
func (m *Model) stop(problem, detail string) Effect {
	m.phase = stopped
	if problem != "" {
		m.problem, m.detail = problem, detail
	}
	m.refresh()
	return Redraw
}

// updateLoader handles the messages about loading. It returns false for any other message.
func (m *Model) updateLoader(msg Msg) (Effect, bool) {
	if m.decoder == nil {
		return 0, false
	}
	switch msg.Action {
	case "processes": // the current process and then all of them, newest first, separated by slashes
		names := strings.Split(msg.Value, "/")
		isRestarted := len(names)-1 > len(m.folders) && names[1] != names[0]
		isUntouched := m.automatic && m.wanted.Process == ""
		followsNewest := m.followsGraph() && slices.Index(m.folders, m.folder) == 0
		switch {
		case !isRestarted:
		case followsNewest, isUntouched && m.Graph() != nil:
			return m.restartOnGraph(""), true
		case isUntouched:
			return m.restart(), true
		}
		m.folder, m.folders = names[0], names[1:]
	case "process":
		to := link.Link{Source: m.source, Process: msg.Value}
		if m.Graph() != nil {
			to.Tab = graphTab
		}
		return m.Navigate(to) | PushLink, true
	case "join":
		if m.shown() {
			return m.Navigate(m.joinedLink()) | PushLink, true
		}
	case "resume":
		m.wanted = link.Link{Source: m.source, Process: m.requested}
		return Redraw | PushLink, true
	case "reload":
		return m.reload(), true
	case "replay":
		return m.replay(), true
	case "progress":
		m.progress = msg.X
	case "skipped":
		m.skipped = true
	case "notices": // a JSON array of input.Message
		m.skips = nil
		_ = json.Unmarshal([]byte(msg.Value), &m.skips) // the recording is shown without them
	case "segment":
		if err := m.decoder.EndSegment(); err != nil {
			m.stop("failed", err.Error())
		}
	case "command":
		m.hasCommand = true
	case "paused":
		m.paused = true
	case "current":
		m.paused = false
		if m.phase != stopped {
			m.phase, m.caughtUp = live, true
		}
		if m.postponesFindings() {
			m.a.Update()
			m.graph.Grow(m.playable())
		} else if !m.Hidden || m.process == nil {
			m.refresh()
		}
	case "postponed": // asks whether to send "quiet" if no more data comes
		if m.Graph() == nil || m.examined == m.a.Rec.Len() {
			return 0, true
		}
		return Repeat, true
	case "quiet":
		m.refresh()
	case "loaded":
		if err := m.decoder.Close(); err != nil && m.bytes > 0 {
			m.problem, m.detail = "failed", err.Error()
		}
		m.stop("", "")
	case "failed", "disconnected", "unauthorized", "unserved", "shut", "barred", "large":
		m.stop(msg.Action, msg.Value)
	default:
		return 0, false
	}
	return Redraw, true
}

// replay prepares the next few events for the diagrams, so that the first seek need not replay them all.
func (m *Model) replay() Effect {
	const batch = 20_000
	if m.process == nil || m.replayed+batch > m.a.Rec.Len() {
		return 0
	}
	m.replayed += batch
	for id := range m.a.Rec.Components() {
		m.system.Complete(trace.ComponentID(id), m.replayed)
	}
	return Repeat
}

// isPart reports whether the recording has events that were not loaded.
func (l *loader) isPart() bool {
	isBehind := !l.caughtUp || l.paused
	return l.skipped || isBehind && (l.problem == "full" || l.problem == "disconnected")
}

// refresh brings the findings and the selection up to date with the data.
func (m *Model) refresh() {
	if !m.applied {
		m.chooseProcess()
	}
	if m.process == nil {
		return
	}
	m.examine()
	if m.asking() {
		m.findings = nil
	}
	if m.graph != nil {
		m.graph.Grow(m.playable())
	}
	// The example of a finding stays, so that the user can read it while the recording grows.
	keepsExample := m.tab != graphTab && len(m.findings) > 0 && m.currentFinding() == &m.findings[0]
	if !m.applied || m.automatic && !keepsExample {
		m.apply(m.wanted)
	}
	m.listRows()
	if m.following {
		m.followEnd()
	}
}

// examine analyses new events, joins the processes and finds the current one's findings.
func (m *Model) examine() {
	if m.examined == m.a.Rec.Len() {
		return
	}
	for _, f := range m.decoder.Files() {
		if f.Recorder.Len() > 0 {
			m.processOf(f).a.Update()
		}
	}
	analysis.Join(m.analyses())
	find := rules.Find
	if m.isPart() {
		find = rules.FindInPart
	}
	m.findings, m.examined, m.triggersOf, m.ignoredOf, m.stories = find(m.a), m.a.Rec.Len(), 0, 0, stories{}
}

func (l *loader) processOf(f *trace.File) *process {
	if i := slices.IndexFunc(l.peers, func(p *process) bool { return p.file == f }); i >= 0 {
		return l.peers[i]
	}
	p := l.first
	if f != p.file {
		p = newProcess(f)
	}
	l.peers = append(l.peers, p)
	return p
}

func (l *loader) analyses() (all []*analysis.Analysis) {
	for _, p := range l.peers {
		all = append(all, p.a)
	}
	return all
}

// chooseProcess picks the wanted process among those in the stream, or else the newest that has events.
func (m *Model) chooseProcess() {
	files, names := m.inStream()
	file := files[0]
	for i, f := range slices.Backward(files) {
		if f.Recorder.Len() == 0 {
			continue
		}
		if file = f; names[i] == m.wanted.Process {
			break
		}
	}
	if file.Recorder.Len() > 0 {
		m.process = m.processOf(file)
		if m.graph != nil {
			m.graph.Repaint()
		}
	}
}

// processes returns the name of the current process and the names of all.
func (m *Model) processes() (current string, all []string) {
	if len(m.decoder.Files()) == 1 || m.process == nil {
		return m.folder, m.folders
	}
	files, all := m.inStream()
	return all[slices.Index(files, m.file)], all
}
