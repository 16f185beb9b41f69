package corepath

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

func TestThePathGoesFromTheTourThroughTheQueueToTheInformer(t *testing.T) {
	stops := Stops()
	if len(stops) != Length() || stops[0] != Start || stops[1] != Tour {
		t.Fatalf("the path has %d of %d stops, and begins with %v", len(stops), Length(), stops[:2])
	}
	for i, s := range stops {
		if s.Position() != i+1 || StopAt(i+1) != s {
			t.Errorf("stop %d has the position %d, or is not the result of StopAt", i+1, s.Position())
		}
	}
	position := func(id string) int { return Position(scenarios.Find(id)) }
	if got := position("three-adds-one-job"); got == 0 || got > 4 {
		t.Errorf("the first lesson inside the queue is stop %d, want at most 4", got)
	}
	previous := 0
	for _, id := range []string{"dirty-and-processing", "forget-and-done", "first-light", "two-indexes", "resync-is-not-relist"} {
		if position(id) <= previous {
			t.Errorf("%s is stop %d, want a stop after %d", id, position(id), previous)
		}
		previous = position(id)
	}
}

func TestTheCaptionsNameTheHeapBackoffARelistAResyncAndHasSynced(t *testing.T) {
	names := map[string][]string{
		"en": {"delay heap", "backoff", "relist", "resync", "HasSynced"},
		"zh": {"延迟堆", "退避", "relist", "resync", "HasSynced"},
	}
	for _, lang := range scenarios.Languages {
		for _, engine := range scenarios.Find("first-light").Engines {
			var captions strings.Builder
			for _, l := range Lessons() {
				for _, it := range l.Items {
					captions.WriteString(l.Said(lang, it.Beat, engine) + "\n")
				}
			}
			for _, name := range names[lang] {
				if !strings.Contains(captions.String(), name) {
					t.Errorf("no caption (%s, %s) mentions %q", lang, engine, name)
				}
			}
		}
	}
}

func TestTheInformerHasSyncedWhereACaptionSaysSo(t *testing.T) {
	claim, claims := regexp.MustCompile(`HasSynced (is now|stays) true`), 0
	for _, l := range Lessons() {
		for n, it := range l.Items {
			if !claim.MatchString(l.Text("en", it.Beat)) {
				continue
			}
			claims++
			source, err := scenarios.Files(l.ID + ".iq")
			if err != nil {
				t.Fatal(err)
			}
			lines := strings.Split(source, "\n")
			end := it.Line + slices.Index(lines[it.Line:], "") // a blank line ends the step's assertions
			asserted, err := scenarios.Parse(l.File, strings.Join(append(lines[:end], "synced"), "\n"))
			if err != nil {
				t.Fatal(err)
			}
			for _, failure := range asserted.Check() {
				t.Errorf("%s@%d: %v", l.ID, n, failure)
			}
		}
	}
	if claims == 0 {
		t.Error("no caption says when HasSynced is true")
	}
}

func TestNoLessonOpensByRepeatingItsQuestion(t *testing.T) {
	mainPoint := regexp.MustCompile(`^\*\*(.+?)\*\*`)
	for _, l := range Lessons() {
		for _, lang := range scenarios.Languages {
			caption := l.Text(lang, l.Items[0].Beat)
			point := mainPoint.FindStringSubmatch(caption)
			isStatement := point != nil && !strings.ContainsAny(point[1], "?？")
			repeats := slices.ContainsFunc([]string{"title", "question"}, func(id string) bool {
				return strings.Contains(text.Plain(caption), text.Plain(l.Text(lang, id)))
			})
			if !isStatement || repeats {
				t.Errorf("%s (%s) opens with %q, want a statement about the picture", l.ID, lang, caption)
			}
		}
	}
}
