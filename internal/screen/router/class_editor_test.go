package router_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/export"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/domtest"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/server/room"
)

const ownQuestion = "Add tea\n? next Who takes tea? => W1 | nobody\nW1 Get\nW1 Done\n"

// openEditor opens the editor with both previews, for the presenter of a class or for a user without one.
func openEditor(t *testing.T, inClass bool, link string) (*classroom, *inRoom) {
	c := &classroom{t: t, room: room.New("ABC234", "the-secret"), now: start}
	p := &inRoom{storage: map[string]string{}, Router: playerIn(func(string) string { return "" })}
	if inClass {
		p = c.enter(true, "#s=first-light")
	}
	p.Editor.Figures = &figure.Host{Record: export.Record, Screen: export.Screen}
	c.says(p, screen.Opened{Hash: link})
	return c, p
}

func (c *classroom) writes(p *inRoom, text string) {
	c.says(p, editor.Typed{Text: text, Line: 1})
	for p.HasTimer("edit") {
		c.says(p, effect.Rang{Name: "edit"})
	}
}

// checkShownScenario checks that the editor's scenario, run as its link says, gives the steps on the stage.
func checkShownScenario(t *testing.T, p *inRoom, steps int) {
	t.Helper()
	app := p
	text, _ := app.Editor.ShownScenario()
	if app.Head() == nil || app.Editor.Model.InPost() {
		t.Fatalf("%q is not on the stage", app.Editor.Model.Text)
	}
	l, err := files.Parse("", text)
	if err != nil {
		t.Fatalf("%q: %v", text, err)
	}
	link, _ := route.Parse(app.CurrentLink())
	if link.Engine == "" {
		link.Engine = l.Engines[len(l.Engines)-1]
	}
	got, err := l.On(link.Queue).Run(link.Engine)
	shown := app.Head().Run
	isSame := func(a, b scenarios.Step) bool {
		return a.Label == b.Label && a.To == b.To && (a.Gate == nil) == (b.Gate == nil)
	}
	if err != nil || got.On() != shown.On() || !slices.EqualFunc(got.Steps, shown.Steps, isSame) || len(shown.Steps) != steps+1 {
		t.Errorf("%q gives %+v, %v; the stage shows %+v, and should have %d steps", text, got, err, shown.Steps, steps)
	}
}

func TestPresentingTheEditorPlaysItsStarterText(t *testing.T) {
	_, p := openEditor(t, true, "#p=edit")
	checkShownScenario(t, p, 4)
	_, p = openEditor(t, false, "#p=edit&present=1")
	checkShownScenario(t, p, 4)

	c, p := openEditor(t, false, "#p=edit")
	for range 2 {
		if text, _ := p.Editor.ShownScenario(); text != "" || !p.Editor.Model.InPost() {
			t.Fatalf("without an audience, the stage shows %q", text)
		}
		c.says(p, screen.Key{Name: "p"})
		checkShownScenario(t, p, 4)
		c.says(p, screen.Key{Name: "PageDown"})
		if p.Head().Step != 1 {
			t.Errorf("PgDn leads to step %d", p.Head().Step)
		}
		c.says(p, screen.Key{Name: "p"})
	}
}

func TestAPresentedEditorPlaysEveryKindOfBlock(t *testing.T) {
	lessonSteps := len(scenarios.Find("three-adds-one-job").Items) - 1
	for _, row := range []struct {
		text, engine, queue string
		steps               int
	}{
		{text: ownQuestion, steps: 3},
		{text: "step: 1\ntheme: dark\n\n" + ownQuestion, steps: 3},
		{text: "id: retry\n" + ownQuestion, steps: 3},
		{text: "Some text.\n\n> ```informerscope\n> code: true\n> Add a\n> W1 Get\n> ```\nMore.\n", steps: 2},
		{text: "```informerscope\nalt: x\nengine: classic\ncreate a\n```\n", engine: "classic", steps: 1},
		{text: "engines: classic atomic\nengine: classic\n\ncreate a\n", engine: "classic", steps: 1},
		{text: "queue: priority\nstep: 1\n\nAdd a\n", queue: "priority", steps: 1},
		{text: "lesson: three-adds-one-job\nstep: 2\n", steps: lessonSteps},
	} {
		c, p := openEditor(t, true, "#p=edit")
		c.writes(p, row.text)
		checkShownScenario(t, p, row.steps)
		run := p.Head().Run
		if row.engine != "" && run.Engine != row.engine || row.queue != "" && run.Lesson.Queue() != row.queue {
			t.Errorf("%q runs on %s with %s", row.text, run.Engine, run.Lesson.Queue())
		}
	}
}

func TestAMistakeLeavesTheLastRunOnTheStage(t *testing.T) {
	c, p := openEditor(t, true, "#p=edit")
	c.writes(p, ownQuestion)
	for _, text := range []string{ownQuestion + "Ad", "Add a\nW1 Done\n", "lesson: first-li", "stpe: 1\nAdd a\n", "```informerscope\nAdd a\n", ""} {
		c.writes(p, text)
		if shown, _ := p.Editor.ShownScenario(); shown != ownQuestion || p.Editor.Model.Marks == nil {
			t.Errorf("after %q, the stage shows %q, and the editor has the problems %v", text, shown, p.Editor.Model.Marks)
		}
		checkShownScenario(t, p, 3)
	}
	c.writes(p, "screen: quiz")
	if shown, _ := p.Editor.ShownScenario(); shown != "" || !p.Editor.Model.InPost() {
		t.Errorf("for a block without steps, the stage shows %q", shown)
	}
}

func TestTheShownScenarioHasItsTranslation(t *testing.T) {
	c, p := openEditor(t, true, "#p=edit")
	c.writes(p, "Add a\n@one One key.\n")
	c.says(p, editor.Translate{})
	for _, row := range []struct{ typed, want string }{{p.Editor.Model.Prose, ""}, {"# one\n一个 key。\n", "# one\n一个 key。\n"}, {"# none\n没有。\n", ""}} {
		c.says(p, editor.TypedTranslation{Text: row.typed})
		c.says(p, effect.Rang{Name: "edit"})
		if _, prose := p.Editor.ShownScenario(); prose != row.want {
			t.Errorf("after %q, the translation is %q", row.typed, prose)
		}
	}
	c.writes(p, "lesson: first-light")
	if _, prose := p.Editor.ShownScenario(); !strings.Contains(prose, scenarios.Find("first-light").Text("zh", "title")) {
		t.Errorf("the translation of a lesson is %q", prose)
	}
}

// plainShell renders every part at once.
type plainShell struct{ screen.Shell }

func (plainShell) Part(_ string, _ func() any, render func() *dom.Node) *dom.Node { return render() }

func editorText(p *inRoom) string {
	p.Shell = plainShell{}
	v := p.Editor.View()
	return domtest.Text(dom.Div().Body(v.Head, v.Question).Append(v.Side...).Append(v.Transport...))
}

func TestAPresentedEditorAsksItsQuestions(t *testing.T) {
	for _, row := range []struct {
		inClass bool
		link    string
	}{{true, "#p=edit"}, {true, "#p=edit&present=1"}, {false, "#p=edit&present=1"}} {
		c, p := openEditor(t, row.inClass, row.link)
		app := p
		press := func(key string, step int, asks bool) {
			t.Helper()
			c.says(p, screen.Key{Name: key})
			if app.Head().Step != step || app.QuestionOpen() != asks || asks && !strings.Contains(editorText(p), "nobody") {
				t.Fatalf("%+v: after %s, step %d, asks %v: %s", row, key, app.Head().Step, app.QuestionOpen(), editorText(p))
			}
		}
		c.writes(p, "alt: x\n"+ownQuestion)
		press("PageDown", 1, false)
		press("PageDown", 1, true)
		press("PageDown", 2, false)
		if !app.HasVerdict() {
			t.Errorf("%+v: the answer is not shown", row)
		}
		press("PageUp", 1, false)
		press("PageDown", 1, true)
		press("1", 2, false)
		press("PageDown", 3, false)
		press("PageDown", 3, false)

		c.writes(p, "alt: x\n"+strings.Replace(ownQuestion, "Who takes", "Who gets", 1))
		press("PageDown", 1, false)
		press("PageDown", 1, true)
	}
}

func TestAPresentationWithoutARunSaysWhy(t *testing.T) {
	c, p := openEditor(t, false, "#p=edit")
	c.writes(p, "Add a\nAd b\n")
	c.says(p, screen.Key{Name: "p"})
	c.says(p, screen.Key{Name: "PageDown"})
	v := p.Editor.View()
	if head := domtest.Text(v.Head); !strings.Contains(head, `"Ad"`) || v.Class != " in-post" {
		t.Errorf("the heading is %q, and the class %q does not hide the stage", head, v.Class)
	}
}

func TestAnEditorWithoutAnAudienceAsksNothing(t *testing.T) {
	c, p := openEditor(t, false, "#p=edit&s=first-light")
	c.writes(p, ownQuestion) // the cursor is on the step before the question
	c.says(p, screen.Key{Name: "PageDown"})
	if app := p; app.Head().Step != 2 || app.HasVerdict() {
		t.Errorf("step %d, verdict %v", app.Head().Step, app.HasVerdict())
	}
}
