package zonelist

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

func TestThePagesHoldEveryKeyOnceAndWhole(t *testing.T) {
	const n = 2*PageSize + 7
	rec := trace.New(0)
	s := state.New(rec)
	var want []string
	for i := range n {
		name := fmt.Sprintf("%s/%03d", strings.Repeat("长", 249), i)
		want = append(want, name)
		key := rec.Intern(name)
		s.Apply(trace.Event{Op: trace.StorePut, Key: key, Val: rec.AddObject(trace.Object{Key: name, RV: "1"})})
		s.Apply(trace.Event{Op: trace.IndexAdd, Key: key, Val: rec.Intern(fmt.Sprintf("byNode=node-%d", i/70))})
		s.Apply(trace.Event{Op: trace.QueueAdd, Key: key, After: trace.Dirty | trace.Queued})
	}
	for _, name := range []string{"store", "index", "queue", "dirty"} {
		zone := Zone{Name: name, State: s, Say: text.For("en").Text}
		var got []string
		for first := 0; first < n; first += PageSize {
			page := List(zone, first)
			if page.Total != n || page.First != first {
				t.Errorf("%s: a page starts at %d of %d, want %d of %d", name, page.First, page.Total, first, n)
			}
			for _, row := range page.Rows {
				got = append(got, row.Name)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: the pages have %d names, which are not the %d keys in order", name, len(got), n)
		}
		if page := List(zone, 10*PageSize); page.First != 2*PageSize || len(page.Rows) != 7 {
			t.Errorf("%s: past the end, the page has %d rows from %d", name, len(page.Rows), page.First)
		}
	}
}

func TestRowsSayWhatTheItemIs(t *testing.T) {
	for _, c := range []struct {
		lesson, engine string
		step           int
		zone           string
		total          int
		want           Row
	}{
		{"two-fifos", "classic", 5, "fifo", 4, Row{"queue", "p1", "Updated @14"}},
		{"slow-handler", "atomic", 3, "handlers", 7, Row{"slow", "p1", "OnAdd @5 running"}},
		{"everyone-waits", "workqueue", 4, "heap", 150, Row{"", "k1", "in 5 ms"}},
		{"late-index", "atomic", 1, "store", 2, Row{"", "p2", "@7 nodeName: n2"}},
		{"dirty-and-processing", "workqueue", 4, "processing", 3, Row{"processing", "a", "W1 dirty"}},
	} {
		run, err := scenarios.Find(c.lesson).Run(c.engine)
		if err != nil {
			t.Fatal(err)
		}
		page := List(Zone{Name: c.zone, State: timeline.Played(run).At(c.step), Say: text.For("en").Text}, 0)
		if page.Total != c.total || !slices.Contains(page.Rows, c.want) {
			t.Errorf("%s@%d: %d rows %q, want %d with %q", c.lesson, c.step, page.Total, page.Rows, c.total, c.want)
		}
	}
}
