// Package graphtab is the viewer's Graph tab, which plays one process of a recording.
//
// View returns the controls, and empty slots for everything that moves. web/viewer/graph.js fills the slots from
// Frame, so playing never rebuilds the view.
package graphtab

import (
	"slices"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/diagram/running"
)

// Recording is what the viewer knows of a process.
type Recording struct {
	replay.Source
	IsLive bool // the program is still running
}

// Model is the state of the tab. Use New.
type Model struct {
	rec      Recording
	player   *replay.Player
	narrator replay.Narrator
	screen   screen
	clip     clipDialog

	chosen    string // the name of the controller that the user or a link chose, or ""
	isTouched bool   // the user or a link has chosen a time
	isStill   bool   // the user prefers reduced motion
	selected  Stretch
	stopsAt   time.Duration // the end of the stretch that is being played, or 0
	marked    string        // the key that the stretch is about
}

// New returns a tab that follows a running program, or else plays from the start. isStill turns off motion and autoplay.
func New(rec Recording, isStill bool) *Model {
	m := &Model{rec: rec, isStill: isStill}
	m.setPlayer(replay.Opening(rec.Analysis, rec.Findings.All))
	if rec.IsLive {
		m.player.Follow()
	} else if !isStill {
		m.player.Play()
	}
	return m
}

func (m *Model) setPlayer(id analysis.ControllerID) {
	m.player = replay.New(m.rec.Source, id)
	m.narrator, m.marked = replay.Narrator{}, ""
	m.player.SetMotion(m.motion())
	m.player.Grow(m.rec.IsLive, m.rec.IsCutOff)
}

func (m *Model) motion() running.Motion {
	if m.isStill {
		return running.None
	}
	return running.Full
}

// SetStill follows the user's preference for reduced motion.
func (m *Model) SetStill(isStill bool) {
	if isStill != m.isStill {
		m.isStill = isStill
		m.player.SetMotion(m.motion())
	}
}

// Grow takes new events and findings.
func (m *Model) Grow(rec Recording) {
	cameAlive := rec.IsLive && !m.rec.IsLive
	m.rec = rec
	m.player.SetFindings(rec.Findings)
	m.player.Grow(rec.IsLive, rec.IsCutOff)
	if cameAlive && !m.isTouched {
		m.player.Follow()
	}
	m.reconsiderController()
}

// Player returns the player, for reading its position.
func (m *Model) Player() *replay.Player { return m.player }

// ShowEvent pauses after an event.
func (m *Model) ShowEvent(id analysis.ControllerID, seq analysis.Seq) {
	m.Choose(id)
	m.takeOver()
	m.player.Pause()
	m.player.SeekEvent(seq)
}

// ShowTime pauses at a recorded time.
func (m *Model) ShowTime(at time.Duration) {
	m.player.Pause()
	m.seek(at)
}

// PlayFinding selects and plays the stretch that shows a finding.
func (m *Model) PlayFinding(f analysis.Finding) {
	example := replay.ExampleOf(m.rec.Analysis, f)
	m.Choose(example.Controller)
	m.player.Open(0)
	m.Select(Stretch{example.From, example.To})
	m.player.Focus(example)
	m.PlaySelected()
	if f.Key != 0 {
		m.marked = m.player.Label(f.Key)
	}
}

// Open shows the inside of one of the controller's informers. Any other number shows all informers.
func (m *Model) Open(informer int) {
	id := trace.ComponentID(informer)
	if !slices.Contains(m.player.Informers(), id) {
		id = 0
	}
	m.player.Open(id)
}

// takeOver leaves the playhead to the user.
func (m *Model) takeOver() { m.isTouched, m.stopsAt = true, 0 }

func (m *Model) seek(at time.Duration) {
	m.takeOver()
	m.player.Seek(m.span().clamp(at))
}

func (m *Model) togglePlay() {
	m.isTouched = true
	if m.player.IsPlaying() {
		m.player.Pause()
	} else {
		m.player.Play()
	}
}

func (m *Model) toggleFollow() {
	m.takeOver()
	if m.player.IsFollowing() {
		m.player.Pause()
	} else if m.rec.IsLive {
		m.player.Follow()
	}
}

// The actions of the view that the viewer carries out.
const (
	Click    = "graph-click" // on the picture; see Model.Click
	Why      = "graph-why"   // the value is a ReconcileID
	StepView = "graph-steps"
)

// Update handles a control, and reports whether it knows the action.
func (m *Model) Update(action, value string) bool {
	n, _ := strconv.Atoi(value)
	switch action {
	case "graph-play":
		m.togglePlay()
	case "graph-follow":
		m.toggleFollow()
	case "graph-step":
		m.takeOver()
		m.player.Step(max(-1, min(n, 1)))
	case "graph-seek":
		m.seek(m.span().at(value))
	case "graph-speed":
		if factor, _ := strconv.ParseFloat(value, 64); slices.Contains(replay.Speeds, replay.Speed(factor)) {
			m.player.SetSpeed(replay.Speed(factor))
		}
	case "graph-controller":
		m.Choose(analysis.ControllerID(n))
	case "graph-informer":
		m.Open(n)
	default:
		return m.updateSelection(action, value) || m.updateClip(action, value)
	}
	return true
}

// Shortcut returns the control that a key stands for, or "".
func (m *Model) Shortcut(key string) (action, value string) {
	switch key {
	case "Space":
		return "graph-play", ""
	case "ArrowLeft":
		return "graph-step", "-1"
	case "ArrowRight":
		return "graph-step", "1"
	case "0":
		return "graph-seek", "0"
	case "[":
		return "graph-from-here", ""
	case "]":
		return "graph-to-here", ""
	case "f", "F":
		return "graph-follow", ""
	case "w", "W":
		return Why, strconv.Itoa(int(m.screen.sentence.Reconcile))
	}
	return "", ""
}

// TargetAt returns what the picture has at a point. x and y are fractions of its size.
func (m *Model) TargetAt(x, y float64) replay.Target {
	if m.screen.W == 0 {
		return replay.Target{}
	}
	return m.player.TargetAt(x*m.screen.W, y*m.screen.H)
}

// Click opens or closes the informer at a point. It returns the key at that point, or 0.
func (m *Model) Click(x, y float64) analysis.KeyID {
	switch target := m.TargetAt(x, y); {
	case target.Key != 0:
		return target.Key
	case target.Closes:
		m.player.Open(0)
	case target.Informer != 0:
		m.player.Open(target.Informer)
	case target.More:
		m.screen.opensMenu = true
	}
	return 0
}
