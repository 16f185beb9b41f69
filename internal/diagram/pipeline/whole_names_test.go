package pipeline

import (
	"fmt"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/text"
)

// postView returns the view of a figure in a post, which is as high as its fullest step needs.
func postView(w float64, lang, plan string, steps []Step) View {
	v := View{Plan: plan, TextSize: 13, Text: text.For(lang).Text, Options: Options{W: w, H: 252}}
	if v.narrow() {
		v.H = 448
	}
	v.Sizer = &Sizer{Enlarge: true, Script: Script{Detailed: true}, Steps: func() []Step { return steps }}
	v.H = v.Sizer.Height(v)
	v.Crop = v.Sizer.ContentHeight(v)
	return v
}

// inPosts calls check for every step of a code block, in the wide and the narrow layout and in both languages.
func inPosts(t *testing.T, source string, check func(where string, v View, step Step)) {
	t.Helper()
	steps, plan := block(t, source)
	for _, w := range []float64{624, diagram.PhoneW} {
		for _, lang := range []string{"en", "zh"} {
			v := postView(w, lang, plan, steps)
			for n, step := range steps {
				check(fmt.Sprintf("%q, step %d at %v px in %s", source, n, w, lang), v, step)
			}
		}
	}
}

// The keys of these blocks are $1, $2 and $3.
var blocksWithKeys = []string{
	"Add $1; Add $2; Add $3; W1 Get; W2 Get; W3 Get; W1 Done",
	"Add $1; Add $2; Add $3; W1 Get; W2 Get; W3 Get; Add $1; Add $2; W1 Done",
	"Add $1; Add $2; Add $3; W1 Get; W2 Get; W1 Get",
	"AddAfter $1 5s; AddAfter $2 2s; AddRateLimited $3; +3s W1 Get; W2 Get",
	"Add $1; Add $2; W1 Get; W2 Get; Add $2; W1 fail; W2 fail",
	"view: heap; ; Add $1; Add $2; W1 Get; W1 fail; W1 Get; W1 fail",
	"queue: priority; ; Add $1; Add $2; W1 Get; W2 Get; Add $1; W1 Done",
	"create $1; create $2; create $3; W1 Get; W2 Get; W3 Get",
	"create $1; create $2; W1 Get; W2 Get; update $1; W1 Done",
	"create $1; create $2; W1 Get; W1 fail; W1 Get",
	"create $1; create $2; create $3; update $2; delete $1",
	"engines: classic; server: $1@1 $2@2; ; start; reflector list; reflector replace; controller pop; run until idle",
	"engines: classic; server: $1@1 $2@2 $3@3; ; start; step list {; reflector list; reflector replace; }; run until idle",
	"engines: classic; resync: 30s; ; create $1; create $2; +30s",
	"view: store; indexes: byNode=.spec.nodeName; ; create $1 n1; create $2 n1; create $3 n2; update $1 n2",
}

func withKeys(source, keys string) string {
	names := strings.Fields(keys)
	return strings.NewReplacer("$1", names[0], "$2", names[1], "$3", names[2]).Replace(source)
}

func TestEverydayNamesAreNeverCutInAPost(t *testing.T) {
	for _, keys := range []string{"soup invoice pie", "invoice tart soup", "pod-a pod-b pod-c", "shop/cart shop/orders shop/db"} {
		for _, source := range blocksWithKeys {
			inPosts(t, withKeys(source, keys), func(where string, v View, step Step) {
				for _, item := range Draw(step, v).Items {
					if !item.IsWhole() {
						t.Errorf("%s: %s is %q in %s", where, item.Key, item.Label, item.Part)
					}
				}
			})
		}
	}
}

// A long name can lack room. Its row must then be full, and it must not take the room of a short name.
func TestALongNameIsCutOnlyInAFullRow(t *testing.T) {
	for _, keys := range []string{"shop/checkout-7d9f shop/invoice shop/soup", "soup billing/invoice-2041 shop/checkout-7d9f"} {
		for _, source := range blocksWithKeys {
			inPosts(t, withKeys(source, keys), func(where string, v View, step Step) {
				d := Draw(step, v)
				for _, item := range d.Items {
					if free := freeBeside(v, d, item); !item.IsWhole() && free > 0 {
						t.Errorf("%s: %s is %q in %s, with %v px to spare", where, item.Key, item.Label, item.Part, free)
					}
				}
			})
		}
	}
}

// freeBeside returns the width that would be left in an item's part if its whole row had whole names. A worker's
// column keeps its place, so the row of a set has the longest name that each column ever holds.
func freeBeside(v View, d *Diagram, item Item) float64 {
	const gap, padding = 8, 12 // px around a token, and inside a part
	whole := func(item Item) float64 { return item.Token.Fit(d.token, diagram.MaxTokenW).Width(d.token) + gap }
	isHeld := func(item Item) bool { return item.Part == BothPart || item.Part == ProcessingPart }
	row := map[float64]float64{} // by x
	for _, other := range d.Items {
		if other.Part == item.Part && other.At.Y == item.At.Y {
			row[other.At.X] = whole(other)
		}
	}
	free := d.Parts[item.Part].W - padding - metricsOf(v).gutter // every part has a track, or a lane's title, beside it
	switch {
	case isHeld(item):
		free -= d.token // for notes such as "soup done"
		for _, step := range v.Sizer.chapter() {
			for _, other := range Draw(step, v).Items {
				if isHeld(other) {
					row[other.At.X] = max(row[other.At.X], whole(other))
				}
			}
		}
	case v.narrow() && item.Part != QueuePart && item.Part != HeapPart:
		const titleW = 72
		free -= titleW
	}
	for _, w := range row {
		free -= w
	}
	return free
}

// A diagram that is larger than its room is scaled down, and its text with it.
func TestANarrowFigureKeepsItsTextSize(t *testing.T) {
	check := func(where string, v View, step Step) {
		if d := Draw(step, v); v.narrow() && (d.W > v.W || d.H > v.H) {
			t.Errorf("%s: it needs %v×%v px", where, d.W, d.H)
		}
	}
	for _, key := range []string{"p", "invoice", "shop/checkout-7d9f"} {
		for _, verb := range []string{"Add", "create"} {
			source := ""
			for w := 1; w <= 6; w++ {
				source += fmt.Sprintf("%s %s%d; W%[3]d Get; ", verb, key, w)
				inPosts(t, source+"Add "+key+"1; W1 fail", check)
			}
		}
	}
	for _, l := range pipelineLessons(t) {
		steps := stepsOf(t, l, l.Engines[len(l.Engines)-1])
		for i := 0; steps != nil && i < 2; i++ {
			v := postView(diagram.PhoneW, []string{"en", "zh"}[i], l.View, steps)
			for n, step := range steps {
				check(fmt.Sprintf("%s, step %d", l.ID, n), v, step)
			}
		}
	}
}
