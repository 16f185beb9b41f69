package playground

import (
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/playground/settings"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

// Tools are the choices of the playground's buttons.
type Tools struct {
	Key  string // of the queue
	Pod  string
	Rest tell.Saying // instead of the headline at the newest step: why Step did nothing

	Settings bool // the settings are expanded
	Goal     bool // a phone shows all of the exercise's goal
	Form     Form

	earlier  earlier // before the settings were changed last
	kept     kept
	linkRoom int // bytes of commands that surely still fit into the link

	controls Model
	titles   objectTitles
}

// Give runs a command at the current step.
func (p *Page) Give(l sim.Line) {
	h := p.Head()
	takesCommands := h != nil && h.Session != nil && !h.Fixing()
	if !takesCommands || p.Exercise.refuses(l.Command) {
		return
	}
	p.Stop()
	h.Playing = false
	p.Tools.controls.Menu = ""
	if why := p.Branches.admit(l); why != nil {
		p.Say(why, true)
		return
	}
	if _, err := h.Session.Do(h.Step, l); err != nil {
		p.Say(screen.Unable(err), true)
		return
	}
	p.rest()
	h.Follow(h.Session.Branch().Last())
	p.Walked = stage.Walk{What: "step", From: h.Before, Events: h.Events()}
	p.Exercise.checkGoal()
}

// startPlay starts a simulation with an API server, an informer and two workers, or continues a lesson's. It runs the
// link's commands, and stops with a notice at the first one that fails.
func (p *Page) startPlay() {
	p.Tools.controls = Model{}
	if p.Hash.IsFresh() {
		p.Hash.Set = settings.WithObjects(p.Forms.Settings()).String()
		p.Hash.View = pipeline.Workqueue
	}
	p.replayLink()
}

// replayLink starts the link's session. A link or a draft that names no engine may have been written for the
// fallback engine. If its commands are refused there too, the page shows the default's error.
func (p *Page) replayLink() {
	link, said, bad := p.Hash, p.Said, p.Bad
	replay := func(engine string) bool {
		p.Hash = link
		p.Hash.Engine = engine
		p.Say(said, bad)
		return p.beginPlay(false)
	}
	if p.beginPlay(false) || link.Engine != "" || p.Head().Engine != sim.Newest() {
		return
	}
	if !replay(scenarios.FallbackEngine) {
		replay("")
	} else if p.Notice() == "" {
		p.Say(tell.Message("play.link.fallback", "version", tell.FallbackVersion(p.Lang())), false)
	}
}

// beginPlay starts the link's session. If either is true, its commands may have been written for either queue.
// It returns false if a command was refused.
func (p *Page) beginPlay(either bool) (replayed bool) {
	p.SetHead(nil)
	p.draft = draft{}
	head, err := p.newPlay()
	if err != nil {
		p.Say(screen.Refusal(err), true)
		return true
	}
	p.SetHead(head)
	if p.Tools.Form.Find != "" {
		p.Emit(effect.Clear{Act: "find-verb"})
	}
	p.Tools = Tools{Key: "a", Pod: "p1", Settings: p.Tools.Settings, Form: Form{Shown: p.Tools.Form.Shown}, controls: p.Tools.controls}
	p.Tools.controls.Settings = p.Tools.controls.Settings || p.Panels.MetricsOpen()
	if met := head.Now.Keys; len(met) > 0 {
		p.Tools.Key = head.Now.Text(met[0].ID)
	}
	if pods := p.Buttons.Pods(); len(pods) > 0 {
		p.Tools.Pod = pods[0]
	}
	if objects := head.Now.Server.Objects.Items; len(objects) > 0 && head.Base == nil && head.Exercise == nil {
		p.Tools.Pod = head.Now.Text(objects[0].Key)
		p.Tools.Key = p.Tools.Pod
	}
	replayed = head.Base != nil || p.Branches.carryOut(p.Hash.Inline, -1, either)
	replayed = p.Branches.takeFutures(p.Hash.If, either) && replayed
	at := p.Hash.Step
	if at == route.Newest {
		at = head.Session.Branch().Last()
	}
	head.Follow(at)
	if head.Fixing() && p.Hash.Step == route.Newest && p.draft.program != "" {
		seekVerdict(head)
	}
	p.Exercise.startPractice()
	p.showDraft()
	return replayed
}

func (p *Page) newPlay() (*stage.Playhead, error) {
	if p.Hash.Exercise != "" {
		if x := scenarios.ExerciseNamed(p.Hash.Exercise); x != nil {
			p.loadDraft(x)
			return p.Exercise.openExercise(x, p.Hash.Engine)
		}
		p.Say(tell.Message("ex.none", "id", text.Visible(tell.Middle(p.Hash.Exercise, screen.MaxShown))), true)
		p.Hash.Exercise = ""
	}
	if p.Hash.Lesson != "" || p.Hash.File {
		if l := p.Files.FindLesson(); l != nil {
			if x := l.Exercise(); x != nil {
				p.loadDraft(x)
				return p.Exercise.openExercise(x, p.Hash.Engine)
			}
			p.Hash.Program = ""
			return stage.NewWhatIf(l.On(p.Hash.Queue), p.Hash.Engine, p.Hash.Step)
		}
		if p.Hash.File {
			p.Say(tell.Message("file.gone"), true)
		} else {
			p.Say(screen.NoLesson(p.Hash.Lesson), true)
		}
		p.Hash.Lesson = ""
		p.Hash.File = false
		// The position and the branches belong to the missing lesson.
		p.Hash.Step, p.Hash.Part = 0, 0
		p.Hash.If = ""
	}
	if p.Hash.Program != "" {
		p.loadDraft(nil)
		return p.openProgram(nil)
	}
	return newSandbox(p.Hash.Engine, p.Forms.Settings())
}

// act runs the next actor, and advances the clock to it if needed. It returns false if no actor will ever run, or if
// the wait is so long that the user is warned first.
func (p *Page) act() bool {
	h := p.Head()
	if h.Session == nil || h.Fixing() {
		return false
	}
	if far := p.far(); far != nil && p.Tools.Rest == nil {
		p.Tools.Rest = far
		return false
	}
	step := sim.Line{Command: sim.Command{Verb: "step"}}
	if p.Tools.Rest = p.Branches.admit(step); p.Tools.Rest != nil {
		return false
	}
	if _, err := h.Session.Do(h.Step, step); err != nil {
		p.Tools.Rest = screen.Unable(err)
		return false
	}
	h.Follow(h.Step)
	return true
}

// farOff is the wait from which Step warns before it advances to a background event, such as the watch's timeout. A
// delay that a call asked for has no such limit.
const farOff = time.Minute

// far returns a warning if nothing happens for a long time after the newest step, or else nil.
func (p *Page) far() tell.Saying {
	h := p.Head()
	w := h.World
	at, ok := w.Next()
	if !ok || at-w.Now() < int64(farOff) {
		return nil
	}
	var next sim.Actor
	for _, a := range w.Actors() {
		isDue := a.What != "" && a.At == at
		if isDue && (next.Name == "" || a.Name == "delay") {
			next = a
		}
	}
	if next.Name != "reflector" && next.Name != "resync" {
		return nil // a delayed item, a reconcile or a handler call
	}
	return tell.Far(h.Line.Head(), next, time.Duration(at-w.Now()))
}

// Ahead returns the simulated time until the next step.
func (p *Page) Ahead() time.Duration {
	h := p.Head()
	if h.Session != nil && h.Last() && !h.Fixing() {
		if next, ok := h.World.Next(); ok && (p.Tools.Rest != nil || p.far() == nil) {
			return time.Duration(next - h.World.Now())
		}
	}
	return h.Wait()
}

// rest stops the animation and the playback, and clears the notices.
func (p *Page) rest() {
	p.Stop()
	p.Head().Playing = false
	p.Tools.Rest = nil
	p.Say(nil, false)
}

// RunCommand runs a command at the current step and shows its result. Before the newest step, it starts a branch.
type RunCommand struct{ Command sim.Command }
