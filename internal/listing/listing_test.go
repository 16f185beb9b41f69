package listing_test

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/extract"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/scenarios"
)

var file = sync.OnceValue(func() string { return extract.File(context.Background(), nil, io.Discard) })

func steps(t *testing.T, packed string, l *scenarios.Lesson, engine string, author upstream.Author) (all []*listing.Step) {
	lib, err := listing.Parse(packed)
	if err != nil {
		t.Fatal(err)
	}
	run, err := l.Run(engine)
	if err != nil {
		t.Fatal(err)
	}
	line := timeline.Played(run)
	for n := 0; n <= line.Last(); n++ {
		all = append(all, listing.NewStep(lib, stepview.Walk(line, n), l.View, author))
	}
	return all
}

// addWhileProcessing returns a step that adds a key that a worker holds.
func addWhileProcessing(t *testing.T, packed string, author upstream.Author) *listing.Step {
	return steps(t, packed, scenarios.Find("dirty-and-processing"), "workqueue", author)[3]
}

func outline(l listing.Listing) string {
	marks := map[listing.State]string{listing.Ran: "+", listing.Current: "*", listing.Ahead: ">", listing.Skipped: "-", listing.Fold: "…"}
	var words []string
	for _, row := range l.Rows {
		words = append(words, fmt.Sprint(row.Number, marks[row.State]))
	}
	return strings.Join(words, " ")
}

func TestRowsOfAdd(t *testing.T) {
	s := addWhileProcessing(t, file(), upstream.Author{})
	noted := addWhileProcessing(t, file(), upstream.Author{Notes: []upstream.Note{{Func: s.Func(0), Line: 256, Text: "mine"}}})
	for want, got := range map[string]listing.Listing{
		"246 247+ 248+ 249+ 250- 251 252+ 255… 259 263+ 264* 265+ 266 268- 269- 270": s.At(0, listing.Options{}),
		"246 247+ 248+ 249* 250- 251 252> 255… 259 263> 264> 265> 266 268- 269- 270": s.At(3, listing.Options{}),
		"246 247… 256- 257… 264* 265+ 266…":                                          noted.At(0, listing.Options{MaxRows: 7}),
	} {
		if outline(got) != want {
			t.Errorf("got  %s\nwant %s", outline(got), want)
		}
	}
	if rows := s.At(0, listing.Options{Lang: "en", Unfolded: true}).Rows; len(rows) != 25 || rows[264-246].Note != "true: W1 holds a" {
		t.Errorf("%d rows, and the note %q", len(rows), rows[264-246].Note)
	}
}

func TestOnlyLinesThatRanAreMarked(t *testing.T) {
	for _, id := range []string{"gone-relist", "two-indexes", "inside-the-heap", "reconcile-result"} {
		l := scenarios.Find(id)
		lib, _ := listing.Parse(file())
		for n, s := range steps(t, file(), l, l.Engines[0], upstream.Author{}) {
			ran := map[[2]int]bool{} // by call and line
			for position := 1; position <= s.Len(); position++ {
				stop, f := s.Stop(position), s.Func(position)
				ran[[2]int{stop.Call, stop.Line}] = true
				rows := s.At(position, listing.Options{}).Rows
				for _, row := range rows {
					hasRun := ran[[2]int{stop.Call, row.Number}]
					isMarked := row.State == listing.Ran || row.State == listing.Current
					isWronglyDimmed := hasRun && row.State == listing.Skipped
					isWrong := isWronglyDimmed || isMarked && !hasRun
					if lib.Lines(f)[row.Number-f.First].Kind == listing.Statement && isWrong {
						t.Fatalf("%s, step %d at %s: line %d is marked: %v", id, n, s.Link(position), row.Number, isMarked)
					}
				}
				current := slices.IndexFunc(rows, func(r listing.Row) bool { return r.State == listing.Current })
				if rows[current].Position != position || s.Find(s.Link(position)) != position {
					t.Fatalf("%s, step %d: %s does not lead to position %d", id, n, s.Link(position), position)
				}
			}
		}
	}
}

func TestAnotherVersionsTextIsNotShown(t *testing.T) {
	stale := strings.Replace(file(), upstream.Named("Typed.Add").Sum, "00000000", 1)
	l := addWhileProcessing(t, stale, upstream.Author{}).At(0, listing.Options{Lang: "en"})
	if l.Rows != nil || !strings.Contains(l.Remark, "link") || !strings.HasSuffix(l.URL, "#L264") {
		t.Errorf("got %d rows, %q and %s", len(l.Rows), l.Remark, l.URL)
	}
}

func TestADamagedFileIsRefused(t *testing.T) {
	for _, packed := range []string{"", "<!doctype html>", file()[:len(file())-9]} {
		if _, err := listing.Parse(packed); err == nil {
			t.Errorf("a file of %d bytes was accepted", len(packed))
		}
	}
}

func TestNoMarkedLineIsInsideAConditionThatIsShownAsFalse(t *testing.T) {
	conditions := 0
	for _, id := range []string{"gone-relist", "two-indexes", "inside-the-heap"} {
		l := scenarios.Find(id)
		for _, function := range []string{"Replace", "waitingLoop", "processDeltas"} {
			for n, s := range steps(t, file(), l, l.Engines[0], upstream.Author{Func: function}) {
				for _, position := range append(s.Positions(s.Main), 0) {
					rows := s.At(position, listing.Options{Lang: "en"}).Rows
					for i, row := range rows {
						if !strings.HasPrefix(row.Text, "if ") || !strings.HasPrefix(row.Note, "false") {
							continue
						}
						conditions++
						if next := rows[i+1]; next.Indent > row.Indent && next.State == listing.Ran {
							t.Errorf("%s, step %d, position %d: line %d is false, but its body is marked", id, n, position, row.Number)
						}
					}
				}
			}
		}
	}
	if conditions == 0 {
		t.Error("no condition was false")
	}
}

func TestAnAuthorsNoteGetsTheHighlight(t *testing.T) {
	s := addWhileProcessing(t, file(), upstream.Author{Notes: []upstream.Note{{Func: upstream.Named("Typed.Add"), Line: 249, Text: "mine"}}})
	if line := s.Stop(0).Line; line != 249 {
		t.Errorf("line %d is highlighted", line)
	}
}

func TestANoteOnARemovedLineSaysSo(t *testing.T) {
	l, err := scenarios.Parse("x.iq", "id: x\nengines: atomic\nserver: a@1\n\nstep sync {\nstart\nrun until idle\n}\n@@note PopBatch:533 A key repeats.\n")
	if err != nil || l.HasUnplacedNotes() {
		t.Fatal(err, l.Warnings("en"))
	}
	run, _ := l.Run("atomic")
	rows := steps(t, file(), l, "atomic", run.Author(1, "en"))[1].At(0, listing.Options{Lang: "en"}).Rows
	const want = "(About line 533 of v0.37.2, since removed.) A key repeats."
	if !slices.ContainsFunc(rows, func(r listing.Row) bool { return r.Number == 521 && r.Author == want }) {
		t.Errorf("no row has the note %q: %v", want, rows)
	}
}
