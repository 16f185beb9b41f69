package page

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course"
	"github.com/informerscope/informerscope/internal/screen/drafts"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/domtest"
)

// These tests use several tabs of one browser.

const editorLink = "#p=edit&edit.show=steps"

func (b *tab) finishLesson(id string) {
	b.visit("#s=" + id)
	for !b.page.Head().Last() {
		b.send(screen.Key{Name: "ArrowRight"}, quiz.Answer{})
	}
}

func (b *tab) wantLessons(t *testing.T, want ...string) {
	t.Helper()
	var got []string
	for id := range b.newTab("#p=course").page.Course.Progress().Lessons {
		got = append(got, id)
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		t.Errorf("the completed lessons are %q, want %q", got, want)
	}
}

// draftRows returns the rows of the menu Drafts.
func (b *tab) draftRows() (rows []*dom.Node) {
	b.send(screen.StorageChanged{})
	if menu := b.find("id", "drafts"); menu != nil {
		return menu.Children()[0].Children()
	}
	return nil
}

// draftButton clicks a button of the first row that has a text.
func (b *tab) draftButton(t *testing.T, act, text string) {
	t.Helper()
	rows := b.draftRows()
	for _, row := range rows {
		if strings.Contains(domtest.Text(row), text) {
			b.send(domtest.Click(t, "data-act", act, row))
			return
		}
	}
	t.Fatalf("no draft has %q: %s", text, domtest.Text(rows...))
}

func (b *tab) chooseDraft(t *testing.T, text string) {
	t.Helper()
	b.draftButton(t, "draft-open", text)
}

// wantDrafts checks the start of each row, newest first.
func (b *tab) wantDrafts(t *testing.T, want ...string) {
	t.Helper()
	var got []string
	for _, row := range b.draftRows() {
		got = append(got, domtest.Text(row.Children()[0].Children()[0]))
	}
	if !slices.Equal(got, want) {
		t.Errorf("the drafts are %q, want %q", got, want)
	}
}

// typeKeys appends to the editor's text, key by key.
func (b *tab) typeKeys(keys string) {
	for _, key := range keys {
		b.send(editor.Typed{Text: b.page.Editor.Model.Text + string(key)})
	}
}

func (b *tab) typeAnew(keys string) {
	b.send(editor.Typed{})
	b.typeKeys(keys)
}

func (b *tab) wantText(t *testing.T, text, translation string) {
	t.Helper()
	if got := b.page.Editor.Model; got.Text != text || got.Prose != translation {
		t.Errorf("the editor has %q and %q, want %q and %q", got.Text, got.Prose, text, translation)
	}
}

func TestTabsAddToOneProgress(t *testing.T) {
	a := openTab("#p=course")
	b := a.newTab("#p=course")
	b.finishLesson("first-light")
	a.finishLesson("three-adds-one-job")
	b.finishLesson("two-fifos")
	a.wantLessons(t, "first-light", "three-adds-one-job", "two-fifos")
}

func TestAnOpenTabDoesNotUndoAReset(t *testing.T) {
	a := openTab("#p=course")
	a.finishLesson("first-light")
	recap := a.newTab("#p=recap")
	a.newTab("#p=course").send(course.ForgetAll{})
	for _, b := range []*tab{a, recap} {
		b.send(screen.StorageChanged{}, b.size)
	}
	if got := a.storage["informerscope.done"]; got != "" {
		t.Errorf("after a reset, the progress is %q", got)
	}
	a.finishLesson("two-fifos")
	a.wantLessons(t, "two-fifos")
}

func TestTabsShareAnAttemptAtAQuiz(t *testing.T) {
	const link = "#p=quiz&of=queue"
	a := openTab(link)
	b, deaf := a.newTab(link), a.newTab(link)
	a.send(quizzed(0, 1, 0)...)
	b.send(screen.StorageChanged{})
	deaf.send(quiz.Answer{Option: 1})
	for name, tab := range map[string]*tab{"open": b, "outdated": deaf, "new": a.newTab(link)} {
		if got := tab.page.Quiz.Model.Picked; !slices.Equal(got, []int{0, 1, 0}) {
			t.Errorf("the %s tab has the answers %v", name, got)
		}
	}
	b.visit("#p=course")
	b.send(course.ForgetAll{})
	a.send(screen.StorageChanged{})
	a.send(quizzed(1)...)
	if got := a.newTab(link).page.Quiz.Model.Picked; !slices.Equal(got, []int{1}) {
		t.Errorf("after a reset and one answer, the answers are %v", got)
	}
}

func TestTwoEditorsKeepBothTexts(t *testing.T) {
	for _, hears := range []bool{true, false} {
		a := openTab(editorLink)
		a.typeAnew("Add shop/")
		b := a.newTab(editorLink)
		b.wantText(t, "Add shop/", "")
		for _, keys := range [][2]string{{"we", "ca"}, {"b", "rt"}} {
			b.typeKeys(keys[1])
			if hears {
				a.send(screen.StorageChanged{})
			}
			a.typeKeys(keys[0])
		}
		a.newTab(editorLink).wantDrafts(t, "Add shop/web", "Add shop/cart")
		b.reload()
		b.wantText(t, "Add shop/cart", "")
	}
}

func TestAnOpenEditorKeepsTheTextThatAnotherTabChanges(t *testing.T) {
	a := openTab(editorLink)
	a.typeAnew("Add one")
	a.newTab(editorLink).send(editor.Typed{Text: "Add two"})
	a.wantDrafts(t, "Add one", "Add two")
	a.reload()
	a.wantText(t, "Add one", "")
}

func TestNothingThatReplacesTheTextHidesADraft(t *testing.T) {
	b := openTab(editorLink)
	b.typeAnew("Add typed")
	for _, name := range []string{"first", "second"} {
		b.file = "Add " + name
		b.visit("#p=edit&src=" + name + ".iq")
		b.wait(time.Second)
		b.typeKeys("-link")
	}
	b.file = "Add dropped"
	b.send(files.FileChosen{Name: "mine.iq", Size: len(b.file)})
	b.wait(time.Second)
	b.send(editor.Typed{Text: "W1 Get # pasted"})
	b.click(t, "edit-start-over")
	b.typeAnew("Add typed on")

	b = b.newTab(editorLink)
	b.wantDrafts(t, "Add typed on", "W1 Get # pasted", "Add dropped", "Add second-link", "Add first-link", "Add typed")
	b.chooseDraft(t, "first-link")
	b.wantText(t, "Add first-link", "")
	b.click(t, "edit-start-over")
	b.newTab(editorLink).wantText(t, b.page.Editor.Model.Text, "")
}

func TestTheOldestDraftMakesRoom(t *testing.T) {
	b := openTab(editorLink)
	var want []string
	for n := range drafts.Limit + 2 {
		want = slices.Insert(want, 0, fmt.Sprint("Add k", n))
		b.send(editor.Typed{Text: want[0]})
		b.wait(time.Second)
		b.click(t, "edit-start-over")
	}
	b.wantDrafts(t, want[:drafts.Limit]...)
}

func TestADeletedDraftStaysDeleted(t *testing.T) {
	a := openTab(editorLink)
	a.typeAnew("Add private")
	b := a.newTab(editorLink)
	b.click(t, "edit-start-over")
	b.draftButton(t, "draft-delete", "private")
	a.send(screen.StorageChanged{})
	a.visit("#p=course")
	a.visit(editorLink)
	a.wait(time.Second)
	a.newTab(editorLink).wantDrafts(t)
	b.chooseDraft(t, "private") // its row is still there, in case the click was a mistake
	a.wantDrafts(t, "Add private")
}

func TestAnAudienceSeesNoDraftOfAnotherTab(t *testing.T) {
	a := openTab(editorLink)
	example := a.page.Editor.Model.Text
	a.typeAnew("Add private")
	a.newTab(editorLink+"&present=1").wantText(t, example, "")
	a.newTab(editorLink+"&embed").wantText(t, example, "")
}

// Tabs of earlier versions hold these keys. Never change them.
func TestTheDraftsOfATabMoveToTheList(t *testing.T) {
	const last, earlier, translation = "id: last\n\nAdd a\n@owed a waits.\n", "id: earlier\n\nAd b\n", "# owed\na 在等。\n"
	for _, id := range []string{"last", "earlier", "gone"} {
		for _, isFull := range []bool{false, true} {
			b := openTab("#p=course")
			b.session["informerscope.draft"] = last
			b.session["informerscope.draft.earlier"] = earlier
			b.session["informerscope.draft.prose"] = id + "\n" + translation
			b.isFull = isFull
			b.visit(editorLink)
			b.isFull = false
			b.reload()
			of := map[string]string{id: translation}
			b = b.newTab(editorLink)
			b.wantText(t, last, of["last"])
			b.chooseDraft(t, "earlier")
			b.wantText(t, earlier, of["earlier"])
			if id == "gone" {
				b.chooseDraft(t, id)
				b.wantText(t, "id: gone\n", translation)
			}
		}
	}
}

func TestFullStorageIsReported(t *testing.T) {
	b := openTab(editorLink)
	says := func(key string) bool { return strings.Contains(domtest.Text(b.root), b.page.T(key)) }
	b.typeAnew("Add a")
	b.isFull = true
	b.typeKeys("\nAdd b")
	if b.reload(); !says("edit.unsaved") {
		t.Error("the editor does not say that its draft is not saved")
	}
	b.wantText(t, "Add a\nAdd b", "")
	b.isFull = false
	b.typeKeys("c")
	if b.reload(); says("edit.unsaved") {
		t.Error("the editor says that a saved draft is not saved")
	}
	b.newTab(editorLink).wantDrafts(t, "Add a · Add bc", "Add a")

	b.isFull = true
	if b.send(router.Language{To: "en"}); says("storage.refused") {
		t.Error("a setting is reported as lost work")
	}
	if b.finishLesson("first-light"); !says("storage.refused") {
		t.Error("lost progress is not reported")
	}
}

func TestTwoTabsKeepBothVersionsOfAController(t *testing.T) {
	for _, link := range []string{exerciseLink, sampleLink} {
		a := openTab(link)
		b := a.newTab(link)
		for range 3 {
			a.appendToProgram("# apple")
			b.appendToProgram("# banana")
		}
		c := a.newTab(link)
		c.wantProgram(t, b.program())
		if link == sampleLink && c.find("id", "drafts") == nil {
			c.click(t, "show-code")
		}
		c.wantDrafts(t, "… · # banana · # banana · # banana", "… · # apple · # apple · # apple")
		c.chooseDraft(t, "apple")
		c.wantProgram(t, a.program())
		c.reload()
		c.wantProgram(t, a.program())
	}
}

func TestStartOverLeavesAnExercisesCallsAsADraft(t *testing.T) {
	const link = "#p=play&ex=two-hold-a"
	b := openTab("#p=course")
	b.storage["informerscope.exercise.two-hold-a"] = "z=Add+a" // as earlier versions have stored it
	b.visit(link)
	b.click(t, "anew")
	b.send(playground.RunCommand{Command: sim.Command{Verb: "Add", Key: "b"}})
	b.chooseDraft(t, "Add a")
	if h := b.page.Hash; h.Inline != "Add a" || h.Step != 1 {
		t.Errorf("the draft opens as %s", h)
	}
	b.wantDrafts(t, "Add b", "Add a")
}
