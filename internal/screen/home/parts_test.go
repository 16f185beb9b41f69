package home

import (
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/domtest"
	"github.com/informerscope/informerscope/scenarios"
)

func partsEnv(lang string, size demo.Size) Env {
	return Env{Lang: lang, Text: text.For(lang).Text, Size: size, Href: func(_, lesson string) string { return lesson }}
}

func TestAClickOnANameExplainsThatPart(t *testing.T) {
	titles := map[string]string{
		"API server": "server", "Informer": "informer", "Reflector": "reflector", "FIFO": "fifo", "Indexer": "store", "index": "index",
		"Handler": "handlers", "Workqueue": "workqueue", "dirty": "dirty", "queue": "queue", "processing": "processing",
		"delay heap": "heap", "Reconcile": "workers", "W1": "workers",
	}
	for _, size := range demo.Sizes {
		m, env := New(demo.Link{}), partsEnv("en", size)
		areas, seen := m.demo.Graph().Areas(m.view(env)), map[string]bool{}
		for _, s := range m.Frame(env).Shapes {
			if s.Kind != draw.Words || titles[s.Runs[0].Text] == "" {
				continue
			}
			name, at := s.Runs[0].Text, layout.Point{X: s.X, Y: s.Y - 4}
			if s.Anchor == draw.Start {
				at.X += draw.Width([]draw.Run{s.Runs[0]}, diagram.LabelSize) / 2
			}
			var onTop running.Area
			for _, area := range areas {
				if area.Contains(at) {
					onTop = area
				}
			}
			if seen[name] = true; onTop.Part != titles[name] {
				t.Errorf("%s: a click on %q explains %q", size.Name, name, onTop.Part)
			}
		}
		if len(seen) != len(titles) {
			t.Errorf("%s has only the names %v", size.Name, seen)
		}
	}
}

func TestEachPartHasTheLessonsExplanation(t *testing.T) {
	world, err := sim.New(sim.Config{Engine: sim.Newest(), Cluster: true})
	if err != nil {
		t.Fatal(err)
	}
	if err := world.Do(sim.Command{Verb: "start"}); err != nil {
		t.Fatal(err)
	}
	if err := world.Run("idle"); err != nil {
		t.Fatal(err)
	}
	s := state.New(world.Recorder())
	for _, e := range world.Recorder().Since(1) {
		s.Apply(e)
	}
	for _, lang := range text.Langs() {
		m, env := New(demo.Link{}), partsEnv(lang, demo.Wide)
		for _, area := range m.demo.Graph().Areas(m.view(env)) {
			m.Update(Explain{area.Part})
			panel := domtest.Find("class", "front-explained", m.Figure(env))
			got := domtest.Text(panel)
			isZone := slices.Contains(scene.ZoneNames(), area.Part)
			if isZone && !strings.Contains(got, text.Plain(env.Text(scene.ZoneOf(area.Part).Explain(s)))) {
				t.Errorf("%s in %s is not explained as in the lessons: %s", area.Part, lang, got)
			}
			if len(got) < 80 || strings.Contains(got, "running.") || scenarios.Find(domtest.Find("data-act", "part-lesson", panel).Get("href")) == nil {
				t.Errorf("%s in %s has no name, words or lesson: %s", area.Part, lang, got)
			}
			m.Update(Explain{area.Part})
		}
	}
}

func TestEscapeClosesAnExplanationBeforeItStopsFollowing(t *testing.T) {
	m := New(demo.Link{})
	m.Update(Follow{"web"})
	m.Update(Explain{pipeline.FIFOPart})
	if !m.Dismiss() || m.explained != "" || m.Followed() != "web" {
		t.Errorf("%q is explained, and %q is followed", m.explained, m.Followed())
	}
	if !m.Dismiss() || m.Followed() != "" || m.Dismiss() {
		t.Errorf("%q is followed", m.Followed())
	}
}
