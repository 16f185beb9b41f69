package playground

import (
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/playground/settings"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/scene"
	"github.com/informerscope/informerscope/wasm/tell"
	"github.com/informerscope/informerscope/wasm/text"
)

// Tools are the choices of the playground's buttons.
type Tools struct {
	Key  string // of the queue
	Pod  string
	Rest tell.Saying // instead of the headline at the newest step: why Step did nothing

	Lost     bool // the session is too long for a link
	Settings bool // the fold of the settings is open
	Goal     bool // a phone shows all of the exercise's goal
	Form     Form

	earlier earlier // before the settings were changed last
	kept    kept

	controls Model
}

// Give gives a command at the step that is shown.
func (p *Page) Give(l sim.Line) {
	h := p.Head()
	if h == nil || h.Session == nil || h.Fixing() || p.Exercise.refuses(l.Command) {
		return
	}
	p.Stop()
	h.Playing, p.Tools.controls.Menu = false, ""
	if _, err := h.Session.Do(h.Step, l); err != nil {
		p.Say(screen.Unable(err), true)
		return
	}
	p.rest()
	h.Follow(h.Session.Branch().Last())
	p.Walked = stage.Walk{What: "step", From: h.Before, Events: h.Events()}
	p.Exercise.achieved()
}

// startPlay brings up a world with an API server, an informer and two workers, or the world
// of the lesson that was left. The link's commands are carried out first; one that fails
// stops there and says why.
func (p *Page) startPlay() {
	p.Tools.controls = Model{}
	if p.Hash.IsFresh() {
		p.Hash.Set, p.Hash.View = settings.WithObjects(p.Forms.Settings()).String(), scene.Workqueue
	}
	p.beginPlay(false)
}

// beginPlay is startPlay; the commands can be meant for either queue.
func (p *Page) beginPlay(either bool) {
	p.SetHead(nil)
	head, err := p.newPlay()
	if err != nil {
		p.Say(screen.Refusal(err), true)
		return
	}
	p.SetHead(head)
	if p.Tools.Form.Find != "" {
		p.Emit(effect.Clear{Act: "find-verb"})
	}
	*p.Tools = Tools{Key: "a", Pod: "p1", Settings: p.Tools.Settings, Form: Form{Shown: p.Tools.Form.Shown}, controls: p.Tools.controls}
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
	s := head.Session
	if head.Base == nil {
		p.Branches.carryOut(p.Hash.Inline, -1, either)
	}
	p.Branches.takeFutures(p.Hash.If, either)
	at := p.Hash.Step
	if at == route.Newest {
		at = s.Branch().Last()
	}
	head.Follow(at)
	p.Exercise.practise()
}

func (p *Page) newPlay() (*stage.Playhead, error) {
	if p.Hash.Exercise != "" {
		if x := scenarios.ExerciseNamed(p.Hash.Exercise); x != nil {
			return p.Exercise.openExercise(x, p.Hash.Engine)
		}
		p.Say(tell.Message("ex.none", "id", text.Visible(tell.Middle(p.Hash.Exercise, screen.MaxShown))), true)
		p.Hash.Exercise = ""
	}
	if p.Hash.Lesson != "" || p.Hash.File {
		if l := p.Files.FindLesson(); l != nil {
			if x := l.Exercise(); x != nil {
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
		p.Hash.Lesson, p.Hash.File = "", false
		p.Hash.Step, p.Hash.Part, p.Hash.If = 0, 0, "" // they belong to what is not here
	}
	if p.Hash.Program != "" {
		return p.openProgram(nil)
	}
	s, _ := settings.Parse(p.Hash.Set)
	return newSandbox(p.Hash.Engine, s)
}

// act lets whoever is next act, or time pass until somebody is; false when nobody ever will, or
// only after so long a time that the reader is told first.
func (p *Page) act() bool {
	h := p.Head()
	if h.Session == nil || h.Fixing() {
		return false
	}
	if far := p.far(); far != nil && p.Tools.Rest == nil {
		p.Tools.Rest = far
		return false
	}
	p.Tools.Rest = nil
	if _, err := h.Session.Do(h.Step, sim.Line{Command: sim.Command{Verb: "step"}}); err != nil {
		p.Tools.Rest = screen.Unable(err)
		return false
	}
	h.Follow(h.Step)
	return true
}

// farOff is how long Step lets pass unasked until somebody acts whom no call has put off, such
// as the reflector at the watch's timeout. What was called for is waited for however long.
const farOff = time.Minute

// far says, at the newest step, that nothing happens for a long time unless the reader does
// something; nil where Step goes on.
func (p *Page) far() tell.Saying {
	h := p.Head()
	w := h.World
	at, ok := w.Next()
	if !ok || at-w.Now() < int64(farOff) {
		return nil
	}
	var next sim.Actor
	for _, a := range w.Actors() {
		if a.What != "" && a.At == at && (next.Name == "" || a.Name == "delay") {
			next = a
		}
	}
	if next.Name != "reflector" && next.Name != "resync" {
		return nil // an appointment, a pass or a call of a handler
	}
	return tell.Far(h.Line.Head(), next, time.Duration(at-w.Now()))
}

// Ahead is how long nothing happens before what Step does next.
func (p *Page) Ahead() time.Duration {
	h := p.Head()
	if h.Session != nil && h.Last() && !h.Fixing() {
		if next, ok := h.World.Next(); ok && (p.Tools.Rest != nil || p.far() == nil) {
			return time.Duration(next - h.World.Now())
		}
	}
	return h.Wait()
}

// rest ends what moves and plays, and what was said about it.
func (p *Page) rest() {
	p.Stop()
	p.Head().Playing = false
	p.Tools.Rest = nil
	p.Say(nil, false)
}

// RunCommand carries out one command of the playground where the playhead stands, and shows what it
// did. At an earlier step that begins a what-if.
type RunCommand struct{ Command sim.Command }

func (m RunCommand) do(p *Page) { p.Give(sim.Line{Command: m.Command}) }
