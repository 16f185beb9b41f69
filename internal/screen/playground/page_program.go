package playground

import (
	"cmp"
	"errors"
	"net/url"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// maxReplayEvents limits the replay that finds the commands of an earlier step.
const maxReplayEvents = 20_000

// runProgram starts a playground with the declarations, or tests them if there is an exercise.
func (p *Page) runProgram(x *scenarios.Exercise, source string) (*stage.Playhead, error) {
	h := &stage.Playhead{Engine: sim.Newest(), Speed: 1, Exercise: x}
	if x == nil {
		if p.Hash.Engine == scenarios.FallbackEngine {
			h.Engine = p.Hash.Engine
		}
		w, err := loopplay.Start(source, h.Engine)
		if err != nil {
			return nil, err
		}
		h.Session = timeline.NewSession(w, timeline.New(w.Recorder(), w.Recorder().Len(), nil), []sim.Point{w.Point()}, false)
	} else {
		run, err := x.Attempt(source)
		if err != nil {
			return nil, err
		}
		h.BaseRun, h.Engine = run, run.Engine
		h.Session = timeline.NewSession(run.World, timeline.Played(run), stage.Points(run), true)
	}
	h.Follow(0)
	return h, nil
}

// openProgram runs the link's program. If that fails, the editor keeps its text and shows the error
// beside the default program's diagram.
func (p *Page) openProgram(x *scenarios.Exercise) (h *stage.Playhead, err error) {
	fallback := loopplay.Source(loopplay.Sample)
	if x != nil {
		fallback = x.Starter()
		p.Hash.Inline = ""
		p.Hash.If = ""
	}
	e := &p.Loop.Editor
	e.Replace(cmp.Or(loopplay.Source(p.Hash.Program), fallback))
	h, e.Err = p.runProgram(x, e.Text)
	if e.Err == nil {
		return h, nil
	}
	e.Open = true
	p.Hash.Inline = ""
	p.Hash.If = ""
	return p.runProgram(x, fallback)
}

// applyProgram runs the editor's text. A playground replays its commands; an exercise goes to the first
// step that fails.
func (p *Page) applyProgram() {
	e := &p.Loop.Editor
	old := p.Head()
	var h *stage.Playhead
	if len(url.QueryEscape(e.Text)) > route.MaxValue {
		e.Err = errors.New(p.T("loop.play.tooLong"))
	} else {
		h, e.Err = p.runProgram(old.Exercise, e.Text)
	}
	if e.Err != nil {
		return
	}
	p.rest()
	h.Speed = old.Speed
	p.SetHead(h)
	if old.Exercise == nil && isPreset(p.Hash.Program) { // the text is now the user's own controller
		p.dropDraft(programKey(p.Hash.Program))
	}
	p.Hash.Program = e.Text
	if h.Fixing() {
		seekVerdict(h)
		p.Practice.Reached = false
		p.Exercise.checkGoal()
		return
	}
	b := old.Session.Branch()
	skipped := Replay(h.Session, b.Commands(0, b.Last()))
	h.Follow(h.Session.Branch().Last())
	if len(skipped) > 0 {
		p.Say(tell.Message("set.passed", "n", strconv.Itoa(h.Step), "passed", text.Visible(tell.Middle(strings.Join(skipped, "; "), quiz.MaxViewLength))), true)
	}
}

// seekVerdict goes to the first step at which an exercise's test fails, or else to its last step.
func seekVerdict(h *stage.Playhead) {
	h.Seek(h.Line.Last())
	if failures := h.BaseRun.Failures; len(failures) > 0 {
		h.Seek(failures[0].Step)
	}
}

// LoopCommands returns the playground's buttons for the step that is shown.
func (p *Page) LoopCommands() []loopplay.Group {
	h := p.Head()
	if h.Fixing() {
		return nil
	}
	w := h.World
	if !h.Last() && h.Line.Source().Step(h.Step).End <= maxReplayEvents { // a longer replay would delay every step
		if earlier, err := sim.Replay(w.Config(), sim.Between(w.Log(), sim.Point{}, h.Session.Branch().Point(h.Step)), -1); err == nil {
			w = earlier
		}
	}
	return loopplay.Commands(w)
}

// revealDiagram closes an exercise's editor if it has replaced the diagram.
func (p *Page) revealDiagram() {
	if p.Head().Fixing() && p.Layout() == "embed" && p.Window.W < sideBySideEmbed {
		p.Loop.WhyOpen = false
	}
}

// sideBySideEmbed is the width, in px, from which an embed shows an exercise's editor beside the diagram.
// page.css has the same limit.
const sideBySideEmbed = 900

// playLoop handles an action that edits or commands the control loop, and reports whether m is one.
func (p *Page) playLoop(m stage.LoopAction) bool {
	h := p.Head()
	e := &p.Loop.Editor
	switch m.Action {
	case loopplay.ToggleEdit:
		e.Open = !e.Open || h.Base != nil
		if h.Base != nil { // a lesson's own controller is fixed
			p.Follow(p.Href(route.Hash{Page: "play", Program: loopplay.Declarations(h.Base)}))
		}
	case loopplay.Type:
		e.Text = m.Value
		p.keepDraft()
		p.Quiet = true
	case loopplay.Apply:
		p.applyProgram()
	case loopplay.Preset:
		p.Follow(p.Href(route.Hash{Page: "play", Program: m.Value}))
	case loopplay.Command:
		p.runCommands(m.Value)
	default:
		return false
	}
	return true
}

// runCommands runs a typed line, up to the first command that fails.
func (p *Page) runCommands(line string) {
	h := p.Head()
	for _, command := range sim.SplitInline(line) {
		l, err := sim.ParseLine(loopplay.Respell(h.World.Loop().Program(), command))
		if err != nil && !loopplay.IsCommand(command) {
			p.Say(tell.Message("loop.play.help"), command != "help")
			return
		}
		if err != nil {
			p.Say(screen.Unable(err), true)
			return
		}
		p.Give(l)
		if p.Bad {
			return
		}
	}
}
