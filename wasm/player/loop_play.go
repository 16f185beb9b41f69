package player

import (
	"cmp"
	"errors"
	"net/url"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/model"
	"github.com/informerscope/informerscope/wasm/tell"
)

// This file connects the control loop playground and the exercises in which the user edits a controller.
// In both, Hash.Program holds the user's text.

// editLoopEvents limits a control loop in the editor. It allows a fan-out to 5,000 keys.
const editLoopEvents = 500_000

// fixing reports whether the playhead shows the test of a fix-the-controller exercise.
func (h *Playhead) fixing() bool { return h != nil && h.Exercise != nil && h.Exercise.Program() != nil }

// runProgram starts a playground with the declarations, or tests them if there is an exercise.
func runProgram(x *scenarios.Exercise, source string) (*Playhead, error) {
	h := &Playhead{Engine: sim.Newest(), Speed: 1, Exercise: x}
	if x == nil {
		w, err := loopplay.Start(source)
		if err != nil {
			return nil, err
		}
		h.Session = model.NewSession(w, model.New(w.Recorder(), w.Recorder().Len(), nil), []sim.Point{w.Point()}, false)
	} else {
		run, err := x.Attempt(source)
		if err != nil {
			return nil, err
		}
		h.BaseRun, h.Session = run, model.NewSession(run.World, model.Played(run), points(run), true)
	}
	h.follow(0)
	return h, nil
}

// openProgram runs the link's program. If that fails, the editor keeps its text and shows the error
// beside the default program's diagram.
func (p *Player) openProgram(x *scenarios.Exercise) (h *Playhead, err error) {
	fallback := loopplay.Source(loopplay.Sample)
	if x != nil {
		fallback, p.Hash.Inline, p.Hash.If = x.Starter(), "", ""
	}
	e := &p.loop.editor
	e.Replace(cmp.Or(loopplay.Source(p.Hash.Program), fallback))
	if h, e.Err = runProgram(x, e.Text); e.Err == nil {
		return h, nil
	}
	e.Open, p.Hash.Inline, p.Hash.If = true, "", ""
	return runProgram(x, fallback)
}

// applyProgram runs the editor's text. A playground replays its commands; an exercise goes to the first
// step that fails.
func (p *Player) applyProgram() {
	e, old := &p.loop.editor, p.Head
	var h *Playhead
	if len(url.QueryEscape(e.Text)) > maxValue {
		e.Err = errors.New(p.T("loop.play.tooLong"))
	} else {
		h, e.Err = runProgram(old.Exercise, e.Text)
	}
	if e.Err != nil {
		return
	}
	p.rest()
	h.Speed = old.Speed
	p.Head, p.Hash.Program = h, e.Text
	if h.fixing() {
		h.Seek(h.Line.Last())
		if failures := h.BaseRun.Failures; len(failures) > 0 {
			h.Seek(failures[0].Step)
		}
		p.Practice.Reached = false
		p.achieved()
		return
	}
	b := old.Session.Branch()
	skipped := playground.Replay(h.Session, b.Commands(0, b.Last()))
	h.follow(h.Session.Branch().Last())
	if len(skipped) > 0 {
		p.say(tell.Message("set.passed", "n", strconv.Itoa(h.Step), "passed", visible(middle(strings.Join(skipped, "; "), quiz.MaxViewLength))), true)
	}
}

// loopCommands returns the playground's buttons for the step that is shown.
func (p *Player) loopCommands() []loopplay.Group {
	h := p.Head
	if h.fixing() {
		return nil
	}
	w := h.World
	if !h.Last() && h.Line.Source().Step(h.Step).End <= editor.MaxEvents { // a longer replay would delay every step
		if earlier, err := sim.Replay(w.Config(), sim.Between(w.Log(), sim.Point{}, h.Session.Branch().Point(h.Step)), -1); err == nil {
			w = earlier
		}
	}
	return loopplay.Commands(w)
}

func (p *Player) playLoop(m LoopAction) {
	h, e := p.Head, &p.loop.editor
	if h.Session == nil {
		return
	}
	switch m.Action {
	case loopplay.ToggleEdit:
		if e.Open = !e.Open || h.Base != nil; h.Base != nil { // a lesson's own controller is fixed
			p.follow(p.Link(Hash{Page: "play", Program: loopplay.Declarations(h.Base)}))
		}
	case loopplay.Type:
		e.Text, p.quiet = m.Value, true
	case loopplay.Apply:
		p.applyProgram()
	case loopplay.Preset:
		p.follow(p.Link(Hash{Page: "play", Program: m.Value}))
	case loopplay.Command:
		for command := range strings.SplitSeq(m.Value, ";") { // links separate commands in the same way
			if command = strings.TrimSpace(command); command == "" {
				continue
			}
			l, err := sim.ParseLine(loopplay.Respell(h.World.Loop().Program(), command))
			if err != nil && !loopplay.IsCommand(command) {
				p.say(tell.Message("loop.play.help"), command != "help")
				return
			}
			if err != nil {
				p.say(unable(err), true)
				return
			}
			if p.give(l); p.Bad {
				return
			}
		}
	}
}
