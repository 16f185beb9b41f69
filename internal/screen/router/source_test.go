package router_test

import (
	"io"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	listings "github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/extract"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/sourcepanel"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

var (
	nextLine     = screen.Key{Name: "n"}
	previousLine = screen.Key{Name: "N", Shift: true}
	listingsFile string // read once
)

func listingsResponse(t *testing.T) effect.Got {
	if runtime.GOOS == "js" {
		t.Skip("reading the module cache needs the go command")
	}
	if listingsFile == "" {
		listingsFile = extract.File(t.Context(), nil, io.Discard)
	}
	return effect.Got{What: stage.ListingsWhat, Code: 200, Body: []byte(listingsFile)}
}

func TestNextLineFollowsThePathInBothDirections(t *testing.T) {
	p := opened("#s=dirty-and-processing&step=3&predict=0", listingsResponse(t), router.Started{})
	var visited, moved []string
	for range 8 {
		effects := p.Update(noon, nextLine)
		line := strings.TrimPrefix(p.Hash.Line, "Typed.Add:")
		visited = append(visited, line)
		if slices.ContainsFunc(effects, func(e effect.Shell) bool { m, ok := e.(effect.Move); return ok && m.Ms > 0 }) {
			moved = append(moved, line)
		}
		p.Update(noon, stage.Arrived{})
	}
	if got := strings.Join(visited, " "); got != "228 229 230 233 244 245 246 228" || p.Head().Step != 4 {
		t.Errorf("visited %s, and ended in step %d", got, p.Head().Step)
	}
	if got := strings.Join(moved, " "); got != "244 228" {
		t.Errorf("tokens moved at %s, want only where the key becomes dirty and where the next key arrives", got)
	}
	p.Update(noon, previousLine)
	if p.Hash.Line != "Typed.Add:246" || p.Head().Step != 3 {
		t.Errorf("the previous line is %s", p.CurrentLink())
	}
}

func TestTheLinkOfEachLineShowsTheSamePicture(t *testing.T) {
	for _, link := range []string{"#s=two-indexes&step=2", "#s=reconcile-result&step=1", "#p=play&z=Add+a;W1+Get&step=1"} {
		p := opened(link+"&predict=0", listingsResponse(t))
		atLines := 0
		for range 25 {
			p.Update(noon, nextLine)
			if p.Hash.Line == "" {
				continue
			}
			atLines++
			again := opened(p.CurrentLink(), listingsResponse(t))
			got, _ := again.Canvas.Picture()
			want, _ := p.Canvas.Picture()
			if again.Source.Panel.Position != p.Source.Panel.Position || !reflect.DeepEqual(got.Shapes, want.Shapes) {
				t.Fatalf("%s shows another line or picture", p.CurrentLink())
			}
		}
		if atLines < 10 {
			t.Errorf("%s: only %d presses led to a line", link, atLines)
		}
	}
}

func TestNextLinePassesQuestionsAndStopsAtTheEnd(t *testing.T) {
	p := opened("#s=dirty-and-processing&step=2&line=Typed.Get:283", listingsResponse(t), nextLine)
	if p.QuestionOpen() || p.Head().Step != 3 || len(p.Ask.Answered) > 0 {
		t.Errorf("at %s, a question is open or answered", p.CurrentLink())
	}
	p = opened("#s=dirty-and-processing&step=10&line=Typed.Done:299", listingsResponse(t), nextLine, nextLine)
	if p.Hash.Line != "Typed.Done:300" {
		t.Errorf("the last line leads to %s", p.CurrentLink())
	}
}

func TestABadSourceLinkSaysWhy(t *testing.T) {
	for parameter, want := range map[string]string{"line=Typed.Add:249": "does not run", "line=::": "does not run", "func=Ad": "no listing"} {
		p := opened("#s=dirty-and-processing&step=3&"+parameter, listingsResponse(t))
		if !strings.Contains(p.Notice(), want) || p.Source.SourcePanel().Step.Func(0).Name != "Typed.Add" {
			t.Errorf("%s: the notice is %q, want %q beside the whole step", parameter, p.Notice(), want)
		}
	}
}

func TestOnlyAnOpenPanelDownloadsTheListings(t *testing.T) {
	for link, want := range map[string]bool{
		"#s=first-light": true, "#s=requeue-after": true, "#embed&s=first-light&code=client-go": true, "#embed&s=first-light&func=Pop": true,
		"#embed&s=first-light": false, "#s=first-light&code=own": false, "#s=status-loop": false, "#p=play": false, "#": false,
	} {
		got := slices.ContainsFunc(opened(link).Effects, func(e effect.Shell) bool {
			get, ok := e.(effect.Get)
			return ok && get.What == stage.ListingsWhat
		})
		if got != want {
			t.Errorf("%s: requested = %v", link, got)
		}
	}
}

func TestAFailedDownloadLeavesTheLinkAndCanBeRepeated(t *testing.T) {
	p := opened("#s=dirty-and-processing&step=3", effect.Got{What: stage.ListingsWhat, Code: 404, Body: []byte("not found")})
	l := p.Source.SourcePanel().Step.At(0, listings.Options{Lang: "en"})
	if !p.Source.SourcePanel().Failed || l.Rows != nil || !strings.HasSuffix(l.URL, "queue.go#L264") {
		t.Errorf("got %+v, want only a link", l)
	}
	if !slices.ContainsFunc(p.Update(noon, sourcepanel.Retry{}), func(e effect.Shell) bool { _, ok := e.(effect.Get); return ok }) {
		t.Error("Try again sends no request")
	}
}

func TestAFileThatArrivesLaterOpensAtItsLineWithItsNote(t *testing.T) {
	p := opened("#s=first-light&step=2", listingsResponse(t))
	openWithFile(t, p, "#src=mine.iq&step=1&line=Typed.Add:244", "id: mine\ntitle: Mine\n\nAdd shop/web\n@@note Typed.Add:244 <b>{key}</b>\n")
	panel := p.Source.SourcePanel()
	rows := panel.Step.At(panel.Position, listings.Options{Lang: "en"}).Rows
	row := rows[slices.IndexFunc(rows, func(r listings.Row) bool { return r.State == listings.Current })]
	if row.Number != 263 || row.Author != "<b>{key}</b>" || !strings.Contains(row.Note, "web") {
		t.Errorf("line %d has the notes %q and %q", row.Number, row.Note, row.Author)
	}
}

func TestAFollowedChangeShowsTheFunctionOfEachStep(t *testing.T) {
	s := (&liveSession{pods: 3}).connect(t, "#p=live")
	s.elapse(10 * time.Second)
	s.event("ADDED", 7)
	s.elapse(10 * time.Second)
	for _, m := range []screen.Msg{live.Follow{}, sourcepanel.Toggle{}, listingsResponse(t)} {
		s.deliver(m)
	}
	var shown []string
	_, last, _ := s.Mode().Span()
	for range last {
		name := "none"
		if f := s.Source.SourcePanel().Step.Func(0); f != nil {
			name = f.Name
		}
		shown = append(shown, name)
		s.deliver(stage.Proceed{})
	}
	want := "handleAnyWatch RealFIFO.addToItems_locked processDeltas storeIndex.updateSingleIndex storeIndex.updateSingleIndex " +
		"processorListener.run Typed.Add Typed.Get Typed.Done"
	if got := strings.Join(shown, " "); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

func TestNextLineReachesTheEndOfEveryLesson(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make unit-slow runs it")
	}
	for _, l := range scenarios.List() {
		p := opened("#predict=0&code=client-go&s="+l.ID, listingsResponse(t), router.Started{})
		for presses := 0; !p.Head().Last() && p.Comparison.Names() == nil; presses++ {
			if s := p.Source.Panel; s.Position == 2 { // the lines in between are tested with their diagrams
				p.Update(noon, sourcepanel.Jump{Position: s.Step.Len()})
			}
			p.Update(noon, nextLine)
			if presses > 10000 || p.Notice() != "" {
				t.Fatalf("stuck at %s: %s", p.CurrentLink(), p.Notice())
			}
		}
	}
}
