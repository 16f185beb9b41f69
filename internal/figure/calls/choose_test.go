package calls

import (
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// figureAfter returns a scenario at its end, after some buttons. A label that starts with = is a key that the reader types.
func figureAfter(t *testing.T, source string, labels ...string) Figure {
	t.Helper()
	lesson, err := scenarios.Parse("calls.iq", source+"\n")
	if err != nil {
		t.Fatal(err)
	}
	run, err := lesson.Play(lesson.Engines[0], nil)
	if err != nil {
		t.Fatal(err)
	}
	f := Figure{Lesson: run, Run: run, Step: len(run.Steps) - 1, View: lesson.View, Say: text.For("en").Text}
	f.State = timeline.Played(run).At(f.Step)
	for _, label := range labels {
		var call Call
		if key, isTyped := strings.CutPrefix(label, "="); isTyped {
			call, err = f.Own(key)
		} else if i := slices.IndexFunc(f.Offer(), func(c Call) bool { return c.Label == label }); i >= 0 {
			call = f.Offer()[i]
		}
		if err == nil {
			f.Run, err = Press(f.Run, f.Step, call.Commands)
		}
		if err != nil || call.Commands == "" {
			t.Fatalf("%q: cannot press %s: %v", source, label, err)
		}
		f.Step++
		f.State = timeline.Played(f.Run).At(f.Step)
	}
	return f
}

func TestAFigureOffersTheCallsThatItIsAbout(t *testing.T) {
	const threeBusy = "Add a\nAdd b\nAdd c\nW1 Get\nW2 Get\nW3 Get"
	for _, c := range []struct{ source, pressed, want string }{
		{"AddRateLimited a x20", "", "AddRateLimited a, Forget a"},
		{"AddRateLimited a", "=mine", "AddRateLimited mine, Forget mine, AddRateLimited a"},
		{"Add a\nW1 Get\nW1 fail", "W1: Get → Fail, +10ms, W1: Get", "W1: Fail, W1: Succeed"},
		{"Add a\nW1 Get\nAddRateLimited a\nW1 Done", "=mine", "AddRateLimited mine, AddRateLimited a"},
		{"AddAfter a 4s", "=mine", "AddAfter mine 1s, +2s"},
		{"AddAfter a 4s", "+4s, W1: Get", "W1: Done"},
		{"Add a\nAddAfter b 4s\nW1 Get", "", "AddAfter b 4s, W1: Done"},
		{"Add a\nAdd b", "W1: Get, Add a, W1: Done", "W1: Get"},
		{threeBusy, "", "Add a, W1: Done, W2: Done, W3: Done"},
		{threeBusy + "\nW1 fail\nAdd d\nW1 Get", "", "W1: Fail, W2: Fail, W3: Fail, W3: Succeed"},
		{"queue: priority\n\nAdd a\nAdd b prio=10", "=mine", "Add mine prio=10, Add b prio=10"},
		{"Add a\nW1 Get\nShutDown", "", "W1: Done"},
		{"create web\nupdate web\ndelete web", "=mine", "Update mine, Delete mine"},
		{"create web\npartition\nheal\n+5s", "", "Cut the connection"},
		{"structure: DeltaFIFO\n\nAdd web\nHasSynced", "=mine", "Pop, HasSynced, Update mine"},
		{"structure: Indexer\n\nAdd web\nGetByKey web", "", "GetByKey web"},
	} {
		var pressed, labels []string
		if c.pressed != "" {
			pressed = strings.Split(c.pressed, ", ")
		}
		stored := 0
		for _, call := range figureAfter(t, c.source, pressed...).Offer() {
			labels = append(labels, call.Label)
			if !call.IsExtra {
				stored++
			}
		}
		for want := range strings.SplitSeq(c.want, ", ") {
			if !slices.Contains(labels, want) || stored > maxOffered {
				t.Errorf("%q after %q: want %q among %q, of which %d are stored", c.source, c.pressed, want, labels, stored)
			}
		}
	}
}
