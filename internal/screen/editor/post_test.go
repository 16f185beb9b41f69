package editor_test

import (
	"context"
	"encoding/json"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/fstest"
	"time"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/internal/figure/post"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/editor/preview"
	"github.com/informerscope/informerscope/internal/screen/export"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/underload"
	"github.com/informerscope/informerscope/internal/site/figurehost"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/domtest"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

var web = os.DirFS("../../../web")

// commandHost is the host of render, without a copy of the web app.
var commandHost = sync.OnceValue(func() figure.Host {
	h := figurehost.New(context.Background(), web)
	h.App = func(figure.AppKind) (figure.App, error) { return figure.App{URL: "app.html"}, nil }
	return h
})

// tab is the web app in a browser that answers the editor's downloads.
type tab struct {
	*router.Router
	t      *testing.T
	figure *preview.Interactive

	isSlow    bool               // the test answers each drawing itself
	drawing   *editor.DrawFigure // the last one, unless it was dropped
	hasDrawer bool
}

func openTab(t *testing.T, link string, stored map[string]string) *tab {
	b := &tab{t: t, Router: router.New(screen.Env{Text: text.In, Kept: func(name string) string { return stored[name] }})}
	b.Editor.Figures = &figure.Host{Record: export.Record, Screen: export.Screen, LoadPreview: underload.Preview}
	b.do(screen.Opened{Hash: link})
	return b
}

func (b *tab) do(msg screen.Msg) {
	for _, e := range b.Update(time.Time{}, msg) {
		switch e := e.(type) {
		case editor.ShowFigure:
			b.figure, _ = e.Figure.(*preview.Interactive)
		case editor.DrawFigure:
			b.drawing, b.hasDrawer = &e, true
		case editor.DropDrawing:
			b.drawing = nil
		case editor.EndDrawer:
			b.drawing, b.hasDrawer = nil, false
		case editor.SetText:
			b.Editor.Model.Text = e.Text
		case effect.Get:
			b.do(effect.Got{What: e.What})
			if e.What == stage.ListingsWhat {
				b.Source.Panel.Library = listings()
			}
		}
	}
	if b.drawing != nil && !b.isSlow {
		b.do(b.answer(*b.drawing))
	}
}

// answer draws a block as the worker does.
func (b *tab) answer(e editor.DrawFigure) editor.Drawn {
	request, _ := json.Marshal(e.Request)
	result, encoded := b.Editor.Drawer().Answer(string(request))
	var interactive *preview.Interactive
	if err := json.Unmarshal([]byte(encoded), &interactive); err != nil {
		b.t.Fatal(err)
	}
	return editor.Drawn{Request: e.Request, Result: preview.ReadResult(result), Figure: interactive}
}

func listings() *listing.Library {
	library, _ := commandHost().Listings()
	return library
}

func (b *tab) write(text string) {
	b.do(editor.Typed{Text: text, Line: 1})
	b.finishRun()
}

func (b *tab) finishRun() {
	for b.HasTimer(editor.RunTimer) {
		b.do(effect.Rang{Name: editor.RunTimer})
	}
}

func (b *tab) click(act string) {
	b.t.Helper()
	v := b.Editor.View()
	b.do(domtest.Click(b.t, "data-act", act, append(v.Side, v.Head)...))
}

// note returns what the preview says above the figure.
func (b *tab) note() string {
	return domtest.Text(domtest.Find("role", "status", b.Editor.View().Head))
}

func (b *tab) problems() (all []string) {
	for _, p := range b.Editor.Model.Marks {
		all = append(all, b.Tell(p.Says))
	}
	return all
}

// render draws the only block of a post as the command does.
func render(t *testing.T, markdown, lang string) (*figure.Drawing, error) {
	t.Helper()
	p, err := post.Read("post.md", []byte(markdown), post.Dialect{})
	if err != nil || len(p.Blocks) != 1 {
		t.Fatalf("%q is not a post with one block: %v", markdown, err)
	}
	job, err := p.Blocks[0].Job(figure.Options{}, lang, fstest.MapFS{}, ".")
	if err != nil {
		return nil, err
	}
	job.Name = "block"
	drawing, err := figure.Draw(t.Context(), job, commandHost())
	if err != nil {
		return nil, job.Explain(err)
	}
	return drawing, nil
}

func TestTheEditorAcceptsTheBlocksOfTheGuideAndTheGallery(t *testing.T) {
	guide, err := os.ReadFile("../../../docs/guides/informer-and-workqueue.md")
	if err != nil {
		t.Fatal(err)
	}
	p, err := post.Read("guide", guide, post.Dialect{})
	if err != nil || len(p.Blocks) < 10 {
		t.Fatalf("the guide lacks its blocks: %v", err)
	}
	var texts []string
	for _, block := range p.Blocks {
		texts = append(texts, block.Text, figure.Fenced(block.Text))
	}
	for _, f := range catalog.All {
		texts = append(texts, f.CodeBlock())
	}
	b := openTab(t, "#p=edit", nil)
	for _, text := range texts {
		b.figure = nil
		if b.write(text); b.figure == nil || b.problems() != nil {
			t.Errorf("there is no figure, or the problems %q, for:\n%s", b.problems(), text)
		}
	}
}

func TestThePreviewIsTheFigureOfThePost(t *testing.T) {
	const calls = "\nAdd tea\nW1 Get\nAdd tea\nW1 Done"
	seen := map[string]string{}
	b := openTab(t, "#p=edit", nil)
	for _, content := range []string{
		calls, "step: 2" + calls, "from: 2" + calls, "to: 3" + calls, "code: true" + calls, "code: false" + calls, "lang: zh" + calls,
		"theme: dark" + calls, "queue: priority" + calls, "view: heap" + calls, "playable: false" + calls, "autoplay: false" + calls,
		"lesson: two-fifos", "lesson: two-fifos\nengine: classic", "lesson: two-fifos\nengine: classic,atomic", "figure: deltafifo",
		"exercise: two-hold-a", "exercise: watch-the-config",
		"screen: home", "screen: home\nworkers: 4", "screen: tour\nstep: dirty", "load: restart\nobjects: 70",
	} {
		markdown := "\r\n" + strings.ReplaceAll(figure.Fenced(content), "\n", "\r\n") + "\r\n\r\n"
		want, err := render(t, markdown, "en")
		if b.write(markdown); err != nil || b.problems() != nil {
			t.Fatalf("%q: a post says %v, and the editor %q", content, err, b.problems())
		}
		got := b.figure.Markup["block.js"]
		if got == "" || got != preview.InteractiveOf(want).Markup["block.js"] {
			t.Errorf("%q has another figure in the editor than in a post", content)
		}
		if other, isSame := seen[got]; isSame {
			t.Errorf("%q has the same preview as %q", content, other)
		}
		seen[got] = content
	}
}

func TestThePreviewHasTheCardOfAPost(t *testing.T) {
	b := openTab(t, "#p=edit", nil)
	for _, content := range []string{"screen: start", "screen: quiz", "screen: live\nns: shop"} {
		want, err := render(t, figure.Fenced(content), "en")
		if b.write(content); err != nil || b.problems() != nil {
			t.Fatalf("%q: a post says %v, and the editor %q", content, err, b.problems())
		}
		if b.figure != nil || domtest.Find("alt", want.Alt, b.Editor.View().Head) == nil {
			t.Errorf("%q: the preview is not the image %q", content, want.Alt)
		}
	}
}

func TestTheEditorAndAPostAgreeOnBadBlocks(t *testing.T) {
	blocks := []string{"```informerscope\nAdd a\n", "```informerscope title=x\nAdd a\n```"}
	for _, content := range []string{
		"# nothing", "stepp: 1\nAdd a", "step: 9\nAdd a", "step:\nAdd a", "step: 1\nstep: 1\nAdd a", "Add a\nstep: 1", "code: maybe\nAdd a",
		"theme: drak\nAdd a", "step: 1\n\nAdd a\nAd b", "id: x\nW1 Done", "figure: deltafif", "figure: deltafifo\nAdd a",
		"figure: deltafifo\nlesson: two-fifos", "lesson: two-fifos\nengine: clasic", "lesson: two-fifos\nengine: classic,atomic\ncode: true",
		"exercise: two-hold-b", "screen: hom", "screen: tour\nstep: nope", "screen: home\nworkers: 900", "file: ../a.iq", "format: webm\nAdd a", "from: 2\nto: 1\nAdd a\nAdd b",
		"theme: dark\nload: restart\nworkers: 0", "func: Typed.Nope\nfigure: workqueue", "id: a b\nAdd a", "anonymise: true\nAdd a",
	} {
		blocks = append(blocks, "\n"+figure.Fenced(content))
	}
	place := regexp.MustCompile(`^post\.md:(\d+): `)
	for _, lang := range text.Langs() {
		b := openTab(t, "#p=edit&lang="+lang, nil)
		for _, markdown := range blocks {
			_, err := render(t, markdown, lang)
			if err == nil || !place.MatchString(err.Error()) {
				t.Fatalf("a post says %v about %q", err, markdown)
			}
			line := place.FindStringSubmatch(err.Error())[1]
			want := text.In(lang, "loadfile.line", "line", line, "why", place.ReplaceAllString(err.Error(), ""))
			b.write(markdown)
			if !slices.Equal(b.problems(), []string{want}) || strconv.Itoa(b.Editor.Model.Marks[0].Line) != line {
				t.Errorf("%q has the problems %q, want %q", markdown, b.problems(), want)
			}
		}
	}
}

func TestAnErrorIsInTheLanguageOfTheApp(t *testing.T) {
	b := openTab(t, "#p=edit", nil)
	b.write("lang: zh\ntheme: drak\nAdd a")
	if got := b.problems(); len(got) != 1 || !strings.HasPrefix(got[0], `Line 2: theme "drak": expected`) {
		t.Errorf("the problems are %q", got)
	}
	if !strings.Contains(b.note(), b.T("edit.post.stale")) {
		t.Errorf("the earlier figure is not marked: %q", b.note())
	}
}

func TestThePreviewSaysWhatABrowserCannotDo(t *testing.T) {
	b := openTab(t, "#p=edit", nil)
	for content, want := range map[string]preview.Limit{
		"file: mine.iq":      preview.NoFolder,
		"format: png\nAdd a": preview.PNGAsSVG,
		"load: restart\nobjects: 200000\nworkers: 1000\npoll: 1s\nduration: 20m": preview.Slow,
		"format: gif\nAdd a": preview.GIFAsSVG,
		`{"apiVersion":"v1","kind":"Pod","metadata":{"name":"a"}}`: preview.NoTraces,
		strings.Repeat("Add k{1..900}\n", 20) + "W1 Get":           preview.Slow,
	} {
		b.write(content)
		if !strings.Contains(b.note(), b.T(string(want))) || b.problems() != nil || b.figure != nil {
			t.Errorf("%.30q has the note %q and the problems %q, want %s", content, b.note(), b.problems(), want)
		}
		if got := b.Editor.Model.CodeBlock(); got != figure.Fenced(content) {
			t.Errorf("%.30q is copied as %q", content, got)
		}
	}
}

func TestALargeBlockIsDrawnOnRequest(t *testing.T) {
	b := openTab(t, "#p=edit", nil)
	b.write("code: false\nplayable: false\n" + strings.Repeat("Add k{1..900}\n", 8))
	if b.figure != nil {
		t.Fatal("the block was drawn at once")
	}
	b.click("draw-slowly")
	if b.finishRun(); b.figure == nil {
		t.Errorf("there is no figure: %s %q", b.note(), b.problems())
	}
}

func TestAssertionsKeepTheirLinesAndTheOptionsInABlock(t *testing.T) {
	b := openTab(t, "#p=edit", nil)
	b.write("\n- ```informerscope\n  id: mine\n  step: 1\n  \n  Add a\n  ----\n  q=[b]\n  ```\n")
	if marks := b.Editor.Model.Marks; len(marks) != 1 || marks[0].Line != 8 {
		t.Fatalf("the problems are %q, want one in line 8", b.problems())
	}
	b.click("fill")
	if got, want := b.Editor.Model.Text, "\n- ```informerscope\n  id: mine\n  step: 1\n  \n  Add a\n  ----\n  q=[a]\n  ```\n"; got != want || b.problems() != nil {
		t.Errorf("the text is %q with the problems %q, want %q", got, b.problems(), want)
	}
}

func TestScenariosOpenOnTheirStepsAndBlocksInAPost(t *testing.T) {
	for _, l := range scenarios.List() {
		if b := openTab(t, "#p=edit&step=1&s="+l.ID, nil); b.Editor.Model.InPost() {
			t.Errorf("%s opens in a post", l.ID)
		}
	}
	for draft, want := range map[string]bool{"": true, "Add a\n": true, "id: x\nstep: 1\n\nAdd a\n": true, "id: x\nworkers: W1\n\nAdd a\n": false} {
		b := openTab(t, "#p=edit", map[string]string{editor.TextKey: draft})
		if m := &b.Editor.Model; m.InPost() != want || (b.Head() == nil) != want || !strings.HasPrefix(m.Text, draft) {
			t.Errorf("the draft %q opens as %q, in a post: %v", draft, m.Text, m.InPost())
		}
	}
}

func TestOptionsLeaveTheDiagramThatWouldIgnoreThem(t *testing.T) {
	b := openTab(t, "#p=edit&edit.show=steps", nil)
	if b.write("step: 1\nAdd a"); b.Head() != nil || b.figure == nil {
		t.Errorf("the diagram stays, or there is no figure: %q", b.problems())
	}
	if b.write("Add a"); b.Head() == nil {
		t.Error("the diagram does not return")
	}
	b.do(domtest.Click(t, "data-act", "preview-post", domtest.Find("class", "kick", b.Editor.View().Head)))
	if h, _ := route.Parse(b.CurrentLink()); route.Own(h, route.EditShow) != route.EditPost {
		t.Errorf("the link %s does not name the preview", b.CurrentLink())
	}
}

func TestCopyWarnsOfABrokenBlock(t *testing.T) {
	b := openTab(t, "#p=edit", nil)
	for text, want := range map[string]string{
		"Add tea\nW1 Get":                     "edit.copied",
		"W1 GetAdd tea":                       "edit.copied.broken",
		"theme: drak\nAdd a":                  "edit.copied.broken",
		"Add a\n----\nq=[b]":                  "edit.copied.broken",
		"":                                    "edit.copied.broken",
		strings.Repeat("Add k{1..900}\n", 20): "edit.copied.unchecked",
	} {
		b.do(editor.Typed{Text: text}) // the click comes before the timer of the run
		b.click("copy-block")
		b.do(editor.BlockCopied{OK: true})
		if got := b.Tell(b.Editor.Model.Said); got != b.T(want) {
			t.Errorf("after copying %.30q, the editor says %q, want %q", text, got, b.T(want))
		}
	}
}

func TestAPastedFenceSelectsThePost(t *testing.T) {
	b := openTab(t, "#p=edit&s=first-light", nil)
	if b.write(figure.Fenced("id: retry\n\nAdd a\nW1 Get")); b.figure == nil || b.problems() != nil {
		t.Errorf("there is no figure, or the problems %q", b.problems())
	}
}

func TestCompletionOffersCallsOptionsAndValues(t *testing.T) {
	b := openTab(t, "#p=edit", nil)
	for _, c := range []struct{ text, offers, lacks string }{
		{"A", "Add", "true"},
		{"e", "engine: ", "fail: "},
		{"```informerscope\nstep: 1\nc", "code: ", "step: "},
		{"```informerscope\nstep: 1\nwor", "workers: ", "true"},
		{"step: 1\nA", "AddAfter", "true"},
		{"Add a\nW2 G", "Get", "step: "},
		{"Add a\ns", "step ", "step: "},
		{"figure: d", "deltafifo", "Add"},
		{"lesson: two-fifos\nc", "code: ", "Add"},
		{"lesson: two-fifos\nengine: classic,a", "atomic", "Add"},
		{"lesson: two-fifos\nview: f", "fifo", "Add"},
		{"lesson: first-light\nstep: l", "listed", "Add"},
		{"view: s", "sequence", "Add"},
		{"view: sequence\nl", "lanes: ", "view: "},
		{"view: sequence\nlanes: server c", "cache", "Add"},
		{"code: t", "true", "dark"},
		{"format: w", "svg", "webm"},
		{"screen: tour\nstep: d", "dirty", "last"},
		{"screen: home\nf", "fail: ", "figure: "},
	} {
		b.write(c.text)
		lines := strings.Split(c.text, "\n")
		_, options := b.Complete(len(lines), lines[len(lines)-1])
		has := func(text string) bool {
			return slices.ContainsFunc(options, func(o scenarios.Option) bool { return o.Text == text })
		}
		if !has(c.offers) || has(c.lacks) {
			t.Errorf("after %q, %q is offered: %v, and %q: %v", c.text, c.offers, has(c.offers), c.lacks, has(c.lacks))
		}
	}
}

func TestThePlayerHasTheSourcesOfAPostsPlayer(t *testing.T) {
	assets, err := standalone.ReadSources(web)
	if err != nil {
		t.Fatal(err)
	}
	player, err := preview.ReadPlayer(assets.String(), "")
	if err != nil || !strings.Contains(player.Style, "[data-theme=dark]") || len(player.Fonts) != 2 {
		t.Fatalf("the player lacks its style or its fonts: %v", err)
	}
	whole := string(assets.PlayerWith(""))
	for _, name := range player.Scripts {
		source, err := os.ReadFile("../../../web/" + name)
		code := standalone.WithoutComments(string(source))
		if err != nil || !strings.Contains(whole, code) {
			t.Errorf("%s is not a part of a post's player: %v", name, err)
		}
		whole = strings.Replace(whole, code, "", 1)
	}
	if strings.Contains(whole, "\nfunction ") {
		t.Error("a post's player has a script that the preview lacks")
	}
}
