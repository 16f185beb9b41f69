package router_test

import (
	"bytes"
	"fmt"
	"html"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/share"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

var noon = time.Date(2026, 11, 28, 12, 0, 0, 0, time.UTC)

// opened is a page in a window of a computer, at a link.
func opened(link string, messages ...screen.Msg) *router.Router {
	p := router.New(screen.Env{Text: words, Base: "https://here/"})
	for _, m := range append([]screen.Msg{router.Preferred{Prefs: screen.Prefs{Lang: "en"}}, router.Resized{W: 1400, H: 900, BoxW: 1000, BoxH: 600}, screen.Opened{Hash: link}}, messages...) {
		p.Update(noon, m)
	}
	return p
}

// read lets the reader open a file, and goes where the page goes then.
func read(t *testing.T, p *router.Router, name, text string) {
	t.Helper()
	p.Update(noon, files.FileChosen{Name: name, Size: len(text)})
	f, err := files.ReadFile(name, text, nil)
	for _, e := range p.Update(noon, files.FileRead{N: reading(p), Name: name, File: f, Err: err}) {
		if v, ok := e.(effect.Visit); ok {
			p.Update(noon, screen.Opened(v))
		}
	}
}

func TestAFileOfTheReaderIsOpenedAndTold(t *testing.T) {
	script, err := scenarios.Files("dirty-and-processing.iq")
	if err != nil {
		t.Fatal(err)
	}
	p := opened("#")
	read(t, p, "mine.iq", script)
	if p.Head() == nil || p.Head().Lesson == nil || p.Hash.Page != "lesson" || !p.Hash.File || p.Notice() != "" {
		t.Errorf("a script: page %s, file %t, %q", p.Hash.Page, p.Hash.File, p.Notice())
	}
	var trace bytes.Buffer
	if err := p.Head().Run.Recorder.WriteJSON(&trace); err != nil {
		t.Fatal(err)
	}
	p = opened("#")
	read(t, p, "mine.jsonl", trace.String())
	if p.Hash.Page != "trace" || p.Head() == nil || !p.Head().First() {
		t.Fatalf("a trace: page %s, %q", p.Hash.Page, p.Notice())
	}
	if _, _, line := p.Mode().Headline(); line != words("en", "file.start") {
		t.Errorf("a trace begins with %q", line)
	}
	p.Update(noon, stage.Proceed{})
	_, _, line := p.Mode().Headline()
	if heard := p.Mode().Heard(); !strings.HasSuffix(heard, text.Plain(line)) || p.Mode().About() != text.Plain(line) || strings.Count(line, "**") != 2 {
		t.Errorf("a step of a trace has the headline %q, is heard as %q", line, heard)
	}
	p.Update(noon, files.FileChosen{Name: "a.jsonl", Size: 10})
	n := reading(p)
	for _, c := range []struct {
		does screen.Msg
		want string
	}{
		{files.FileChosen{Name: "huge.jsonl", Size: files.MaxFile + 1}, tell.Bytes(files.MaxFile)},
		{files.FileReading{N: n, Name: "a.jsonl", Percent: 40}, "40"},
		{files.FileRead{N: n, Name: "bad\u202e.iq", File: nil, Err: &scenarios.Error{Line: 3, Text: "no such verb"}}, "bad‹U+202E›.iq"},
		{files.FileLost{Name: "gone.iq", Why: "it is gone"}, "it is gone"},
		{files.FileLost{Name: "link.iq", Why: "truncated", Cut: true, Read: "id: x\n\nAdd"}, "cut off at line 3, after “Add”"},
		{files.FileLost{Name: "link.iq", Why: "truncated", Cut: true, Read: "id: x\n\nAdd a\n\n"}, "cut off at line 3, after “Add a”"},
		{files.FileLost{Name: "link.iq", Why: "truncated", Cut: true}, "Could not read the scenario in this link."},
		{files.FileLost{Name: "far.iq", Why: "HTTP 404", Site: "far.example"}, "from far.example: HTTP 404"},
		{files.FileLost{Name: "far.iq", Why: "Failed to fetch", Site: "far.example", Shut: true, Barred: true}, "blocks other servers"},
		{files.FileLost{Name: "far.iq", Why: "Failed to fetch", Site: "far.example", Shut: true}, "far.example does not send the CORS header Access-Control-Allow-Origin"},
	} {
		if p.Update(noon, c.does); !strings.Contains(p.Notice(), c.want) {
			t.Errorf("after %T the notice is %q, want %q in it", c.does, p.Notice(), c.want)
		}
	}
	old := files.FileRead{N: n, Name: "old.iq", File: nil, Err: &scenarios.Error{Text: "late"}}
	if p.Update(noon, old); strings.Contains(p.Notice(), "late") {
		t.Errorf("a file that was opened earlier is told: %q", p.Notice())
	}
}

// Of many keys the scrubber has bars as well: as long as the queue was, a step each.
func TestTheScrubberOfManyKeysHasBars(t *testing.T) {
	for keys, want := range map[int]int{4: 4, 5: 5, 9: 9} {
		script := ""
		for n := range keys {
			script += fmt.Sprintf("Add+k%d;+", n)
		}
		shapes, _ := opened("#p=play&z=" + strings.TrimSuffix(script, ";+")).Scrubber.Draw(900)
		bars := 0
		for _, s := range shapes {
			if (s.Hatch == draw.Dirty || s.Hatch.IsToken()) && s.W != 20 { // that of the legend
				bars++
			}
		}
		if bars != want {
			t.Errorf("%d keys were added in a step each, and there are %d bars, want %d", keys, bars, want)
		}
	}
}

// The scrubber has a picture on every page with a stage, and a hit of it seeks: a step, the start,
// another future's step.
func TestAHitOfTheScrubberSeeks(t *testing.T) {
	for _, link := range []string{"#s=dirty-and-processing&step=4", "#s=inside-the-heap&step=4", "#s=first-light&step=2&view=all", "#s=half-replaced&step=2", "#s=half-replaced&step=2&compare=all",
		"#embed&s=dirty-and-processing&step=3&controls=steps",
		"#embed&s=dirty-and-processing&step=3", "#p=play&z=Add+a;+W1+Get", "#p=play&z=Add+a;+Add+b;+W1+Get&if=1:Add+c", "#p=play&z=" + strings.Repeat("Add+a;", 300)} {
		p, least := opened(link), 40.0
		if shapes, h := p.Scrubber.Draw(900); len(shapes) == 0 || h < least || h > p.Scrubber.ScrubHeight() {
			t.Errorf("%.60s: %d shapes, %v px high", link, len(shapes), h)
		}
	}
	for _, link := range []string{"#", "#p=live", "#p=course"} {
		p := opened(link)
		if shapes, _ := p.Scrubber.Draw(0); shapes != nil {
			t.Errorf("%s has a scrubber of no width", link)
		}
	}
	p := opened("#s=dirty-and-processing&step=4")
	p.Scrubber.Draw(900)
	for _, c := range []struct {
		hit  stage.ScrubHit
		want int
	}{{stage.ScrubHit{ID: "step:7", X: 500}, 7}, {stage.ScrubHit{ID: "", X: 300}, 7}, {stage.ScrubHit{ID: "step:x", X: 300}, 7}, {stage.ScrubHit{X: 20}, 0}} {
		if p.Update(noon, c.hit); p.Head().Step != c.want {
			t.Errorf("after %+v the playhead is at %d, want %d", c.hit, p.Head().Step, c.want)
		}
	}
	p = opened("#p=play&z=Add+a;+Add+b;+W1+Get&if=1:Add+c;+W1+Get")
	p.Scrubber.Draw(900)
	shown := p.Head().Session.Shown()
	if p.Update(noon, stage.ScrubHit{ID: "future:0:2", X: 400}); shown != 1 || p.Head().Session.Shown() != 0 || p.Head().Step != 2 {
		t.Errorf("after a hit of the original's step 2: future %d, step %d", p.Head().Session.Shown(), p.Head().Step)
	}
	if p.Update(noon, stage.ScrubHit{ID: "future:x:2", X: 400}); p.Head().Step != 2 {
		t.Errorf("a future of no number moved the playhead to %d", p.Head().Step)
	}
}

func TestAFingerSteps(t *testing.T) {
	for _, c := range []struct {
		dx, dy float64
		took   time.Duration
		want   screen.Msg
	}{{-200, 10, 100 * time.Millisecond, stage.Next{}}, {200, 10, 100 * time.Millisecond, stage.Back{}}, {-5, 0, 100 * time.Millisecond, nil}, {-200, 190, 100 * time.Millisecond, nil}, {-200, 0, 10 * time.Second, nil}} {
		if got := stage.Swiped(c.dx, c.dy, c.took); got != c.want {
			t.Errorf("Swiped(%v, %v, %v) = %#v, want %#v", c.dx, c.dy, c.took, got, c.want)
		}
	}
}

func TestPagesForReadingHavePictures(t *testing.T) {
	p := opened("#")
	for _, l := range scenarios.List() {
		if pic, ok := p.Canvas.Still(l, 3); !ok || len(pic.Shapes) == 0 {
			t.Errorf("%s has no still", l.ID)
		}
	}
	for _, m := range []screen.Msg{stage.Proceed{}, stage.Back{}, stage.Toggle{}, stage.Seek{N: 3}} {
		if p.Update(noon, m); p.Head() != nil || p.Moment() != 0 || p.Mode().Heard() != "" {
			t.Errorf("after %T the home page has a playhead", m)
		}
	}
}

// Of two files that were opened one after the other the last one is shown, however long the first
// took.
func TestTheFileThatWasOpenedLastIsShown(t *testing.T) {
	p := newPlayer()
	p.Update(noon, screen.Opened{Hash: "#p=home"})
	p.Update(noon, files.FileChosen{Name: "first.iq", Size: 10})
	first := reading(p)
	p.Update(noon, files.FileChosen{Name: "second.iq", Size: 10})
	second := reading(p)
	for _, m := range []screen.Msg{files.FileReading{N: first, Name: "first.iq", Percent: 50}, files.FileRead{N: first, Name: "first.iq", File: nil, Err: io.EOF}} {
		if p.Update(noon, m); p.Notice() != "" {
			t.Errorf("%T of the first file says %q, want nothing", m, p.Notice())
		}
	}
	if p.Update(noon, files.FileRead{N: second, Name: "second.iq", File: nil, Err: io.EOF}); !strings.Contains(p.Notice(), "second.iq") {
		t.Errorf("a second file that cannot be read says %q", p.Notice())
	}
}

// What is taken along leads to the moment: the frame embedded, the link not.
func TestLinksLeadToTheMoment(t *testing.T) {
	p := newPlayer()
	p.Update(noon, screen.Opened{Hash: "#s=dirty-and-processing&step=4&lang=en"})
	p.Update(noon, screen.OpenShare{})
	if got, want := p.Share.Address(false), "https://example.org/#p=lesson&s=dirty-and-processing&step=4&lang=en"; got != want {
		t.Errorf("the link is %q, want %q", got, want)
	}
	snippet := func(way string) string {
		i := slices.IndexFunc(share.Ways, func(w share.Way) bool { return w.Name == way })
		p.Update(noon, share.ShareWay{I: i})
		return p.Share.Excerpt().Fill(p.Share.Way().Text)
	}
	if got := snippet("embed"); !strings.Contains(got, `src="https://example.org/#embed&amp;p=lesson&amp;s=dirty-and-processing&amp;step=merge&amp;lang=en"`) || !strings.Contains(got, "100cqw") {
		t.Errorf("the frame is %q", got)
	}
	p.Update(noon, share.ShareSize{I: 2})
	if got := snippet("embed"); !strings.Contains(got, `width="800" height="450"`) {
		t.Errorf("the frame of 800 px is %q", got)
	}
	p.Update(noon, share.ShareSize{I: 3})
	if got := snippet("embed"); !strings.Contains(got, `width="480" height="270"`) {
		t.Errorf("the frame of 480 px is %q", got)
	}
	if got := snippet("markdown"); !strings.Contains(got, "](https://example.org/s/dirty-and-processing/4-phone.svg)](https://example.org/#p=lesson&s=dirty") {
		t.Errorf("the picture for Markdown is %q", got)
	}
	if got, want := snippet("element"), `<div style="container-type:inline-size"><informer-scope scenario="dirty-and-processing" step="merge" lang="en" style=`; !strings.HasPrefix(got, want) || !strings.Contains(got, `src="https://example.org/web/embed.js"`) {
		t.Errorf("the element is %q, want it to begin %q", got, want)
	}
	if got := snippet("slidev"); !strings.Contains(got, `url: "https://example.org/#embed&p=lesson&s=dirty-and-processing&step=merge&lang=en&present=1"`) {
		t.Errorf("the slide is %q", got)
	}
	// The element shows lessons of the page's own only: elsewhere its ways are not offered.
	p.Update(noon, screen.Opened{Hash: "#p=play&z=Add+a"})
	p.Update(noon, screen.OpenShare{})
	if got := snippet("hugo"); got != p.Share.Address(false) {
		t.Errorf("of a playground Hugo has %q", got)
	}
}

// From a what-if the way back leads to the step that was left: the last that both have in common.
func TestAWhatIfLeadsBackToItsLesson(t *testing.T) {
	p := opened("#p=play&s=dirty-and-processing&step=3")
	for _, c := range []struct {
		does screen.Msg
		want string
	}{
		{stage.Seek{N: 3}, "step=3"},
		{stage.Seek{N: 5}, "step=5"},
		{stage.Seek{N: 3}, "step=3"},
		{playground.RunCommand{Command: must(sim.ParseCommand("Add b"))}, "step=3"},
		{playground.RunCommand{Command: must(sim.ParseCommand("Add c"))}, "step=3"},
		{stage.Back{}, "step=3"},
		{stage.Seek{N: 2}, "step=2"},
		{playground.Branch{I: 0}, "step=2"},
		{stage.End{Last: true}, "step=10"},
	} {
		p.Update(noon, c.does)
		if l := p.LessonShown(); l == nil || l.ID != "dirty-and-processing" {
			t.Errorf("after %+v the lesson that was left is %v", c.does, l)
		}
		if got, want := p.Playground.Branches.LessonLink(), "#p=lesson&s=dirty-and-processing&"+c.want; got != want {
			t.Errorf("after %+v at step %d the lesson is at %s, want %s", c.does, p.Head().Step, got, want)
		}
	}
}

// Where a browser refuses downloads, what is taken along stands as text in the dialog, wherever it was
// asked for: the dialog is open before the text is selected, and says what to press.
func TestWhatCannotBeDownloadedStandsThere(t *testing.T) {
	for _, before := range [][]screen.Msg{nil, {screen.OpenShare{}}} {
		for _, what := range []string{"svg", "trace", "iq"} {
			if before == nil && what != "iq" {
				continue // their buttons stand in the dialog
			}
			p := router.New(screen.Env{Text: words, Boxed: true})
			for _, m := range append([]screen.Msg{router.Resized{W: 1400, H: 900, BoxW: 1000, BoxH: 600}, screen.Opened{Hash: "#p=play&z=Add+a&lang=en"}}, before...) {
				p.Update(noon, m)
			}
			opened := p.Share.State.Open
			for _, e := range p.Update(noon, screen.Take{What: what}) {
				switch e := e.(type) {
				case effect.Download:
					t.Errorf("%s after %v is downloaded", what, before)
				case effect.Dialog:
					opened = opened || e.Open && e.ID == share.ShareID
				case effect.Select:
					if !opened {
						t.Errorf("%s after %v: the text is selected before the dialog is open", what, before)
					}
				}
			}
			if !opened || !p.Share.State.Open || p.Share.State.File == nil || p.Tell(p.Share.State.Said) != p.T("share.selected") {
				t.Errorf("%s after %v: the dialog is open: %v, with a text of %d bytes, and says %q", what, before, p.Share.State.Open, len(p.Tell(p.Share.State.File)), p.Tell(p.Share.State.Said))
			}
		}
	}
}

// Where no moving picture can be made, the dialog says why; where one can, or nothing is shown, it does not.
func TestTheDialogSaysWhyThereIsNoFilm(t *testing.T) {
	for hash, want := range map[string]string{"#s=first-light": "", "#p=edit": "", "#p=course": "", "#p=play": "", "#s=first-light&p=play": "", "#p=live": "select a change"} {
		if got := opened(hash).Share.NoFilm(); want == "" && got != "" || !strings.Contains(got, want) {
			t.Errorf("%s: %q, want %q", hash, got, want)
		}
	}
	p := router.New(screen.Env{Text: words, Base: "https://here/", Boxed: true})
	p.Update(noon, router.Preferred{Prefs: screen.Prefs{Lang: "en"}})
	p.Update(noon, screen.Opened{Hash: "#p=play"})
	if got := p.Share.NoFilm(); !strings.Contains(got, "not allowed to save files") {
		t.Errorf("in a frame that may not save: %q", got)
	}
}

// A film of the playground and one of a trace show what is said of each step when the reader stands at it, in
// pictures of what he sees; one that begins with a lesson says what that says up to where it was left.
func TestAFilmIsOfPlaygroundAndTraceToo(t *testing.T) {
	var add, get playground.RunCommand
	add.Command, get.Command = must(sim.ParseCommand("Add a")), must(sim.ParseCommand("W1 Get"))
	play := opened("#p=play", stage.Plan{Of: "workqueue"}, add, get, add)
	left := opened("#s=dirty-and-processing&p=play&step=2", add)
	var b strings.Builder
	if err := play.Shown().Recorder().WriteJSON(&b); err != nil {
		t.Fatal(err)
	}
	recorded := opened("#p=edit")
	read(t, recorded, "x.jsonl", b.String())
	for name, p := range map[string]*router.Router{"play": play, "left": left, "trace": recorded} {
		p.Update(noon, screen.OpenShare{})
		var shots []effect.Shoot
		for _, e := range p.Update(noon, share.MakeFilm{Kind: "gif"}) {
			if e, ok := e.(effect.Shoot); ok {
				shots = append(shots, e)
			}
		}
		if len(shots) != 1 || !strings.HasSuffix(shots[0].File, ".gif") {
			t.Fatalf("%s: %+v, want one film", name, shots)
		}
		film, drawn, resting := shots[0], 0, []string{}
		for {
			svg, _, n, ok := film.Next()
			if !ok {
				break
			}
			if n > drawn {
				resting = append(resting, svg)
			}
			drawn = n
		}
		first, last, _ := p.Mode().Span()
		if len(resting) != last-first+1 || last < 2 {
			t.Fatalf("%s: %d steps are drawn, want %d to %d", name, len(resting), first, last)
		}
		for i, svg := range resting {
			p.Update(noon, stage.Seek{N: first + i})
			_, _, line := p.Mode().Headline()
			svg = regexp.MustCompile(`</?tspan[^>]*>`).ReplaceAllString(svg, "") // a word may change style
			for _, word := range strings.Fields(text.Plain(line)) {
				if !strings.Contains(svg, html.EscapeString(word)) {
					t.Errorf("%s, step %d: its picture lacks %q of %q", name, first+i, word, line)
				}
			}
		}
	}
}

// Of a run that is longer than a film can be, its last steps are chosen.
func TestAFilmOfALongRunIsOfItsEnd(t *testing.T) {
	p := opened("#p=play")
	add := playground.RunCommand{Command: must(sim.ParseCommand("Add a"))}
	for range film.MaxReel + 20 {
		p.Update(noon, add)
	}
	p.Update(noon, screen.OpenShare{})
	if _, last, _, fits, ok := p.Share.Films(); !ok || !fits || last != film.MaxReel+20 || p.Share.State.Film.From != 21 || p.Share.State.Film.To != last {
		t.Errorf("of %d steps %+v are chosen, which fits: %v, %v", last, p.Share.State.Film, fits, ok)
	}
}

// reading returns the number of the reading that the last message asked for, or 0.
func reading(p *router.Router) int {
	for _, e := range p.Effects {
		switch e := e.(type) {
		case effect.Read:
			return e.N
		case files.Fetch:
			return e.N
		case files.Unpack:
			return e.N
		}
	}
	return 0
}
