package closeup_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/motiontest"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// lastInformerStep plays a header and steps whose commands are separated by semicolons.
func lastInformerStep(t *testing.T, header string, w, h float64, steps ...string) stepview.Step {
	t.Helper()
	source := "id: x; " + header + "\n"
	for _, step := range steps {
		source += "\nstep s {; " + step + "; run until idle; }\n"
	}
	l, err := scenarios.Parse("x.iq", strings.ReplaceAll(source, "; ", "\n"))
	if err != nil {
		t.Fatal(err)
	}
	run, err := l.Run(l.Engines[0])
	if err != nil {
		t.Fatal(err)
	}
	v := scene.View{Plan: l.View, Text: text.For("en").Text}
	v.Options.W, v.Options.H = w, h
	return stepview.At(timeline.Played(run), len(steps), v, "en")
}

func informerLabels(pic diagram.Picture) string {
	var all strings.Builder
	for _, shape := range pic.Shapes {
		for _, run := range shape.Runs {
			all.WriteString(run.Text)
		}
		if shape.Runs != nil {
			all.WriteString("|")
		}
	}
	return all.String()
}

func TestInformerCloseUpsShowTheirMechanism(t *testing.T) {
	const (
		slow    = "view: store; channels: on; handlers: slow=5s fast=observe; server: a@1"
		twoSlow = "view: listener; handlers: one=5s two=9s; server: a@1"
		kinds   = "view: factory; kind: Endpoints; resync: 30s Node=10s; server: a@1 kind=Node n@2"
		callers = "InformerFor Endpoints x; add-handler x; InformerFor Endpoints y; add-handler y; InformerFor Node x; add-handler x kind=Node"
		watched = "view: listwatch; kind: Deployment; server: rv=9 a@1"
	)
	for _, c := range []struct{ header, before, step, labels, trips string }{
		{slow, "start; run until idle; update a", "update a", `pop.run.@2.@1.*1 of 1,024.*@3.read.*write`, `^a distribute>slot:slow:0\W+a distribute>pop:fast\W+a pop:fast>run:fast$`},
		{slow, "start; run until idle; update a x3", "run until t=5s", `pop.run.@3.@2.*@4.read`, `^a pop:slow>run:slow\W+a slot:slow:0>pop:slow$`},
		{twoSlow, "start; run until idle; update a x9", "update a", `9 of 1,024.*\+3.*9 of 1,024.*\+3`, `slot:one:8.*slot:two:8`},
		{twoSlow, "start; run until idle; update a x1026", "run until t=5s", `1,024 of 2,048`, `slot:one:0>pop:one`},
		{slow, "start", "add-handler late", `from cache`, `run:late$`},
		{kinds, callers, "update n kind=Node", `not started.*not started`, `^$`},
		{kinds, callers + "; start-factory", "update a", `1 LIST.*1 WATCH.*30.s.*1 LIST.*1 WATCH.*10.s`, `^a server[^>]*>cache[^>]*>call Endpoints:x[^>]*>call Endpoints:y$`},
		{kinds, callers + "; start-factory", "delete n kind=Node", `OnDelete`, `^n server Node>\W+n cache Node>call Node:x$`},
		{kinds, callers + "; start-factory", "run until t=10s", `x.(event 2: )?resync`, `^n cache Node:n>call Node:x$`},
		{watched, "latency 0s", "start", `/apis/apps/v1/deployments.*ListFunc.resourceVersion=0.*at 9.*WatchFunc.resourceVersion=9`, `^a server:a>LIST:a$`},
		{watched, "start", "update a", `"10"`, `^a server:a>WATCH:a$`},
		{watched, "refuse error(403)", "start", `error 403.WatchFunc.not called`, `^$`},
	} {
		for _, room := range [][2]float64{{880, 496}, {624, 252}, {624, 232}, {374, 448}} {
			name := fmt.Sprint(c.header, ": ", c.step, room)
			pic := lastInformerStep(t, c.header, room[0], room[1], c.before, c.step).Draw()
			if got := informerLabels(pic); !regexp.MustCompile(c.labels).MatchString(got) {
				t.Errorf("%s: labels %s, want %s", name, got, c.labels)
			}
			m := motiontest.Motion{Still: pic.Shapes, Moves: pic.Trips()}
			if !regexp.MustCompile(c.trips).MatchString(m.Itinerary()) {
				t.Errorf("%s: trips %s, want %s", name, m.Itinerary(), c.trips)
			}
			if faults := m.GeometryFaults(); faults != nil {
				t.Errorf("%s: %s", name, faults[0])
			}
		}
	}
}

func TestNoLinePausesATokenOnAnUnbufferedChannel(t *testing.T) {
	step := lastInformerStep(t, "view: listener; handlers: slow=5s; server: a@1", 880, 496, "start", "update a x2; run until t=5s")
	w := stepview.Walk(step.Line, step.N)
	if len(w.Stops) == 0 {
		t.Fatal("the step has no lines")
	}
	for _, stop := range w.Stops {
		for _, shape := range step.Span(w.Start, stop.Moment).Shapes {
			if diagram.IsBody(&shape) && shape.ID == "" {
				t.Fatalf("line %d shows a token outside pop, the ring and run", stop.Line)
			}
		}
	}
}
