package stage_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/sourcepanel"
	"github.com/informerscope/informerscope/scenarios"
)

// atCaption returns the link to the step whose caption has an id.
func atCaption(t *testing.T, lesson, id string) string {
	step := slices.IndexFunc(scenarios.Find(lesson).Items, func(it scenarios.Item) bool { return it.Beat == id })
	if step < 0 {
		t.Fatalf("%s has no caption %q", lesson, id)
	}
	return fmt.Sprintf("#s=%s&step=%d", lesson, step)
}

// openListing returns the library's function that the page shows. It is empty if the page shows other code.
func openListing(p *router.Router) listing.Listing {
	source := p.Source
	if !source.ShowsSource() {
		return listing.Listing{}
	}
	return source.SourceStep().At(0, listing.Options{Lang: "en"})
}

func TestAStepOpensOnTheLineThatItsCaptionIsAbout(t *testing.T) {
	for _, c := range []struct{ lesson, caption, function, line string }{
		{"forget-and-done", "limited", "rateLimitingType.AddRateLimited", "AddAfter"},
		{"forget-and-done", "due", "Typed.Add", "processing.Has"},
		{"forget-and-done", "counted", "TypedItemExponentialFailureRateLimiter.When", "+ 1"},
		{"first-light", "listed", "Reflector.ListAndWatchWithContext", "r.list("},
		{"first-light", "watch", "Reflector.ListAndWatchWithContext", "r.watch"},
		{"first-light", "synced", "processorListener.run", "OnAdd"},
		{"first-light", "end", "cache.Add", "keyFunc"},
		{"pipeline-under-load", "arrived", "RealFIFO.addReplaceToItemsLocked", "ReplacedAll"},
		{"two-indexes", "intro", "storeIndex.updateIndices", "updateSingleIndex"},
		{"two-indexes", "end", "threadSafeMap.DeleteWithObject", "deleteLocked"},
		{"two-libraries", "get", "Controller.processNextWorkItem", "Get"},
		{"two-libraries", "done", "Controller.reconcileHandler", "Forget"},
		{"resync-is-not-relist", "resync", "processorListener.run", "OnUpdate"},
		{"resync-is-not-relist", "relist", "Reflector.ListAndWatchWithContext", "r.list("},
		{"resync-is-not-relist", "held", "RealFIFO.Update", "Updated"},
		{"resync-is-not-relist", "skip", "Reflector.startResync", "Resync()"},
	} {
		shown := openListing(opened(atCaption(t, c.lesson, c.caption), laptop, listingsResponse(t)))
		if shown.Func == nil {
			t.Errorf("%s, @%s: no listing is open, want %s", c.lesson, c.caption, c.function)
			continue
		}
		highlighted := ""
		for _, row := range shown.Rows {
			if row.State == listing.Current {
				highlighted += row.Text
			}
		}
		if shown.Func.Name != c.function || !strings.Contains(highlighted, c.line) {
			t.Errorf("%s, @%s: shows %q in %s, want %s in %s", c.lesson, c.caption, highlighted, shown.Func.Name, c.line, c.function)
		}
	}
}

func TestNoIntroductoryLessonOpensOnAFeatureFlag(t *testing.T) {
	for _, id := range []string{"first-light", "two-indexes", "pipeline-under-load", "gone-relist", "resync-is-not-relist"} {
		p := opened("#s="+id, laptop, listingsResponse(t))
		rows := 0
		for step := range scenarios.Find(id).Items {
			p.Update(noon, stage.Seek{N: step})
			for _, row := range openListing(p).Rows {
				rows++
				if strings.Contains(row.Text, "emitAtomicEvents") {
					t.Errorf("%s, step %d shows %q", id, step, row.Text)
				}
			}
		}
		if rows == 0 {
			t.Errorf("%s shows no listing", id)
		}
	}
}

func TestAnActionHighlightsItsWrite(t *testing.T) {
	for link, want := range map[string]string{"#s=owns&turn=more": "r.Create(", "#s=status-loop&turn=spec": "Status().Update("} {
		code := opened(link, laptop).Loop.Panel().Code
		if got := code.Lines[code.Line].Text; !strings.Contains(got, want) {
			t.Errorf("%s highlights %q, want %s", link, got, want)
		}
	}
}

func TestTheWorkerTabOpensForOneStepUnlessTheReaderWalksItsLines(t *testing.T) {
	link := atCaption(t, "two-libraries", "get")
	if p := opened(link, laptop, listingsResponse(t), stage.Proceed{}); p.Source.ShowsSource() {
		t.Error("the next step does not return to the controller's code")
	}
	p := opened(link, laptop, listingsResponse(t))
	start := p.Head().Step
	for range p.Source.SourceStep().Len() + 1 {
		p.Update(noon, sourcepanel.Move{By: 1})
	}
	if p.Head().Step != start+1 || !p.Source.ShowsSource() {
		t.Errorf("Next line leads from step %d to %s, want the next step's listing", start, p.CurrentLink())
	}
}
