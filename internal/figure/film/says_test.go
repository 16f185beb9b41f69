package film_test

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/scenarios"
)

// What happened in a step is read from its picture alone, also where it happened outside of what is shown.
func TestThePictureAloneSaysWhatHappened(t *testing.T) {
	for _, c := range []struct {
		lesson       string
		step         int
		layout       string
		says, denies string
	}{
		{"first-light", 1, "wide", "Reflector p1 @5 p2 @7 listing received: 2", ""},
		{"first-light", 2, "wide", "p1 @5 p2 @7 ReplacedAll rv 10", ""},
		{"first-light", 3, "wide", "cache p1 @5 p2 @7", ""},
		{"transform-drops", 4, "wide", "p2 OnDelete @7 ✓ tombstone p1 OnUpdate 11→11 ✓", "is no longer in the store"},
		{"transform-drops", 3, "wide", "ERROR", "rv 0"},
		{"bookmark", 2, "wide", "API server: rv 40", ""},
		{"bookmark", 4, "wide", "compacted up to rv 30", ""},
		{"lost-lease", 2, "wide", "connection lost", ""},
		{"lost-lease", 3, "wide", "the informer stops", "✕ stop"},
		{"lost-lease", 5, "embed", "connection restored", ""},
		{"own-write", 11, "wide", "c1 not found", " s not found"},
		{"done-without-get", 2, "wide", "Done(a)", ""},
		{"done-without-get", 2, "embed", "Done(a)", ""},
		{"done-without-get", 5, "phone", "W1 Done(a)", ""},
		{"touching-the-cache", 4, "wide", "W2 Get(p1)", ""},
		{"dirty-and-processing", 1, "wide", "dirty needs a reconcile a processing", "idle"},
		{"dirty-and-processing", 1, "embed", "dirty needs a reconcile a processing", "idle"},
		{"gone-relist", 4, "embed", "connection restored compacted up to rv 60 ERROR the watch ends", "more"},
		{"slow-handler", 3, "embed", "Indexer has p1 @15", ""},
		{"drain-leaves-work", 2, "wide", "ShutDownWithDrain", "returns at once"},
		{"drain-leaves-work", 9, "wide", "ShutDownWithDrain returns at once", ""},
		{"backoff-ladder", 7, "embed", "AddRateLimited(a): 160 ms Done(a)", ""},
		{"gone-relist", 1, "phone", "OnAdd p1@5 ✓ OnAdd p2@7 ✓ OnAdd p4@8 ✓", ""},
		{"list-or-stream", 2, "wide", "p6 @16", "+3"},
		{"too-early", 1, "embed", "listing", "last rv"},
		{"inside-the-heap", 12, "wide", "No timer is set", "due: Add("},
	} {
		l := scenarios.Find(c.lesson)
		f, err := film.Record(l, l.Engines[len(l.Engines)-1])
		if err != nil {
			t.Fatal(err)
		}
		var words []string
		for _, s := range f.Panel(c.step, film.Look{Layout: c.layout}).Shapes {
			if s.Kind == draw.Words {
				line := ""
				for _, r := range s.Runs {
					line += r.Text
				}
				words = append(words, strings.Fields(strings.ReplaceAll(line, " · ", " "))...)
			}
		}
		got := strings.Join(words, " ")
		if !strings.Contains(got, c.says) || c.denies != "" && strings.Contains(got, c.denies) {
			t.Errorf("%s, step %d, %s: the picture says %q, want %q, and not %q", c.lesson, c.step, c.layout, got, c.says, c.denies)
		}
	}
}

// The store's own picture says where the objects are that have not reached it.
func TestTheStoreSaysWhatIsOnItsWay(t *testing.T) {
	f, err := film.Record(scenarios.Find("first-light"), "atomic")
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range []string{"Objects received, not stored yet: 2", "In the FIFO, not stored yet: p1@5, p2@7", "p1@5  nodeName: n1p2@7  nodeName: n2"} {
		got := ""
		for _, s := range f.Panel(i+1, film.Look{View: "store"}).Shapes {
			for _, r := range s.Runs {
				got += r.Text
			}
		}
		if !strings.Contains(got, want) {
			t.Errorf("step %d: the picture says %q, want %q", i+1, got, want)
		}
	}
}
