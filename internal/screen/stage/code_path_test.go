package stage_test

import (
	"fmt"
	"go/token"
	"slices"
	"testing"

	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/scenarios"
)

// central are the unexported functions that a step of the core path may open, if a note explains them. Each is
// the whole of a job that a caption names, and no exported function shows that job.
var central = []string{"processDeltas", "processorListener.run", "Reflector.startResync", "storeIndex.updateIndices"}

// pathLinks returns a link to every step and action of a lesson, on every engine.
func pathLinks(l *scenarios.Lesson) (links []string) {
	for _, engine := range l.Engines {
		lesson := "#s=" + l.ID
		if len(l.Engines) > 1 {
			lesson += "&engine=" + engine
		}
		for step := range l.Items {
			links = append(links, fmt.Sprint(lesson, "&step=", step))
		}
		for _, action := range corepath.Actions(l) {
			links = append(links, lesson+"&turn="+action.ID)
		}
	}
	return links
}

func TestNoStepOfTheCorePathOpensOnAPrivateHelper(t *testing.T) {
	listings, response := 0, listingsResponse(t)
	for _, l := range corepath.Lessons() {
		for _, link := range pathLinks(l) {
			shown := openListing(opened(link, laptop, response))
			if shown.Func == nil {
				continue
			}
			listings++
			name := shown.Func.Name
			isExplained := slices.ContainsFunc(shown.Rows, func(row listing.Row) bool { return row.Author != "" })
			switch {
			case token.IsExported(upstream.Short(name)):
			case !slices.Contains(central, name):
				t.Errorf("%s opens on the helper %s: choose another function with @@func", link, name)
			case !isExplained:
				t.Errorf("%s opens on %s: explain it with @@note", link, name)
			}
		}
	}
	if listings == 0 {
		t.Error("no step shows a listing")
	}
}

// The lane has its front on the right or at the bottom, so a list of its keys would read backwards.
func TestANoteGivesAKeysPlaceInTheQueueInWords(t *testing.T) {
	for _, c := range []struct{ lesson, caption, note string }{
		{"three-adds-one-job", "first", "a is first in the queue"},
		{"three-adds-one-job", "second", "b is queued behind a"},
		{"dirty-and-processing", "done", "a is queued behind b"},
		{"forget-and-done", "done", "a is first in the queue"},
	} {
		rows := openListing(opened(atCaption(t, c.lesson, c.caption), laptop, listingsResponse(t))).Rows
		if !slices.ContainsFunc(rows, func(row listing.Row) bool { return row.State == listing.Current && row.Note == c.note }) {
			t.Errorf("%s, @%s: the highlighted line lacks the note %q", c.lesson, c.caption, c.note)
		}
	}
}

func TestTheCodePaneSaysWhyItIsEmptyBeforeTheFirstStep(t *testing.T) {
	const want = "No code has run yet. From the next step on, this pane shows the lines that client-go runs."
	if got := openListing(opened("#s=three-adds-one-job", laptop, listingsResponse(t))).Remark; got != want {
		t.Errorf("the pane says %q, want %q", got, want)
	}
}
