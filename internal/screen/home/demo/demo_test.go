package demo

import (
	"errors"
	"math"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/text"
)

func open(t *testing.T, s Settings) *Demo {
	t.Helper()
	d, err := New(nil, s)
	if err != nil {
		t.Fatal(err)
	}
	return d
}

func randomSettings(r *rand.Rand) Settings {
	return Settings{Changes: r.Float64() * 5, Workers: r.IntN(7), Takes: time.Duration(r.IntN(40)) * Steps.Takes, Failing: r.Float64() * .8}
}

// sentences runs for some time and returns the sentences that were displayed.
func sentences(d *Demo, span time.Duration) []Sentence {
	all := []Sentence{d.Sentence()}
	for end := d.Now() + span; d.Now() < end; {
		d.AdvanceTo(d.Now() + 10*tick)
		if !reflect.DeepEqual(d.Sentence(), all[len(all)-1]) {
			all = append(all, d.Sentence())
		}
	}
	return all
}

// openingFault says what a run lacks as a first impression, or returns "".
func openingFault(d *Demo) string {
	first, opening := d.graph.Counts(), d.Sentence()
	switch {
	case first.Queued > 0 || first.Processing > 1 || first.Delayed == 0:
		return "the first frame lacks an idle worker, or a delayed key"
	case opening.ID != changed || opening.At < -time.Second/2 || d.graph.Where(opening.Key) != running.Place{Cached: true}:
		return "the first sentence is not about an idle Pod that has just changed"
	}
	if d.AdvanceTo(2 * time.Second); d.graph.Counts().Changes > first.Changes {
		return "another change follows the first one too soon"
	}
	told := sentences(d, 38*time.Second)
	lacks := func(id string) bool { return !slices.ContainsFunc(told, func(s Sentence) bool { return s.ID == id }) }
	switch {
	case len(told) < 3 || told[1].ID != started || told[2].ID != succeeded || told[1].Key != opening.Key || told[2].Key != opening.Key:
		return "the first sentences do not follow one Pod to the end of its reconcile"
	case slices.ContainsFunc([]string{merged, failed, dirtied}, lacks):
		return "the first 40 seconds do not explain a merge, a failure and an Add during a reconcile"
	}
	return ""
}

func TestOpening(t *testing.T) {
	fault := openingFault(open(t, Defaults))
	if fault == "" {
		return
	}
	t.Error(fault)
	for other := range uint64(10_000) {
		if d, _ := newSeeded(nil, Defaults, other); openingFault(d) == "" {
			t.Fatalf("use seed %d", other)
		}
	}
}

func TestRunDoesNotDependOnHowTimeIsSliced(t *testing.T) {
	view := running.View{W: Wide.W, H: Wide.H, Lang: "en", Text: text.For("en").Text}
	for seed := range uint64(5) {
		r := rand.New(rand.NewPCG(seed, 0))
		coarse, fine := open(t, Defaults), open(t, Defaults)
		for range 20 {
			end := coarse.Now() + time.Duration(r.Int64N(int64(15*time.Second)))
			coarse.AdvanceTo(end)
			for fine.Now() < end {
				fine.AdvanceTo(min(end, fine.Now()+time.Duration(r.Int64N(int64(10*tick)))))
			}
			if !reflect.DeepEqual(coarse.Sentence(), fine.Sentence()) {
				t.Fatalf("seed %d at %v: %v and %v", seed, end, coarse.Sentence(), fine.Sentence())
			}
			if !reflect.DeepEqual(coarse.graph.Frame(view).Shapes, fine.graph.Frame(view).Shapes) {
				t.Fatalf("seed %d at %v: the frames differ", seed, end)
			}
			settings, key := randomSettings(r), fine.Keys()[r.IntN(len(defaultPods))]
			for _, d := range []*Demo{coarse, fine} {
				d.Set(settings)
				d.Change(key)
			}
		}
	}
}

func TestLongRunKeepsItsRateAndForgets(t *testing.T) {
	const span = 20 * time.Minute
	d := open(t, Max)
	changes, last := 0, time.Duration(0)
	d.graph.Notify = func(h running.Happening) {
		if !slices.Contains(d.Keys(), h.Key) {
			t.Fatalf("unknown key in %+v", h)
		}
		if h.Kind != running.Changed {
			return
		}
		if h.At-last < minGap {
			t.Fatalf("changes at %v and %v", last, h.At)
		}
		changes++
		last = h.At
	}
	d.AdvanceTo(span)
	if rate := float64(changes) / span.Seconds(); math.Abs(rate-Max.Changes) > .05 {
		t.Errorf("%.2f changes a second, want %v", rate, Max.Changes)
	}
	if texts, objects, refs := d.world.sim.Recorder().Size(); texts+objects+refs > 1000 {
		t.Errorf("the recorder keeps %d texts, %d objects and %d list entries", texts, objects, refs)
	}
}

func TestQuietRunStops(t *testing.T) {
	d := open(t, Min)
	if d.Moving() || d.Step() != 0 || d.Sentence().ID == "" {
		t.Fatalf("moving: %t, at %v, with %v", d.Moving(), d.Now(), d.Sentence())
	}
	d.Change("db")
	var got []string
	for d.Moving() {
		got = append(got, d.Sentence().ID)
		d.Step()
	}
	if want := []string{clicked, cached, queued, started, succeeded}; !slices.Equal(got, want) {
		t.Errorf("got the steps %v, want %v", got, want)
	}
}

func TestClamp(t *testing.T) {
	got := open(t, Settings{Changes: math.NaN(), Workers: 99, Takes: -1, Failing: math.Inf(1)}).Settings()
	if want := (Settings{Defaults.Changes, Max.Workers, Min.Takes, Max.Failing}); got != want {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestNames(t *testing.T) {
	for names, want := range map[string]string{
		" , ":                            "api cart db shop web",
		"shop/web, shop/web":             "shop/web-1 shop/web-2 shop/web-3",
		"订单,My App":                      "订单-1 订单-2 订单-3 My-App-1 My-App-2 My-App-3",
		"web,web-2":                      "web-1 web-3 web-2",
		"kube-proxy":                     "kube-proxy-1 kube-proxy-2 kube-proxy-3",
		"pod/web-7d4b9c8f6-x2k9p,a/db-0": "web-7d4b9c8f6-x2k9p a/db-0",
		"a,b,c,d,e":                      "a-1 a-2 b-1 b-2 c-1 c-2 d-1 d-2 e-1 e-2",
		"<b>,p@5,x;y,{n},*,-,🙂":          "<b> p@5 x;y {n} * - 🙂",
		"a,b,c,d,e,f,g,h,i,j,k,l,a":      "a b c d e f g h i j k l",
		"a,b,c,d,e,f,g,h,i,j,k,l,m":      "narration.names.many",
		strings.Repeat("长", 128):         "narration.names.long",
		"a/b/c":                          "narration.names.invalid",
		"shop/":                          "narration.names.invalid",
		"a\u202eb":                       "narration.names.invalid",
	} {
		d, err := New(strings.Split(names, ","), Defaults)
		if bad, ok := errors.AsType[*NameError](err); ok {
			if bad.ID != want || bad.Error() == bad.ID {
				t.Errorf("%q: %v, want %s", names, err, want)
			}
			continue
		}
		if got := strings.Join(d.Keys(), " "); got != want || d.graph.Counts().Cached != len(d.Keys()) {
			t.Errorf("%q: got %s with %d cached, want %s", names, got, d.graph.Counts().Cached, want)
		}
	}
}

func TestOwnerOf(t *testing.T) {
	for name, want := range map[string]string{"a/web-7d4b9c8f6-x2k9p": "a/web", "web-5d4f-abcde": "web", "kube-proxy-x2k9p": "kube-proxy", "db-10": "db", "my-redis": ""} {
		if got := ownerOf(name); got != want {
			t.Errorf("ownerOf(%q) = %q, want %q", name, got, want)
		}
	}
}
