package share_test

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/calls"
	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/export"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

// copiedBlock returns the content of the block that Share offers, after it has checked that a post draws it.
func copiedBlock(t *testing.T, p *router.Router) string {
	t.Helper()
	p.Update(noon, screen.OpenShare{})
	copied := p.Share.CodeBlock()
	b, second := figure.ReadAlone(copied)
	if b.Line != 1 || second != 0 {
		t.Fatalf("%s: not one fenced block: %q", p.Hash, copied)
	}
	job, err := figure.ReadBlock(b.Text).Job(figure.Options{}, "en", fstest.MapFS{}, ".")
	if err == nil {
		job.Purpose = figure.Trial
		_, err = figure.Draw(t.Context(), job, figure.Host{
			Record:   export.Record,
			Listings: func() (*listing.Library, []string) { return &listing.Library{}, nil },
		})
	}
	if err != nil {
		t.Errorf("%s: %v in:\n%.600s", p.Hash, err, copied)
	}
	return b.Text
}

// withFile returns the app after it has opened the user's own scenario.
func withFile(t *testing.T, source string, messages ...screen.Msg) *router.Router {
	t.Helper()
	p := opened("#p=course")
	if err := p.Files.Load("mine.iq", source, nil); err != nil {
		t.Fatal(err)
	}
	for _, m := range append([]screen.Msg{screen.Opened{Hash: "#p=lesson&src=file"}}, messages...) {
		p.Update(noon, m)
	}
	return p
}

func TestTheBlockOfEveryLessonRenders(t *testing.T) {
	for _, l := range scenarios.List() {
		t.Run(l.ID, func(t *testing.T) {
			t.Parallel()
			link := "#s=" + l.ID + "&step=2&engine=" + l.Engines[0] + "&queue=" + l.Queues[len(l.Queues)-1]
			if got := copiedBlock(t, opened(link)); !strings.HasPrefix(got, "lesson: "+l.ID+"\nstep: ") {
				t.Errorf("the block is:\n%s", got)
			}
			if testing.Short() {
				return
			}
			copiedBlock(t, opened("#s="+l.ID+"&step=1&compare=all"))
			source, _ := route.BuiltInSource(l, "en")
			if got := copiedBlock(t, withFile(t, source)); strings.TrimSpace(got) != strings.TrimSpace(source) {
				t.Errorf("as the user's own file, the block is:\n%.300s", got)
			}
		})
	}
}

func TestTheBlockHasWhatTheUserSees(t *testing.T) {
	for link, want := range map[string]string{
		"#s=two-fifos":                                 "lesson: two-fifos\n",
		"#s=first-light&step=1":                        "lesson: first-light\nstep: listed\n",
		"#s=two-fifos&engine=classic&view=all":         "lesson: two-fifos\nengine: classic\nview: all\n",
		"#s=two-fifos&compare=classic,atomic&view=all": "lesson: two-fifos\nengine: classic,atomic\n",
		"#s=two-fifos&code=client-go":                  "lesson: two-fifos\ncode: true\n",
		"#s=" + catalog.All[0].ID:                      "figure: " + catalog.All[0].ID + "\n",
	} {
		if got := copiedBlock(t, opened(link)); got != want {
			t.Errorf("%s has the block %q, want %q", link, got, want)
		}
	}
}

func TestTheBlockOfAnOwnLessonIsItsText(t *testing.T) {
	for _, source := range []string{"Add a\nW1 Get\n", "```iq\nAdd a\nW1 Get\n```\n", "id: x\nview: heap\nworkers: W1\n\nAdd a\n\nW1 Get\n"} {
		got := copiedBlock(t, withFile(t, source, screen.Opened{Hash: "#p=lesson&src=file&step=1&view=workqueue"}))
		hasOptions := strings.HasPrefix(got, "step: 1\n") && strings.Count(got, "view: ") == 1 && strings.Contains(got, "view: workqueue\n")
		if !hasOptions || !strings.HasSuffix(got, "W1 Get\n") {
			t.Errorf("%q has the block:\n%s", source, got)
		}
	}
}

func TestTheBlockOfASessionHasItsCalls(t *testing.T) {
	for link, want := range map[string]string{
		"#p=play&z=Add+a;+W1+Get;+AddAfter+c+5s":                 "AddAfter c 5s",
		"#p=play&z=Add+a;+W1+Get;+Add+b&step=1":                  "step: 4\nfrom: 3\n", // after three steps of setup
		"#p=play&z=Add+a&set=workers:3,limiter:bucket&view=heap": "view: heap\n",
		"#p=play&z=Add+a&queue=priority":                         "queue: priority\n",
		"#p=play&z=create+p1;+run+idle&engine=classic&view=all":  "create p1",
		"#p=play&s=dirty-and-processing&step=3&if=2:Add+mine":    "Add mine",
		"#program=sample&z=run+write":                            "run write",
		"#p=play&z=" + strings.Repeat("Add+a;", 205) + "Add+b":   "from: 10\nto: 209\n",
	} {
		got := copiedBlock(t, opened(link))
		if !strings.Contains(got, want) || strings.Contains(got, "----") {
			t.Errorf("%.80s lacks %q, or has assertions:\n%.600s", link, want, got)
		}
	}
}

func TestTheBlockHasTheChoiceOfCalls(t *testing.T) {
	inEditor := func(text string) *router.Router {
		p := opened("#p=edit", editor.Typed{Text: text, Line: 1})
		for p.HasTimer("edit") {
			p.Update(noon, effect.Rang{Name: "edit"})
		}
		return p
	}
	for _, c := range []struct {
		p    *router.Router
		want string
	}{
		{opened("#s=two-fifos"), "playable: true"},
		{opened("#s=indexer"), "playable: false"},
		{withFile(t, "Add a\nW1 Get\n"), "playable: false"},
		{inEditor("Add a\n"), "playable: false"},
		{inEditor("playable: no\nAdd a\n"), "playable: true"},
	} {
		before := copiedBlock(t, c.p)
		c.p.Update(noon, calls.Toggle{})
		if got := c.p.Share.CodeBlock(); strings.Contains(before, c.want) || !strings.Contains(got, c.want) || strings.Count(got, "playable") != 1 {
			t.Errorf("the checkbox changes %q to %q, want %q", before, got, c.want)
		}
	}
}

func TestTheBlockRestsOnNoEmptyStep(t *testing.T) {
	at := func(step string) screen.Msg { return screen.Opened{Hash: "#p=lesson&src=file&step=" + step} }
	for _, c := range []struct {
		p    *router.Router
		want string
	}{
		{opened("#p=play&z=Add+a;+W1+Get&step=0"), "step: 5\nautoplay: true\nfrom: 3\n"},
		{opened("#p=play&z=Add+a;+W1+Get;+W1+Done&view=workqueue"), "step: 5\nautoplay: true\nfrom: 3\n"},
		{opened("#s=indexer&step=0"), "figure: indexer\n"},
		{withFile(t, "Add a\nW1 Get\nW1 Done\n"), "step: 2\nautoplay: true\n"},
		{withFile(t, "start\ncreate web\nupdate web\n", at("1")), "step: 3\nautoplay: true\n"},
		{withFile(t, "Add a\nW1 Get\nW1 Done\n@gone It is gone.\n"), "Add a\n"},
	} {
		if got := copiedBlock(t, c.p); !strings.HasPrefix(got, c.want) || strings.Contains(got, "step:") != strings.Contains(c.want, "step:") {
			t.Errorf("%s has the block %q, want it to start with %q", c.p.Hash, got, c.want)
		}
	}
}

func TestAnEmptySessionHasNoBlock(t *testing.T) {
	if got := opened("#p=play", screen.OpenShare{}).Share.CodeBlock(); got != "" {
		t.Errorf("the block is:\n%s", got)
	}
}
