package pipeline_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

const indexedPods = `id: x
workers: W1
indexes: namespace app=.metadata.labels.app owner=.metadata.ownerReferences[*].name

create shop/a | metadata: {labels: {app: web}}
create shop/b | metadata: {labels: {app: db}}
create web/c | metadata: {labels: {app: web}}
start
run until idle
`

// lastStep returns the text of a scenario's last diagram, and what is lit in it.
func lastStep(t *testing.T, source, plan string) (words, lit string) {
	t.Helper()
	l, err := scenarios.Parse("x.iq", source)
	if err != nil {
		t.Fatal(err)
	}
	var step pipeline.Step
	_, err = l.Play(l.Engines[0], func(n int, s *state.State, _, _ int, _ *scenarios.Run) {
		step = pipeline.Step{Prev: step.State, State: s.Clone(), Subject: l.Items[n].Subject}
	})
	if err != nil {
		t.Fatal(err)
	}
	say := func(key string, args ...string) string { return text.In("en", key, args...) }
	var names []string
	var bands []layout.Rect
	for _, s := range pipeline.Draw(step, pipeline.View{Plan: plan, TextSize: 13, Text: say, Options: pipeline.Options{W: 1100, H: 560}}).Shapes {
		for _, run := range s.Runs {
			words += run.Text + " "
		}
		if s.Fill == draw.Lit && s.ID != "" {
			names = append(names, s.ID)
		} else if s.Fill == draw.Lit {
			bands = append(bands, diagram.Bounds(&s))
		} else if s.ID == "" && s.Kind == draw.Words && slices.ContainsFunc(bands, diagram.Bounds(&s).Overlaps) {
			names = append(names, s.Part)
		}
	}
	slices.Sort(names)
	return strings.Join(strings.Fields(words), " "), strings.Join(names, ", ")
}

func TestALookupLightsWhatItReads(t *testing.T) {
	const (
		objects = "obj:store:shop/a, obj:store:web/c"
		keys    = "tag:app=web:shop/a, tag:app=web:web/c"
	)
	for _, c := range []struct{ command, says, lit string }{
		{"ListIndexFuncValues app", "returns 2 values; 0 objects examined", "index app=db, index app=web"},
		{"IndexKeys app web", "returns 2 keys; 0 objects examined", "index app=web, " + keys},
		{"W1 ByIndex app web", "returns 2 objects; 2 objects examined", "index app=web, " + objects + ", " + keys},
		{"@@ index app=web", "returns 2 objects", "index app=web, " + objects + ", " + keys},
		{"ByIndex ap web", "fails: no such index", ""},
		{"List -l app=web", "returns 2 objects; all 3 examined", objects},
		{"List -n shop -l app=web", "returns 1 object; 2 objects examined", "index namespace=shop, obj:store:shop/a, tag:namespace=shop:shop/a, tag:namespace=shop:shop/b"},
		{"List\nrun until idle", ".metadata.ownerReferences[*].name empty: the path matches no value", ""},
	} {
		for _, plan := range []string{pipeline.Store, pipeline.FIFO, pipeline.All} {
			if words, lit := lastStep(t, indexedPods+c.command, plan); !strings.Contains(words, c.says) || lit != c.lit {
				t.Errorf("%q in %s lights %q, want %q and the words %q in:\n%s", c.command, plan, lit, c.lit, c.says, words)
			}
		}
	}
}

func TestACardNeverJoinsPartsOfTwoValues(t *testing.T) {
	const source = "id: x\nindexes: image=.spec.images\n\nstart\ncreate a | spec: {images: [IMAGES]}\nrun until idle"
	for images, want := range map[string]string{
		"nginx, envoy": "image: envoy, nginx",
		"registry.example.org/shop/cart, registry.example.org/mesh/proxy": "image: 2 values",
		"cart, proxy@" + strings.Repeat("f", 64):                          "image: 2 values",
	} {
		if words, _ := lastStep(t, strings.Replace(source, "IMAGES", images, 1), pipeline.Store); !strings.Contains(words, want) {
			t.Errorf("want %q in %s", want, words)
		}
	}
}

func TestAnUpdateLightsTheKeyThatMoved(t *testing.T) {
	if _, lit := lastStep(t, indexedPods+"update shop/b | metadata: {labels: {app: web}}\nrun until idle", pipeline.Store); lit != "tag:app=web:shop/b" {
		t.Errorf("lit: %q", lit)
	}
}

func TestALookupShowsWhatMakesItsResultDiffer(t *testing.T) {
	const source = `id: x
indexes: image=.spec.image

create a | spec: {image: registry.cn-hangzhou.aliyuncs.com/shop/order-service:v1.8.3}
start
run until idle
`
	for command, want := range map[string]string{
		"ByIndex image registry.cn-hangzhou.aliyuncs.com/shop/order-service:v1.8.3": `"registry.cn-hangzh…/order-service:v1.8.3") returns 1 object`,
		"ByIndex image registry.cn-beijing.aliyuncs.com/shop/order-service:v1.8.3":  `"registry.cn-beijing.aliyuncs.com/shop/order-service:v1.8.3") returns 0 objects`,
		"List -l app.kubernetes.io/name=order-service,tier=web":                     "List(app.kubernetes.io/name=order-service,tier=web)",
	} {
		if words, _ := lastStep(t, source+command, pipeline.Store); !strings.Contains(words, want) {
			t.Errorf("want %q in %s", want, words)
		}
	}
}
