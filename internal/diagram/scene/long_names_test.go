package scene_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// A token has only a tag, so its label or the legend must name the Pod.
func TestPodNamesShowWorkloadAndSuffix(t *testing.T) {
	pod := func(i int) string { return fmt.Sprintf("shop/frontend-7d9f8c6b5-xk2t%d", i) }
	for _, pods := range []int{2, 3, 5} {
		p := newScript("atomic")
		for i := range pods {
			p.add(pod(i))
		}
		p.get("W1").get("W2").step("two workers are busy")
		for _, v := range []scene.View{{}, {Plan: pipeline.All}, {Layout: scene.Live}, {Layout: scene.Embed}, {Layout: scene.Phone}} {
			labels := diagramLabels(p.s, v)
			for i := range pods {
				namesPod := func(label string) bool {
					return strings.Contains(label, "frontend") && strings.Contains(label, fmt.Sprint("xk2t", i))
				}
				if !slices.ContainsFunc(labels, namesPod) {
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

// No two Pods have the same text on a token, and a shortened name keeps both ends.
func TestEveryZoneKeepsBothEndsOfAPodName(t *testing.T) {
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
	tags := map[string]string{} // the key of each
	for _, shape := range shapes {
		label := said(shape)
		if label == "" || !strings.Contains(shape.ID, "frontend") || strings.HasPrefix(label, "×") {
			continue
		}
		if shape.Key == "" {
			if strings.Contains(label, "fro") != strings.Contains(label, "xk2t") {
				return fmt.Sprintf("%s is drawn as %q", shape.ID, label)
			}
			continue
		}
		if other, taken := tags[label]; taken && other != shape.Key {
			return fmt.Sprintf("%s and %s are both %q", other, shape.Key, label)
		}
		tags[label] = shape.Key
	}
	if len(tags) == 0 {
		return "no pod is drawn"
	}
	return ""
}
