package home

import (
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen/stage"
)

// Hero returns the diagram of a busy pipeline, for the released method Player.Hero.
func (p *Page) Hero() stage.Picture {
	if p.hero == nil {
		p.hero = heroState()
	}
	s := p.hero
	v := scene.View{Plan: scene.All, Text: p.PlainT, Now: s.At}
	if p.Layout() == "phone" {
		v.Plan = scene.Workqueue
		v.Layout = scene.Phone
	}
	w, h := v.Size()
	return stage.Picture{Shapes: scene.Build(s, v), W: w, H: h}
}

// heroState runs the simulator, so that the diagram shows a state that can really occur.
func heroState() *state.State {
	w, err := sim.New(sim.Config{Engine: "atomic", Start: "list", Workers: []string{"W1", "W2"}, Handlers: []string{"h1"},
		Indexes: []string{"byNode=.spec.nodeName"}, Cluster: true})
	if err != nil {
		panic("player: the home page's world: " + err.Error())
	}
	for _, line := range []string{"auto off", "create p1 n1", "create p2 n2", "start", "run until idle", "W1 Get", "W1 read",
		"AddAfter p3 40s", "update p1", "run until idle", "update p1", "reflector recv"} {
		command, err := sim.ParseCommand(line)
		if err != nil || w.Do(command) != nil {
			break // draw the state before the failed command
		}
	}
	s := state.New(w.Recorder())
	s.AddWorker("W1")
	s.AddWorker("W2")
	for _, e := range w.Recorder().Since(1) {
		s.Apply(e)
	}
	return s
}
