package loop_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

var realNames = []string{
	"a", "db", "coredns", "mail-relay", "checkout-service", "storefront-gateway", "ip-10-0-143-27.ec2.internal",
	"cert-manager-webhook-7d9f8b6c5-x2k4p", "metrics-server", "shard1-replica", "shard2-replica",
	"prometheus-kube-prometheus-stack-prometheus-node-exporter-linux", strings.Repeat("long-name.", 24) + "end",
}

// namedScenario returns a scenario with some of realNames, whose controllers use every part of the workqueue.
func namedScenario(seed uint64) string {
	dice := rand.New(rand.NewPCG(145, seed))
	pick := func(from ...string) string { return from[dice.IntN(len(from))] }
	var names []string
	source := "id: names\n\nkind Widget spec.x:int status.seen:int\n"
	for _, i := range dice.Perm(len(realNames))[:1+dice.IntN(6)] {
		names = append(names, realNames[i])
		source += "object Widget " + realNames[i] + "\n"
	}
	source += "controller widget {\nFor Widget" + pick("", " with GenerationChanged") + "\nOwns Pod\n" +
		"MaxConcurrentReconciles " + pick("1", "3", "16") + "\nReconcile {\nw = Get Widget\n" +
		pick("", "try Create Pod name=name+\"-0\" owner=w\n") + "w.status.seen = w.spec.x\ntry Status.Update w\nSleep 1s\n" +
		pick("return", "return RequeueAfter 3s") + "\n}\n}\n" +
		pick("", "controller certificate-renewal {\nFor Widget\nReconcile {\nw = Get Widget\nSleep 2s\n}\n}\n") + "\nstart\n"
	for i := range 8 {
		patch := fmt.Sprintf("kubectl patch Widget %s spec.x=%d", pick(names...), i+1)
		source += pick(patch, patch, "run for 500ms", "run for 1s", "run for 2s", "lag Widget 1s") + "\n"
	}
	return source
}

// restingFault returns a token that has another name than its key's label, lies on a label or a token, or crosses
// the edge of a box.
func restingFault(d *loop.Diagram, at loop.Moment) string {
	boxes := slices.Concat(zones(d.Shapes, diagram.ProcessingZone), zones(d.Shapes, diagram.HeapZone), zones(d.Shapes, diagram.DirtyZone))
	boxes = append(boxes, d.Parts[pipeline.ServerPart], d.Parts[pipeline.InformerBox], d.Parts[pipeline.QueueBox])
	taken := diagram.Labels(d.Shapes)
	for i := range d.Shapes {
		s := &d.Shapes[i]
		if !diagram.IsBody(s) {
			continue
		}
		label, want := labelOf(d.Shapes[i:]), at.Legend().Label(s.Key)
		isNamed := strings.HasPrefix(s.ID, "key:") || strings.HasPrefix(s.ID, "obj:")
		if label != want && (label != "" || isNamed) {
			return fmt.Sprintf("%s has the label %q, want %q", s.ID, label, want)
		}
		r := diagram.Bounds(s).Inset(layout.Even(1, 1))
		if slices.ContainsFunc(taken, r.Overlaps) {
			return s.String() + " lies on something"
		}
		taken = append(taken, r)
		for _, box := range boxes {
			if all := box.Union(r); box.Overlaps(r) && all.W+all.H > box.W+box.H+0.01 {
				return fmt.Sprintf("%v leaves the box %v", s, box)
			}
		}
	}
	if i := slices.IndexFunc(d.Shapes, isCut); i >= 0 {
		return d.Shapes[i].String() + " is cut"
	}
	return problem(d.Shapes, d.W, d.H)
}

// isCut reports whether a text has an ellipsis in a name that is short enough for a label.
func isCut(s draw.Shape) bool {
	text := words([]draw.Shape{s}, "")
	return strings.Contains(text, "…") && slices.ContainsFunc(realNames, func(name string) bool {
		return len(name) > 6 && len(name) <= diagram.LongestName && strings.Contains(text, name[:4]) && !strings.Contains(text, name)
	})
}

func TestRealNamesAreWholeAndInsideTheirBoxes(t *testing.T) {
	seeds := uint64(60)
	if testing.Short() {
		seeds = 8
	}
	for seed := range seeds {
		line := play(t, namedScenario(seed))
		for _, v := range rooms {
			for n := 1; n <= line.Last(); n++ {
				at := line.Loop(n, 0)
				if fault := restingFault(loop.Build(at, v), at); fault != "" {
					t.Errorf("seed %d, step %d, layout %d at %v px: %s", seed, n, v.Layout, v.W, fault)
					break
				}
			}
		}
	}
}

func TestACaptionHasTheLabelOfItsToken(t *testing.T) {
	name := strings.Repeat("long-name.", 6) + "end"
	line := play(t, widgets(name, "Sleep 1s", "run until read"))
	at := line.Loop(line.Last(), 0)
	if label, caption := at.Legend().Label(name), loop.Caption(at, "en"); label == name || !strings.Contains(caption, label) {
		t.Errorf("want the label %q in %q", label, caption)
	}
}
