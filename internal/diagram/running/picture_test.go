package running

import (
	"cmp"
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// inked returns the area that words cover in our own font.
func inked(s draw.Shape) rect {
	w := textWidth(s.Size, s.Runs...)
	return rect{X: s.X - w*float64(s.Anchor)/2, Y: s.Y - 0.7*s.Size, W: w, H: 0.7 * s.Size}.Inset(layout.Even(1, 0))
}

func TestLabelsAreLegibleAtEverySize(t *testing.T) {
	sizes := [][2]float64{{1872, 800}, {1318, 436}, {940, 380}, {939, 600}, {1318, 300}, {600, 230}, {599, 540}, {358, 560}, {304, 540}}
	for _, pods := range []int{12, 60, 2400} {
		r := newRun(t, 1)
		if pods > 12 {
			r = newRun(t, 1, "byNamespace=.metadata.namespace", "aVeryLongNameOfAnIndexByName=.metadata.name")
		}
		for _, owner := range []string{"kube-prometheus-stack-operator-7d4b9c6f5", "kube-prometheus-stack-operator-5f7c9d8b6", "x", "db"} {
			r.create(owner, pods/4)
		}
		r.set(min(10, pods/6), 100*ms, 1)
		r.do("start")
		r.wait(6 * time.Second)
		for _, size := range sizes {
			for _, lang := range []string{"en", "zh"} {
				v := view(size[0], size[1], lang, pods > 12)
				v.Cut = v.Live
				checkLabels(t, fmt.Sprint(pods, " Pods ", size, lang), r.Frame(v), v)
			}
		}
	}
}

func checkLabels(t *testing.T, name string, f diagram.Frame, v View) {
	whole := rect{W: v.W, H: v.H}
	var labels []draw.Shape
	for _, s := range f.Shapes {
		if s.Kind != draw.Words || s.Key != "" {
			continue
		}
		if s.Size < 13 || whole.Union(inked(s)) != whole {
			t.Errorf("%s: %v is too small, or outside", name, s)
		}
		for _, other := range labels {
			if inked(s).Overlaps(inked(other)) {
				t.Errorf("%s: labels overlap: %s", name, wordsOf(s, other))
			}
		}
		for _, body := range bodies(f.Resting(), whole) {
			if inked(s).Overlaps(diagram.Bounds(&body)) {
				t.Errorf("%s: a token covers %s", name, wordsOf(s))
				break
			}
		}
		labels = append(labels, s)
	}
}

func TestAnySizeIsDrawn(t *testing.T) {
	r := newRun(t, 1, "byName=.metadata.name")
	r.create("web", 80)
	r.set(10, 100*ms, 1)
	r.do("start")
	for w := 0.0; w < 1100; w += 75 {
		for h := 0.0; h < 600; h += 60 {
			r.wait(50 * ms)
			if shapes := draw.Lines(r.Frame(view(w, h, "en", true)).Shapes); strings.Contains(shapes, "NaN") {
				t.Errorf("%v×%v has a shape without a place", w, h)
			}
		}
	}
}

func TestEventsMoveNoBox(t *testing.T) {
	r := newRun(t, 1)
	r.create("web-0", 1) // an index gets its room with its first value
	r.start()
	r.set(2, 100*ms, 0.5)
	r.Frame(laptop)
	want := draw.Lines(r.painter.scenery.shapes)
	for n := 1; n < 3000; n *= 3 {
		r.create(fmt.Sprint("web-", n), n)
		r.wait(3 * time.Second)
		r.painter = nil
		if got := draw.Lines(r.Frame(laptop).Shapes); !strings.HasPrefix(got, want) {
			t.Fatalf("the boxes changed with %d Pods", len(r.pods))
		}
	}
}

func TestTheCacheStatesItsScale(t *testing.T) {
	for _, pods := range []int{10, 500, 5000} {
		r := newRun(t, 1)
		r.create("web", pods)
		r.start()
		f := r.Frame(laptop)
		scale := 1
		if _, stated, found := strings.Cut(wordsOf(f.Shapes...), "1 dot = "); found {
			fmt.Sscanf(stated, "%d|", &scale)
		}
		places := map[point]bool{}
		for _, dot := range bodies(f.Shapes, r.painter.cacheArea) {
			places[pt(dot.X, dot.Y)] = true
		}
		if len(places) != (pods+scale-1)/scale || pods <= 500 && scale > 1 {
			t.Errorf("%d Pods are %d dots of %d", pods, len(places), scale)
		}
	}
}

func TestEachRolloutGetsAnotherColourAndIsForgotten(t *testing.T) {
	r := newRun(t, 1)
	for i := range 20 {
		r.create(fmt.Sprintf("app%d-7d4b9c6f5", i), 1)
	}
	r.start()
	for i := range 200 {
		old, owner := r.pods[0], fmt.Sprintf("app%d-%x", i%20, i*7919)
		was := r.Legend().Ink(old)
		r.create(owner, 1)
		r.delete(0)
		r.wait(Lag)
		next := r.Legend().Ink(r.pods[len(r.pods)-1])
		if resembles(int(was-draw.TokenInk(0)), int(next-draw.TokenInk(0))) || r.Legend().Ink(old) != was {
			t.Fatalf("rollout %d replaces %v with %v", i, was, next)
		}
		if words := wordsOf(r.Frame(laptop).Shapes...); !strings.Contains(words, "|"+owner) {
			t.Fatalf("the cache does not name %s: %s", owner, words)
		}
		r.wait(10 * time.Second)
	}
	r.wait(2 * keepDeleted)
	kept := [...]int{len(r.objects.byKey), len(r.objects.owners.sorted), len(r.cache.owners), len(r.cache.objects.sorted())}
	if kept != [...]int{20, 20, 20, 20} {
		t.Errorf("kept %v objects, owners, legend entries and cells, want 20 of each", kept)
	}
}

func TestAnUpdateKeepsTheRestingLayer(t *testing.T) {
	r := newRun(t, 1)
	r.create("web", 500)
	r.start()
	first := r.Frame(laptop)
	for i := range 100 {
		r.do("update %s", r.pods[i%5])
		if r.wait(100 * ms); !first.RestsLike(r.Frame(laptop)) {
			t.Fatalf("frame %d has a new resting layer", i)
		}
	}
	r.delete(0)
	if r.wait(Lag); first.RestsLike(r.Frame(laptop)) {
		t.Error("a deletion kept the resting layer")
	}
}

func TestPodsKeepTheirCellsDuringARollout(t *testing.T) {
	r := newRun(t, 1)
	r.create("web-7d4b9c6f5", 30)
	r.start()
	cells := map[string]point{}
	for range 30 {
		taken := map[point]bool{}
		for _, body := range bodies(r.resting(), r.painter.cacheArea) {
			centre := diagram.Bounds(&body).Centre()
			at := pt(math.Round(2*centre.X), math.Round(2*centre.Y))
			if taken[at] || at != cmp.Or(cells[body.Key], at) {
				t.Fatalf("at %v, %s has moved, or shares its cell", r.now, body.Key)
			}
			cells[body.Key] = at
			taken[at] = true
		}
		r.create("web-5f7c9d8b6", 1)
		r.delete(0)
		r.wait(300 * ms)
	}
	head := fold{state.New(r.world.Recorder())}
	head.upTo(&beats{})
	paused := r.Paused(head.State, r.now)
	paused.Frame(laptop)
	for o, seat := range r.painter.seats.of {
		if same := paused.objects.byKey[o.key]; same != nil && same.cached && paused.painter.seats.of[same] != seat {
			t.Fatalf("a pause moves %s", o.key)
		}
	}
	r.wait(time.Minute)
	for i, body := range bodies(r.resting(), r.painter.cacheArea) {
		if diagram.Bounds(&body).Centre() != r.painter.cacheGrid.At(i) {
			t.Fatalf("afterwards, %s is not in cell %d", body.Key, i)
		}
	}
}

func TestASmallRolloutStandsOutInALargeCluster(t *testing.T) {
	r := newRun(t, 1)
	for i := range 100 {
		r.create(fmt.Sprintf("app%d-7d4b9c6f5", i), 50)
	}
	r.start()
	r.create("app42-5f7c9d8b6", 1)
	r.wait(Lag)
	legend, hasNewPod := wordsOf(r.resting()...), false
	for _, dot := range bodies(r.resting(), r.painter.cacheArea) {
		if isNamed := strings.Contains(legend, r.Legend().Group(dot.Key)); isNamed != (dot.Alpha == 0) {
			t.Fatalf("%s has the opacity %v, and the legend is %s", dot.Key, dot.Alpha, legend)
		}
		hasNewPod = hasNewPod || dot.Key == r.pods[5000] && dot.Alpha == 0
	}
	if !hasNewPod {
		t.Error("the new ReplicaSet has no strong dot")
	}
}

func TestADozenPodsAndFourOwnersHaveNames(t *testing.T) {
	r := newRun(t, 1)
	for i := range 12 {
		owner := []string{"cert-manager", "ingress-nginx", "prometheus", "coredns"}[i/3]
		r.Own(fmt.Sprint(owner, "-", i), owner)
		r.do("create %s-%d node-%d", owner, i, i%3)
	}
	r.start()
	for _, size := range [][2]float64{{1318, 436}, {960, 420}, {624, 250}, {358, 560}} {
		f := r.Frame(view(size[0], size[1], "en", false))
		isComplete := len(bodies(f.Shapes, r.painter.server)) == 12 && len(bodies(f.Shapes, r.painter.indexer)) == 2*12
		words := wordsOf(f.Shapes...)
		namesPods := strings.Contains(words, "|ingress-nginx-4|")
		if !isComplete || !namesPods && !strings.Contains(words, "cert-manager|coredns|ingress-nginx|prometheus|") {
			t.Errorf("%v: a Pod or a name is missing: %s", size, words)
		}
	}
}

func TestAReloadKeepsAColourAlthoughOtherOwnersHaveGone(t *testing.T) {
	inkAfter := func(owners ...string) draw.Ink {
		r := newRun(t, 1)
		for _, owner := range owners {
			r.create(owner, 1)
		}
		return r.Legend().Ink(r.pods[len(r.pods)-1])
	}
	if before, after := inkAfter("db", "cart", "web"), inkAfter("web"); before != after {
		t.Errorf("web had the colour %v, and then %v", before, after)
	}
}

func TestAShortenedNameKeepsWhatDiffers(t *testing.T) {
	r := newRun(t, 1)
	names := []string{"customer-portal-of-the-region-eu-gateway-for-mobile-clients", "customer-portal-of-the-region-us-gateway-for-mobile-clients"}
	r.SetKeys([]string{"shop/" + names[0], "shop/" + names[1]})
	r.createNamed(names)
	r.start()
	for i, want := range []string{"eu-", "us-"} {
		if got := r.Token(r.pods[i]).Label; !strings.Contains(got, want) {
			t.Errorf("%s is shortened to %s", r.pods[i], got)
		}
	}
}

func TestNoWorkerIsBelowTheSettings(t *testing.T) {
	for _, v := range []View{laptop, view(940, 400, "en", true), view(1318, 436, "en", false), view(960, 420, "en", false)} {
		r := newRun(t, 1)
		r.create("web-7d4b9c6f5", 3)
		for workers := 2; workers <= 10; workers++ {
			r.set(workers, time.Second, 0)
			r.wait(2 * Lag)
			_, settings := r.Slots(v)
			if card := r.painter.workerCard(workers - 1); card.Overlaps(settings) {
				t.Errorf("width %v, %d workers: the card %v is below %v", v.W, workers, card, settings)
			}
		}
	}
}

func TestTheLegendExplainsEveryMarkOfAKey(t *testing.T) {
	r := newRun(t, 1)
	r.start()
	got := wordsOf(r.Frame(view(1318, 440, "en", false)).Shapes...)
	for _, mark := range []string{"updated", "done", "Adds merged", "failed"} {
		if !strings.Contains(got, mark) {
			t.Errorf("no %q in %s", mark, got)
		}
	}
}
