package pipeline

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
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

// realKey returns the key of a Pod, a node or a Deployment.
func realKey(dice *rand.Rand) string {
	pick := func(words string) string {
		all := strings.Fields(words)
		return all[dice.IntN(len(all))]
	}
	generated := func(n int) (s string) {
		for range n {
			s += pick("b c d f g h j k l m n p q r s t v w x z 2 4 5 6 7 8 9")
		}
		return s
	}
	workload := pick("shop/ billing/ kube-system/") + pick("api db coredns storefront checkout-service ledger-writer metrics-server mail-relay")
	switch dice.IntN(5) {
	case 0:
		return fmt.Sprintf("ip-10-0-%d-%d.ec2.internal", dice.IntN(4), dice.IntN(256))
	case 1:
		return workload + "-" + generated(9) + "-" + generated(5)
	case 2:
		return fmt.Sprint(workload, "-", dice.IntN(3))
	}
	return workload
}

// nameFaults lists the tokens that lack their label or overlap another.
func nameFaults(d *Diagram, labels map[string]string) (faults []string) {
	for i, item := range d.Items {
		if slices.ContainsFunc(d.Items[:i], func(other Item) bool { return overlaps(item.Rect, other.Rect) }) {
			faults = append(faults, item.ID+" overlaps a token")
		}
		written := ""
		for _, s := range d.Shapes {
			if s.Kind == draw.Words && s.Key == item.Key && s.Runs[0].Text[0] != "×"[0] && contains(item.Rect, boundsOf(s)) {
				written += label(s)
			}
		}
		if isDot := item.Rect.H < d.token || item.Done || item.Ghost; isDot && written == "" {
			continue
		}
		labels[item.Key] = cmp.Or(labels[item.Key], written)
		if isWhole := written == item.Key || written == path.Base(item.Key); !isWhole || written != labels[item.Key] {
			faults = append(faults, fmt.Sprintf("%s is %q in %s", item.Key, written, item.Part))
		}
	}
	return faults
}

func TestRealNamesAreWholeInEveryStep(t *testing.T) {
	seeds := 6 * len(blocksWithKeys)
	if testing.Short() {
		seeds = len(blocksWithKeys)
	}
	for seed := range seeds {
		dice := rand.New(rand.NewPCG(145, uint64(seed)))
		var keys []string
		for len(keys) < 3 {
			if key := realKey(dice); !slices.Contains(keys, key) {
				keys = append(keys, key)
			}
		}
		labels := map[string]string{}
		source := withKeys(blocksWithKeys[seed%len(blocksWithKeys)], strings.Join(keys, " "))
		check := func(where string, v View, step Step) {
			d := Draw(step, v)
			if faults := append(labelFaults(d), nameFaults(d, labels)...); faults != nil {
				t.Errorf("seed %d, %s: %s", seed, where, faults[0])
			}
		}
		inPosts(t, source, check)
		steps, plan := block(t, source)
		for room := range rooms {
			v := viewIn(room, plan, steps)
			for n, step := range steps {
				check(fmt.Sprintf("%q, step %d in %v×%v", source, n, v.W, v.H), v, step)
			}
		}
	}
}

// Five objects with names of 16 characters and three workers need no smaller text in a post or on a projector.
func TestTheWholePipelineFitsWithOrdinaryNames(t *testing.T) {
	steps, plan := block(t, "create checkout-service; create inventory-syncer; create payments-gateway; create search-indexer-2; "+
		"create session-cache-01; W1 Get; W2 Get; W3 Get; W3 fail; update checkout-service")
	const projector = 18.0 / 13 // its text is that much larger
	for _, room := range [][2]float64{{760, 400}, {1264 / projector, 560 / projector}, {374, 740}} {
		for _, lang := range []string{"en", "zh"} {
			v := View{Plan: plan, TextSize: 13, Text: text.For(lang).Text, Options: Options{W: room[0], H: room[1]}}
			v.Sizer = &Sizer{Steps: func() []Step { return steps }}
			d := Draw(steps[len(steps)-1], v)
			named := map[string]int{}
			for _, item := range d.Items {
				if item.Rect.W > d.token {
					named[item.Part]++
				}
			}
			hasAll := named[ServerPart] == 5 && named[StorePart] == 5 && named[QueuePart]+named[ProcessingPart]+named[HeapPart] == 5
			if d.W > v.W || d.H > v.H || !hasAll {
				t.Errorf("%.0f×%.0f in %s: it needs %v×%v, and names %v", v.W, v.H, lang, d.W, d.H, named)
			}
		}
	}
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
