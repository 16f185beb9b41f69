package page

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// tickedRows returns the ids of the lessons and the pages whose rows have a tick.
func tickedRows(page *dom.Node) (ticked []string) {
	row := ""
	visit(page, func(tag string, attrs map[string]string, said string) bool {
		if tag == "a" {
			row = strings.TrimPrefix(strings.TrimPrefix(attrs["href"], "#p=lesson&s="), "#p=")
		}
		if said == "✓" {
			ticked = append(ticked, row)
		}
		return true
	})
	slices.Sort(ticked)
	return ticked
}

// The fixture is the progress of a reader who completed the core path of release ba6ce9cb.
func TestAReaderOfAnOlderPathKeepsEveryTick(t *testing.T) {
	file, err := os.ReadFile("testdata/progress-ba6ce9cb.txt")
	if err != nil {
		t.Fatal(err)
	}
	stored := strings.TrimSpace(string(file))
	kept := map[string]string{"informerscope.done": stored}
	p := newPage(Host{}, router.New(screen.Env{Text: words, Kept: func(name string) string { return kept[name] }}))
	for _, m := range []screen.Msg{laptop, screen.Opened{Hash: "#p=course"}, router.Started{}} {
		p.Update(time.Time{}, m)
	}
	want := []string{"conflict", "control-loop", "dirty-and-processing", "duplicate-children", "finalizers", "first-light", "lab", "owns",
		"pipeline-under-load", "recap", "results-and-retries", "start", "status-loop", "three-adds-one-job", "two-indexes", "two-libraries"}
	if got := tickedRows(p.view()); !slices.Equal(got, want) {
		t.Errorf("the course ticks %v, want %v", got, want)
	}
	if got := linkOf(p, "continue"); got != "#p=tour" {
		t.Errorf("the course continues with %q, want the tour", got)
	}

	p.Course.StepTour(1, 1)
	if got := tickedRows(p.view()); len(got) != len(want)+1 || !slices.Contains(got, "tour") {
		t.Errorf("after the tour, the course ticks %v", got)
	}
	if got := p.Course.Progress().String(); strings.Replace(got, " s.tour", "", 1) != stored || got == stored {
		t.Errorf("after the tour, the progress is %q, want the stored words and s.tour", got)
	}
}
