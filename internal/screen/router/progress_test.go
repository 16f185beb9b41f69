package router_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/progress"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/search"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

func TestTheCourseFindsInAnyCaseAndLanguage(t *testing.T) {
	for query, want := range map[string]string{
		"RESYNC REPAIRS":              "resync-repairs-nothing",
		"s02":                         "dirty-and-processing",
		scenarios.Find("S04").Place(): "pipeline-under-load",
		"One KEY, in":                 "dirty-and-processing",
		"k/k#27784":                   "touching-the-cache",
		"动了缓存":                        "touching-the-cache",
		"  watch CLOSE ":              "watch-ends",
		// what people call things that a title does not name
		"DeletedFinalStateUnknown":     "delete-never-seen",
		"dfsu":                         "panic-ends-it",
		"tombstone":                    "delete-never-seen",
		"leader election":              "lost-lease",
		"WatchList":                    "streaming-start",
		"finalizer":                    "finalizers",
		"debounce":                     "three-adds-one-job",
		"410":                          "gone-relist",
		"stale":                        "own-write",
		"obj.(*v1.Pod)":                "panic-ends-it",
		"AddRateLimited":               "forget-and-done",
		"合并":                           "pipeline-under-load",
		"选主":                           "warm-standby",
		"nothing is merged on the way": "two-fifos", // a reason for an answer
		// what a reader searched for in vain
		"transform error": "transform-fails", "SetTransform": "transform-drops", "managedFields": "transform-drops", "strip fields": "transform-drops",
		"ghost": "resync-repairs-nothing", "serial": "slow-handler", "concurrently": "slow-handler", "phase": "nobody-saw", "Pending Running": "nobody-saw",
		"order of deletes": "delete-never-seen", "OOM": "list-or-stream", "out of memory": "list-or-stream", "crash loop": "worker-panics",
		"AddWithOpts": "raised-and-last", "starvation": "starved", "infinite loop": "dirty-and-processing", "hot loop": "dirty-and-processing",
		"requeue immediately": "dirty-and-processing", "Requeue: true": "requeue-true", "Add in reconcile": "dirty-and-processing",
		"filter": "resync-is-not-relist", "predicate": "resync-repairs-nothing", "same resourceVersion": "gone-relist", "no change": "resync-is-not-relist",
		"Unauthorized": "forbidden", "401": "forbidden", "sync timeout": "forbidden", "WatchErrorHandler": "forbidden", "run twice": "late-index",
		"restart informer": "late-index", "start again": "late-index", "stop informer": "late-index", "stop and start": "late-index",
		"Forget heap": "forget-and-done", "Forget ready time": "add-does-not-cancel", "index panic": "index-fails", "too large resource version": "too-large",
		"AddEventHandlerWithResyncPeriod": "resync-asked-late", "WithResyncPeriod": "resync-asked-late", "WithDefaultResync": "resync-asked-late",
		"stuck": "the-bypass", "key stuck": "forgotten-done", "key hangs": "the-bypass", "requeued": "dirty-and-processing", "duplicate": "three-adds-one-job",
		"data race": "touching-the-cache", "deadlock": "drain-leaves-work", "type assertion": "panic-ends-it", "intermediate state": "nobody-saw",
		"mutating": "touching-the-cache", "hot object": "one-hot-key", "created and deleted during gap": "nobody-saw", "blocks": "slow-handler",
		"impossible sequence": "same-name", "does informer report every change": "nobody-saw", "modify cached object": "touching-the-cache",
		"key waits 16 minutes": "the-bypass", "factory WaitForCacheSync": "forbidden", "equal resourceVersion": "resync-repairs-nothing",
		"token expired": "forbidden", "AddEventHandler after start": "late-handler", "p1 p2 p3 deleted": "delete-never-seen", "errors list or watch": "watch-again",
		"token bucket": "everyone-waits", "expectations": "own-write", "drain hangs": "drain-leaves-work", "metrics": "forgotten-done",
		"hot key": "one-hot-key", "100 adds a second": "one-hot-key", "add many times": "one-hot-key", "how many passes": "one-hot-key", "热点 key": "one-hot-key",
		"pod recreated same name": "same-name", "UID changed": "same-name", "同名 Pod": "same-name", "Requeue true": "requeue-true",
		"queue.Add inside reconcile": "dirty-and-processing", "watch closed": "watch-ends", "context canceled": "lost-lease", "WithTransform": "transform-drops",
		"处理两次": "requeue-after", "删除事件丢失": "delete-never-seen", "token 过期": "forbidden", "优雅退出": "drain-leaves-work",
		"read after write": "own-write", "lost events": "nobody-saw", "missed add": "nobody-saw", "called twice": "requeue-after", "why does my key run twice": "add-does-not-cancel",
		"HasSynced never true": "transform-fails", "handler blocks forever": "synced-twice", "Get blocks": "one-hot-key", "16 minutes": "backoff-ladder",
		"卡住": "the-bypass", "缓存 旧": "own-write", "ReleaseOnCancel": "lost-lease",
	} {
		if _, found := foundStep(query, scenarios.Find(want)); !found {
			t.Errorf("%q does not find %s", query, want)
		}
	}
	for query, want := range map[string]string{ // and this one first
		"runs twice": "dirty-and-processing", "processed twice": "dirty-and-processing", "queued again after Done": "dirty-and-processing",
		"why does my reconcile run twice": "dirty-and-processing", "p1 p2 p3 deleted": "delete-never-seen", "token expired": "forbidden",
		"AddEventHandler after start": "late-handler", "modify cached object": "touching-the-cache", "does informer report every change": "nobody-saw",
		"key waits 16 minutes": "the-bypass", "factory WaitForCacheSync": "forbidden",
	} {
		if i := slices.IndexFunc(search.Find(query).Steps, func(s search.Step) bool { return s.Lesson == scenarios.Find(want) }); i != 0 {
			t.Errorf("%q does not find %s first: %d", query, want, i)
		}
	}
	for _, query := range []string{"no lesson says this", "<b>x</b>", "\u202e\u0623", strings.Repeat("long ", 2000)} {
		for _, l := range scenarios.List() {
			if _, found := foundStep(query, l); found {
				t.Errorf("%.20q finds %s", query, l.ID)
			}
		}
	}
}

// foundStep returns the step of a lesson that a query finds.
func foundStep(query string, l *scenarios.Lesson) (step search.Step, found bool) {
	for _, s := range search.Find(query).Steps {
		if s.Lesson == l {
			return s, true
		}
	}
	return search.Step{}, false
}

// A word is found where one begins, and below a lesson stands the line that says it, in the reader's language.
func TestTheSearchShowsTheLineAndWholeWordsFirst(t *testing.T) {
	for _, c := range []struct{ query, lang, id, step string }{
		{"hang", "en", "no-end-mark", "silent"},
		{"hang", "en", "three-adds-one-job", "-"},        // it says change
		{"relis", "en", "resync-is-not-relist", "found"}, // an unfinished word
		{"olesc", "en", "three-adds-one-job", "-"},
		{"the next resync detects it", "en", "delete-never-seen", "tomb"}, // the caption is quoted, not this wrong answer
		{"tombstone", "en", "delete-never-seen", "dfsu"},
		{"DeletedFinalStateUnknown", "en", "panic-ends-it", "value"},
		{"consistent read", "en", "too-large", "again"},
		{"一致性读", "zh", "too-large", "again"},
	} {
		l := scenarios.Find(c.id)
		want := text.Plain(l.Said(c.lang, c.step, l.Engines[len(l.Engines)-1]))
		if step, found := foundStep(c.query, l); found != (c.step != "-") {
			t.Errorf("%q finds %s: %v", c.query, c.id, found)
		} else if found && text.Plain(step.Caption(c.lang)) != want {
			t.Errorf("%q of %s in %s: the line is %q, want %q", c.query, c.id, c.lang, step.Caption(c.lang), want)
		}
	}
	// where no word begins so, it may stand inside of one
	if _, found := foundStep("ynced", scenarios.Find("synced-twice")); !found {
		t.Error("ynced finds nothing")
	}
}

// An exercise is found by its title and its goal, in any language; what a hint says finds none.
func TestTheSearchGivesNoHintAway(t *testing.T) {
	x := scenarios.ExerciseNamed("two-hold-a")
	for query, want := range map[string]bool{"TWO workers": true, "process  a at the same": true, x.Text("zh", "title"): true, x.Text("en", "hint1"): false, "no exercise says this": false} {
		if got := slices.Contains(search.Find(query).Exercises, x); got != want {
			t.Errorf("%q finds the exercise: %v, want %v", query, got, want)
		}
	}
}

// Whoever searches for a lesson by what it is called finds it alone, with its exercises; an id is a
// word like any other.
func TestAPlaceOrANumberFindsOneLesson(t *testing.T) {
	for query, many := range map[string]bool{"S02": false, " s02 ": false, scenarios.Find("S02").Place(): false, "bookmark": true} {
		n, x := 0, len(search.Find(query).Exercises)
		for _, l := range scenarios.List() {
			if _, found := foundStep(query, l); found {
				n++
			}
		}
		if n == 0 || many != (n > 1) || !many && x != 7 { // the exercises that need S02
			t.Errorf("%q finds %d lessons and %d exercises", query, n, x)
		}
	}
}

// A place is another lesson's once one is put before it: no link keeps it.
func TestALinkWithAPlaceIsKeptByTheID(t *testing.T) {
	p := newPlayer()
	p.Update(start, screen.Opened{Hash: "#s=" + scenarios.Find("S02").Place() + "&step=2"})
	p.Update(start, stage.Proceed{})
	if got := p.CurrentLink(); !strings.Contains(got, "s=dirty-and-processing&step=2") {
		t.Errorf("the link is %s", got)
	}
	if p.Update(start, screen.Opened{Hash: "#s=S02&step=3"}); !strings.Contains(p.CurrentLink(), "s=S02&step=3") {
		t.Errorf("S02 became %s", p.CurrentLink())
	}
}

// The text says what the page says, and what is missing, and in the reader's language.
func TestTheResultAsText(t *testing.T) {
	p := newPlayer()
	l := scenarios.Find("dirty-and-processing")
	p.Course.Progress().Lessons[l.ID] = progress.Score{}
	p.Course.Progress().Answer(quiz.Questions(l)[0], 0)
	p.Course.Progress().Answer(quiz.Questions(l)[1], 1)
	p.Course.Progress().Quizzes["queue"] = progress.Attempts{Right: 6, Asked: 8, Times: 1}
	p.Course.Progress().Exercises["two-hold-a"] = progress.Work{Solved: true, Hints: 1}
	p.Update(start, screen.Opened{Hash: "#p=result"})
	got := p.Course.ResultText()
	part := scenarios.Course()[0]
	for _, want := range []string{
		"2026-11-28\nhttps://example.org/\n", "1  Workqueue basics\n", fmt.Sprintf("lessons completed: 1 / %d\n", len(part.Lessons)),
		"correct on first try: 1 / 2\n", "best quiz score: 6 / 8\n", fmt.Sprintf("exercises solved: 1 / %d\n", len(part.Exercises())),
		": solved with hints\n", ": not tried\n", "Total\n", fmt.Sprintf("lessons completed: 1 / %d\n", len(scenarios.List())), "  One key, in two sets at once: W1 calls Done(a)",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("the result does not say %q:\n%s", want, got)
		}
	}
	p.Hash.Lang = "zh"
	if got := p.Course.ResultText(); !strings.Contains(got, "学完的课：1 / 6") && !strings.Contains(got, "学完的课: 1 / 6") {
		t.Errorf("in Chinese it is\n%s", got)
	}
}

func TestUndoResetRestoresProgress(t *testing.T) {
	const before = "bookmark:1/2 ex.two-hold-a"
	kept := map[string]string{progressKey: before}
	p := playerIn(func(name string) string { return kept[name] })
	p.Update(start, course.ForgetAll{})
	delete(kept, progressKey)
	if p.Update(start, course.ForgetAll{}); p.Course.Progress().Any() || !p.Course.CanUndoReset() {
		t.Fatalf("after a reset the progress is %q and undo is %v", p.Course.Progress(), p.Course.CanUndoReset())
	}
	kept[progressKey] = "pages:0/0"
	want := effect.Keep{Name: progressKey, Text: before + " pages:0/0"}
	if effects := p.Update(start, course.UndoReset{}); effects[0] != want || p.Course.CanUndoReset() {
		t.Errorf("undo has the effects %v, want %v", effects, want)
	}
}

func TestLessonCountsOnEitherQueue(t *testing.T) {
	l := scenarios.Find("requeue-after")
	for _, queue := range l.Queues {
		p := newPlayer()
		p.Course.Progress().Start = true // After the core path, a branch leads to the next branch.
		p.Course.Progress().Tour = true
		p.Course.Progress().Recap = true
		for _, core := range corepath.Lessons() {
			p.Course.Progress().Lessons[core.ID] = progress.Score{}
		}
		p.Update(start, screen.Opened{Hash: route.Hash{Page: "lesson", Lesson: l.ID, Queue: queue}.String()})
		for !p.Head().Last() {
			follow(p, stage.Next{}, quiz.Answer{})
		}
		if next, _ := p.Course.Onward(); !p.Course.Progress().Has(l.ID) || !strings.Contains(next, "s=own-write") {
			t.Errorf("on %s the progress is %q and the next lesson is %q", queue, p.Course.Progress(), next)
		}
	}
}

const progressKey = "informerscope.done"
