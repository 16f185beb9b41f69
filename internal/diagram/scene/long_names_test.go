package scene_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// tokenLabels returns what each token says, with its lines joined.
func tokenLabels(shapes []draw.Shape) (labels map[*draw.Shape]string) {
	labels = map[*draw.Shape]string{}
	var body *draw.Shape
	for i := range shapes {
		if s := &shapes[i]; diagram.IsBody(s) {
			body = s
		} else if s.Kind == draw.Words && s.Key != "" && !strings.HasPrefix(said(*s), "×") {
			labels[body] += said(*s)
		}
	}
	return labels
}

func TestAFewPodsAllHaveTheirNames(t *testing.T) {
	pod := func(i int) string { return fmt.Sprintf("frontend-7d9f8c6b5-xk2t%d", i) }
	for _, pods := range []int{2, 3, 5} {
		p := newScript("atomic")
		for i := range pods {
			p.add("shop/" + pod(i))
		}
		p.get("W1").get("W2").step("two workers are busy")
		for _, v := range []scene.View{{}, {Plan: pipeline.All}, {Layout: scene.Live}, {Layout: scene.Embed}, {Layout: scene.Phone}} {
			v.Text = text.For("en").Text
			v.Options.Sizer = &pipeline.Sizer{Steps: func() []pipeline.Step { return []pipeline.Step{{State: p.s}} }}
			v.Options.W, _ = v.Size()
			v.Options.H = v.FullHeight()
			labels := slices.Collect(maps.Values(tokenLabels(scene.Build(p.s, v))))
			for i := range pods {
				if !slices.Contains(labels, pod(i)) {
					t.Errorf("%d pods, layout %d, %q: nothing names %s: %q", pods, v.Layout, v.Plan, pod(i), labels)
				}
			}
		}
	}
}

// busyCluster returns a state with pod names and long resource versions in every zone.
func busyCluster(t *testing.T, engine, queue string, workers int) *state.State {
	var names, objects, gets string
	for i := range workers {
		names += fmt.Sprint(" W", i+1)
		gets += fmt.Sprint("W", i+1, " Get\n")
	}
	for i := range 10 {
		objects += fmt.Sprintf(" POD%d@4821337%[1]d/n%d", i, i%2)
	}
	script := fmt.Sprintf("id: x\nengines: %s\nqueue: %s\nworkers:%s\nhandlers: h1=enqueue\nindexes: byNode=.spec.nodeName\nserver:%s\n\n"+
		"start\nrun until idle\n%supdate POD9\nupdate POD1\nrun until idle\nupdate POD2\nreflector read\nupdate POD3\nreflector read\n",
		engine, queue, names, objects, gets)
	lesson, err := scenarios.Parse("x.iq", strings.ReplaceAll(script, "POD", "frontend-7d9f8c6b5-xk2t"))
	if err != nil {
		t.Fatal(err)
	}
	run, err := lesson.Run(engine)
	if err != nil {
		t.Fatal(err)
	}
	s := state.New(run.Recorder)
	for _, e := range run.Recorder.Since(1) {
		s.Apply(e)
	}
	return s
}

func TestATokenInACrowdedZoneHasItsWholeName(t *testing.T) {
	for engine, queue := range map[string]string{"atomic": "client-go", "classic": "priority"} {
		for _, workers := range []int{3, 4, 8} {
			s := busyCluster(t, engine, queue, workers)
			for _, layout := range []scene.Layout{scene.Wide, scene.Live, scene.Embed, scene.Phone} {
				for _, plan := range []string{pipeline.All, pipeline.Workqueue, pipeline.FIFO, pipeline.Store} {
					v := scene.View{Layout: layout, Plan: plan, Text: text.For("en").Text}
					if fault := podNameFault(scene.Build(s, v)); fault != "" {
						t.Errorf("%s queue, %d workers, layout %d, %s: %s", queue, workers, layout, plan, fault)
					}
				}
			}
		}
	}
}

func podNameFault(shapes []draw.Shape) string {
	for body, label := range tokenLabels(shapes) {
		if label != body.Key {
			return fmt.Sprintf("%s is drawn as %q", body.Key, label)
		}
	}
	if !slices.ContainsFunc(shapes, func(s draw.Shape) bool { return diagram.IsBody(&s) }) {
		return "no pod is drawn"
	}
	return ""
}
