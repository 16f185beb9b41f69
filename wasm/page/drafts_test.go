package page

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/screen/course"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
)

const (
	exerciseLink = "#p=play&ex=no-extra-pods"
	sampleLink   = "#p=play&program=sample"
)

// waysBack are the ways in which a user leaves the page of a link and returns to it.
var waysBack = map[string]func(b *tab, link string){
	"reload":       func(b *tab, _ string) { b.reload() },
	"back":         func(b *tab, _ string) { b.visit("#s=owns"); b.travel(-1) },
	"link":         func(b *tab, link string) { b.visit("#s=owns"); b.visit(link) },
	"reload, link": func(b *tab, link string) { b.visit("#p=course"); b.reload(); b.visit(link) },
	"another draft": func(b *tab, link string) {
		b.visit("#p=play&program=owns")
		b.appendToProgram("# other")
		b.visit(link)
	},
}

func (b *tab) click(t *testing.T, act string) {
	t.Helper()
	el := b.find("data-act", act)
	if el == nil || el.Has("disabled") {
		t.Fatalf("%s does not offer %s", b.address(), act)
	}
	b.fire(el, "click", "")
}

func (b *tab) program() string { return b.page.Loop.Editor.Text }

func (b *tab) appendToProgram(line string) {
	b.send(stage.LoopAction{Action: loopplay.Type, Value: b.program() + line + "\n"})
}

func (b *tab) applyProgram() { b.send(stage.LoopAction{Action: loopplay.Apply}) }

func (b *tab) wantProgram(t *testing.T, want string) {
	t.Helper()
	if got := b.program(); got != want {
		t.Fatalf("the editor has\n%s\nwant\n%s", got, want)
	}
}

func TestAControllersDraftLastsUntilStartOver(t *testing.T) {
	typed := func(b *tab) { b.appendToProgram("half a li") }
	applied := func(b *tab) { b.appendToProgram("# 100% mine & 我的"); b.applyProgram() }
	for name, c := range map[string]struct {
		link, startOver string
		edit            func(*tab)
	}{
		"typed":   {exerciseLink, "anew", typed},
		"refused": {exerciseLink, "anew", func(b *tab) { typed(b); b.applyProgram() }},
		"tested":  {exerciseLink, "anew", applied},
		"both":    {exerciseLink, "anew", func(b *tab) { applied(b); typed(b) }},
		"sample":  {sampleLink, "start-over", typed},
	} {
		for way, leaveAndReturn := range waysBack {
			t.Run(name+"/"+way, func(t *testing.T) {
				b := openTab(c.link)
				original := b.program()
				c.edit(b)
				edited := b.program()
				leaveAndReturn(b, c.link)
				b.wantProgram(t, edited)
				b.click(t, c.startOver)
				b.wantProgram(t, original)
				leaveAndReturn(b, c.link)
				b.wantProgram(t, original)
			})
		}
	}
}

func TestTheModeReturnsToTheUsersOwnController(t *testing.T) {
	b := openTab(sampleLink)
	b.appendToProgram("# applied")
	b.applyProgram()
	b.appendToProgram("# typed")
	own := b.program()
	b.visit(sampleLink)
	b.wantProgram(t, loopplay.Source(loopplay.Sample))
	b.visit("#p=play")
	b.reload()
	b.click(t, "loop")
	b.wantProgram(t, own)
}

func TestAnExercisesCallsAreKept(t *testing.T) {
	const link = "#p=play&ex=two-hold-a"
	for way, leaveAndReturn := range waysBack {
		b := openTab(link)
		b.send(playground.RunCommand{Command: sim.Command{Verb: "Add", Key: "a"}})
		leaveAndReturn(b, link)
		if h := b.page.Hash; h.Inline != "Add a" || h.Step != 1 {
			t.Errorf("%s leads to %s", way, h)
		}
	}
}

func TestOtherLinksAndTheSolutionLeaveADraftAlone(t *testing.T) {
	friend := openTab(exerciseLink)
	starter := friend.program()
	friend.appendToProgram("# a friend's")
	friend.applyProgram()

	b := openTab(exerciseLink)
	b.appendToProgram("# mine")
	mine := b.program()
	b.click(t, "solve")
	for link, want := range map[string]string{friend.address(): friend.program(), exerciseLink + "&embed": starter, exerciseLink + "&present=1": starter} {
		b.visit("#p=course")
		b.visit(link)
		b.send(stage.Proceed{})
		b.wantProgram(t, want)
	}
	b.visit("#p=course")
	b.visit(exerciseLink)
	b.wantProgram(t, mine)
}

func TestResettingTheProgressErasesDraftsUntilUndo(t *testing.T) {
	b := openTab("#p=quiz&of=queue")
	b.send(quizzed(1)...)
	b.visit(exerciseLink)
	b.appendToProgram("# mine")
	mine := b.program()
	b.visit("#p=course")
	b.send(course.ForgetAll{})
	for key, value := range b.storage {
		if value != "" {
			t.Errorf("%s is still stored", key)
		}
	}
	b.send(course.UndoReset{})
	b.visit(exerciseLink)
	b.wantProgram(t, mine)
}

func TestTheEditorKeepsItsDraft(t *testing.T) {
	const link, mine = "#p=edit", "id: mine\n\nAdd a\n"
	for way, leaveAndReturn := range waysBack {
		b := openTab(link)
		example := b.page.Editor.Model.Text
		wantText := func(after, want string) {
			t.Helper()
			if got := b.page.Editor.Model.Text; got != want {
				t.Fatalf("%s: after %s, the text is %q, want %q", way, after, got, want)
			}
		}
		b.send(editor.Typed{Text: mine}) // no timer fires
		leaveAndReturn(b, link)
		wantText("typing", mine)

		b.visit("#p=edit&s=first-light")
		b.visit(link)
		wantText("reading a lesson", mine)

		b.visit("#p=edit&s=first-light")
		b.send(editor.Typed{Text: "id: another\n"})
		b.wait(time.Second)
		b.chooseDraft(t, "mine")
		wantText("editing a lesson", mine)

		b.click(t, "edit-start-over")
		leaveAndReturn(b, link)
		wantText("Start over", example)
		b.chooseDraft(t, "mine")
		wantText("undoing Start over", mine)
	}
}

func TestAQuizKeepsItsPosition(t *testing.T) {
	for _, link := range []string{"#p=quiz&of=queue", "#p=quiz&of=class-queue&seed=3", "#p=quiz&of=queue&present=1"} {
		for way, leaveAndReturn := range waysBack {
			b := openTab(link)
			b.send(append(quizzed(0, 1), quiz.Answer{Option: 1})...)
			want := b.page.Quiz.Model
			leaveAndReturn(b, link)
			if got := b.page.Quiz.Model; !reflect.DeepEqual(got, want) {
				t.Fatalf("%s, %s: the quiz is %v, want %v", link, way, got, want)
			}
			b.click(t, "quiz-start-over")
			leaveAndReturn(b, link)
			if got := b.page.Quiz.Model; len(got.Picked) > 0 || got.Seed != want.Seed {
				t.Errorf("%s, %s: after Start over, the quiz is %v", link, way, got)
			}
		}
	}
}

func TestAFinishedQuizKeepsItsResultAndCountsOnce(t *testing.T) {
	const link = "#p=quiz&of=queue"
	b := openTab(link)
	b.send(quizzed(1, 0, 0, 0, 0, 0, 0, 0)...)
	b.reload()
	if right, times := b.page.Quiz.Model.Right(), b.page.Course.TimesTaken("queue"); right != 7 || times != 1 {
		t.Errorf("after a reload, %d answers are right in %d attempts, want 7 in 1", right, times)
	}
	b.visit(link)
	if q := b.page.Quiz.Model; q.Seed != 2 || q.At != 0 {
		t.Errorf("the link opens question %d of seed %d, want a new quiz", q.At, q.Seed)
	}
}

func TestADamagedAttemptStartsANewQuiz(t *testing.T) {
	for _, damage := range [][2]string{{"{", ""}, {`"at":1`, `"at":9`}, {`"at":1`, `"at":-1`}, {"[0]", "[9]"}, {"/", "/gone-"}} {
		const key = "informerscope.quiz.queue"
		b := openTab("#p=quiz&of=queue")
		b.send(quizzed(0)...)
		b.storage[key] = strings.Replace(b.storage[key], damage[0], damage[1], 1)
		b.reload()
		if q := b.page.Quiz.Model; len(q.Picked) > 0 || len(q.Questions) == 0 {
			t.Errorf("%s opens as %v", b.storage[key], q)
		}
	}
}
