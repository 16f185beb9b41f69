package editor

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/domtest"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

const twoSteps = "id: x\nworkers: W1\n\nAdd a\n----\nq=[a]\n\n@owed a waits.\n\nAdd b\n"

// host records the effects of an editor, as a browser tab would.
type host struct {
	Screen
	t       *testing.T
	env     Env
	timers  map[string]bool
	area    string
	cursor  int
	run     *scenarios.Run
	step    int
	request Compress
}

func newHost(t *testing.T) *host {
	say := text.For("en").Text
	h := &host{t: t, timers: map[string]bool{}}
	h.Screen = Screen{Model: &Model{}, Teller: tell.Teller{Say: say, Lang: "en"}}
	h.send(Open{})
	return h
}

func (h *host) send(msg any) {
	for _, e := range h.Update(h.env, msg) {
		switch e := e.(type) {
		case effect.Timer:
			h.timers[e.Name] = e.After >= 0
		case SetText:
			h.area = e.Text
		case MoveCursor:
			h.cursor = e.Line
		case Show:
			h.run = e.Run
		case ShowLine:
			h.step = StepAt(h.run, e.Line)
		case Compress:
			h.request = e
		}
	}
}

func (h *host) fire(timer string, msg any) {
	if h.timers[timer] {
		delete(h.timers, timer)
		h.send(msg)
	}
}

// pause lets each running timer fire once.
func (h *host) pause() {
	h.fire(RunTimer, Run{})
	h.fire(ShareTimer, Share{})
}

func (h *host) write(text string) {
	h.send(Typed{text, 1})
	h.pause()
}

func (h *host) click(attribute, value string) {
	h.t.Helper()
	h.send(domtest.Click(h.t, attribute, value, h.View()))
}

func (h *host) wantText(want string) {
	h.t.Helper()
	if got := domtest.Text(h.View()); !strings.Contains(got, want) {
		h.t.Errorf("the editor lacks %q: %s", want, got)
	}
}

func TestAnEmptyEditorRunsAFourLineBlock(t *testing.T) {
	h := newHost(t)
	if _, _, carried := h.Carried(); h.run == nil || len(h.Marks) > 0 || carried {
		t.Fatalf("the example has %d problems, and the link carries it: %v", len(h.Marks), carried)
	}
	if h.area != "Add tea\nW1 Get\nAdd tea\nW1 Done\n" {
		t.Errorf("the editor opens on:\n%s", h.area)
	}
	h.Teller.Say = text.For("zh").Text
	h.write(twoSteps)
	if h.send(LanguageChanged{}); h.Text != twoSteps {
		t.Errorf("a change of language replaced the user's text with:\n%s", h.Text)
	}
}

func TestAnInvalidTextKeepsTheDiagramAndLeadsToItsLine(t *testing.T) {
	h := newHost(t)
	h.write(twoSteps)
	if h.send(Cursor{10}); h.step != 2 {
		t.Errorf("line 10 shows step %d, want 2", h.step)
	}
	valid := h.run
	h.write(twoSteps + "\nnonsense\n")
	h.click("data-line", "12")
	if h.run != valid || h.Shown || h.cursor != 12 {
		t.Errorf("the diagram changed: %v; Shown is %v; the cursor is at line %d", h.run != valid, h.Shown, h.cursor)
	}
	if got := h.Annotations(h.Teller, 0); !strings.HasPrefix(got, "0\n12 ") {
		t.Errorf("the annotations are %q, want one for line 12", got)
	}
	h.click("data-act", "fill")
	h.wantText(h.Teller.Say("edit.fill.not"))
}

func TestFillCorrectsTheAssertionsThatRunAllReports(t *testing.T) {
	h := newHost(t)
	h.write(strings.Replace(twoSteps, "q=[a]", "q=[b]", 1))
	h.click("data-act", "run-all")
	if len(h.Ran) != len(h.File.Sides())+1 || h.Ran[0].Wrong != 1 || h.Ran[len(h.Ran)-1].Other == nil {
		t.Fatalf("the results are %+v, want a failure on each engine and then the other queue", h.Ran)
	}
	if len(h.Marks) != len(h.File.Sides()) {
		t.Errorf("%d problems, want one for each engine and none for the other queue", len(h.Marks))
	}
	h.click("data-act", "fill")
	if !strings.Contains(h.area, "q=[a]") || len(h.Marks) > 0 || len(h.Ran) > 0 {
		t.Errorf("after Fill there are %d problems and %d results in:\n%s", len(h.Marks), len(h.Ran), h.area)
	}
}

// manyKeys returns steps whose work grows with the number of keys in the queue.
func manyKeys() (steps string) {
	for i := range 300 {
		steps += "\nAdd k" + strconv.Itoa(i) + "\n"
	}
	return steps
}

func TestALongRunYieldsAndCanBeStopped(t *testing.T) {
	h := newHost(t)
	example := h.run
	h.write("id: x\nworkers: W1\n" + manyKeys())
	first, _ := h.Running()
	h.pause()
	if second, running := h.Running(); !running || first == 0 || second <= first {
		t.Fatalf("two batches reach the steps %d and %d; still running: %v", first, second, running)
	}
	h.click("data-act", "edit-stop")
	if _, running := h.Running(); running || h.timers[RunTimer] || h.run != example {
		t.Errorf("after Stop: running %v, timers %v", running, h.timers)
	}
}

func TestANewTranslationStartsWithTheEnglish(t *testing.T) {
	h := newHost(t)
	h.write(twoSteps)
	h.click("data-act", "beside")
	if !strings.Contains(h.Prose, "a waits.") || h.draft().With != "" {
		t.Errorf("a new translation starts with %q, and its draft has %q", h.Prose, h.draft().With)
	}
}

func TestTheUserCannotReplaceATranslationThatIsBeingFetched(t *testing.T) {
	h := newHost(t)
	h.send(Open{Text: twoSteps, Origin: "mine.iq"})
	h.Asks = true
	h.send(Translate{})
	h.send(TypedTranslation{"# owed\nx"})
	if h.Prose != "" || !domtest.Find("id", TranslationID, h.View()).Has("readonly") {
		t.Errorf("during the fetch the translation is %q, or can be edited", h.Prose)
	}
	h.send(FetchedTranslation{Name: "mine.zh.md", Error: "Failed to fetch"})
	h.wantText("mine.zh.md exists: Failed to fetch")
}

func TestTheLinkTakesOnlyTheCompressionOfTheCurrentText(t *testing.T) {
	h := newHost(t)
	h.write(twoSteps)
	outdated := Compressed{N: h.request.N, Text: "old"}
	want := func(want string) {
		t.Helper()
		if got, _, _ := h.Carried(); got != want {
			t.Errorf("the link carries %q, want %q", got, want)
		}
	}
	h.send(Typed{twoSteps + "\nAdd c\n", 1})
	h.send(outdated)
	want("")
	h.pause()
	h.send(outdated)
	want("")
	h.send(Compressed{N: h.request.N, Text: "new"})
	want("new")
}

func TestCompletionOffersTheStateOnlyBelowUnchangedLines(t *testing.T) {
	h := newHost(t)
	offersState := func() bool {
		_, options := scenarios.Complete("en", h.Place(12, "q", h.run, timeline.Played(h.run)))
		return slices.ContainsFunc(options, func(o scenarios.Option) bool { return o.Text == "q=[a b]" })
	}
	h.write(twoSteps + "----\n")
	if h.write(twoSteps + "----\nq"); !offersState() {
		t.Error("below Add b, q=[a b] is not offered")
	}
	if h.write(strings.Replace(twoSteps, "Add a", "Add c", 1) + "----\nq"); offersState() {
		t.Error("q=[a b] is offered after a line above has changed")
	}
}
