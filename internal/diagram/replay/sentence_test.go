package replay

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
	"github.com/informerscope/informerscope/internal/text/columns"
	"github.com/informerscope/informerscope/scenarios"
)

// narratedEvent returns the paused moment after an event, with the counts of state.System.
func narratedEvent(a *analysis.Analysis, y *state.System, c analysis.ControllerID, seq analysis.Seq) narratedMoment {
	m := narratedMoment{narratedSetting: narratedSetting{a: a, controller: c, lang: "en"}, seq: seq, now: time.Duration(a.At(seq))}
	m.isQueuePaused = a.PausedAt(c, seq)
	s := y.At(a.Controllers[c].Component, uint64(seq))
	m.counts.Queued, m.counts.Delayed = len(s.Queue), len(s.Heap)
	for _, key := range s.Keys {
		if key.Bits&trace.Processing != 0 {
			m.counts.Processing++
		}
	}
	return m
}

func narratedEnd(rec *trace.Recorder) narratedMoment {
	return narratedEvent(analysis.Of(rec), state.NewSystem(rec), 1, analysis.Seq(rec.Len()))
}

func narratedText(s Sentence) string { return strings.TrimSpace(s.Name + " " + s.Lead + " " + s.Rest) }

func checkNarratedForm(t *testing.T, s Sentence) {
	t.Helper()
	said := s.Lead + s.Rest
	isUnfinished := s.Lead == "" || strings.Contains(said, "replay.") || strings.Contains(s.Lead, "{")
	if isUnfinished || columns.Width(said) > sentenceColumns+10 || strings.ContainsAny(said, "\n\x1b") {
		t.Fatalf("malformed sentence: %q", said)
	}
}

const narratedKey = "shop/web"

// narratedLoop lets a queued key update its own status several times.
func narratedLoop(s *synthetic.Shop, cycles int) {
	for range cycles {
		r := s.Widget.Start(narratedKey)
		v := r.Update(s.Widgets, narratedKey, synthetic.Field("status.lastSync"))
		r.Succeed()
		s.Widgets.Deliver(v)
	}
}

func TestSentenceSaysWhatHappened(t *testing.T) {
	const web = narratedKey
	type shop = *synthetic.Shop
	settle := func(s shop) { s.Widget.Start(web).Succeed() }
	failWatch := func(s shop) {
		settle(s)
		s.Emit(trace.Event{Op: trace.ReflError, Part: s.Widgets.Reflector, Val: s.Rec.Intern("refused")}, 0, 0)
		for range 2 * sentenceLookBack {
			s.Sleep(time.Second)
		}
	}
	for want, play := range map[string]func(shop){
		"web was enqueued because another client created Widget web.":                                     func(shop) {},
		"web was enqueued because another client updated Widget web. The Add merged with an earlier one.": func(s shop) { s.Create(web) },
		"web came back because of its own status update. That is the 57th time in a row.":                 func(s shop) { narratedLoop(s, 57) },
		"web came back because of its own status update. That is the 2nd time in a row.": func(s shop) {
			narratedLoop(s, 5)
			settle(s)
			s.Create(web)
			narratedLoop(s, 2)
		},
		"web was enqueued because its own reconcile updated its Pod web. It waits for its reconcile to end.": func(s shop) {
			pods := s.Informer("Pod", "")
			s.Widget.Watch("Owns", pods).Map = func(string) string { return web }
			pods.Deliver(pods.Put(web))
			pods.Deliver(s.Widget.Start(web).Update(pods, web, synthetic.Field("status.phase")))
		},
		"web was enqueued, probably because another client updated Widget web.": func(s shop) {
			settle(s)
			s.Emit(trace.Event{Op: trace.Gap}, 0, 0)
			s.Sleep(time.Hour)
			s.Create(web)
		},
		"web was enqueued because Widget web was updated. It waits for its reconcile to end.": func(s shop) {
			s.Widget.Start(web).Send(s.Widgets, synthetic.Request{Verb: trace.VerbUpdate, Key: web})
			s.Create(web)
		},
		"blog was enqueued by the initial list of the Widget informer.": func(s shop) {
			s.Widgets.Store(s.Widgets.Put("shop/blog"), trace.NoteInitial)
			s.Handler.Run()
		},
		"web was enqueued by a resync of the Widget informer, not by a change.": func(s shop) {
			settle(s)
			s.Widgets.Store(s.Widgets.Cache[web], trace.NoteSync)
			s.Handler.Run()
		},
		"web came back because it returned a RequeueAfter of 30 s.": func(s shop) {
			s.Widget.Start(web).RequeueAfter(30 * time.Second)
			s.Widget.Fire(web)
		},
		"web came back for a retry after a backoff of 5 ms. A reconcile had failed.": func(s shop) {
			s.Widget.Start(web).Fail("no")
			s.Widget.Fire(web)
		},
		"web failed for the 12th time in a row, with a backoff of 10 s. <b>no</b> *route*": func(s shop) {
			for range 11 {
				s.Widget.Start(web).Fail("no")
				s.Widget.Fire(web)
			}
			s.Widget.Start(web).Fail("<b>no</b>\n*route*")
			s.Sleep(5 * time.Second)
		},
		"web was requeued by AddRateLimited, with a backoff of 5 ms.": func(s shop) {
			s.Widget.Plain = true
			s.Widget.Take(web).Fail("not recorded")
		},
		"web was still being reconciled after 8 s.": func(s shop) {
			s.Widget.Start(web)
			s.Sleep(8900 * time.Millisecond)
		},
		"Keys are waiting for a worker. The queue had 9 keys while 1 worker was busy.": func(s shop) {
			for i := range 9 {
				s.Create(fmt.Sprint(web, i))
			}
			s.Widget.Start(web)
			s.Sleep(sentenceLull)
		},
		"The queue is paused, so Get returns no key. 9 keys are in the queue.": func(s shop) {
			for i := range 9 {
				s.Create(fmt.Sprint(web, i))
			}
			s.Widget.Start(web)
			s.Widget.Pause()
			s.Sleep(sentenceLull)
		},
		"1 key is in the queue. No reconcile is running.": func(s shop) { s.Sleep(time.Minute) },
		"A predicate filtered out an event of Widget web. GenerationChanged returned false.": func(s shop) {
			s.Handler.Filter = "GenerationChanged"
			s.Create(web)
		},
		"A handler enqueued no key for Widget web.": func(s shop) {
			s.Handler.Map = func(string) string { return "" }
			s.Create(web)
		},
		"The Widget informer failed to list or watch. refused": failWatch,
		"The queue is empty. 1 key is waiting for its delay to end.": func(s shop) {
			s.Widget.Start(web).RequeueAfter(time.Minute)
			pods := s.Informer("Pod", "")
			s.Widget.Watch("Owns", pods)
			s.Emit(trace.Event{Op: trace.ReflWatchUp, Part: pods.Reflector, B: 422, Val: s.Rec.Intern("no streaming lists")}, 0, 0)
			s.Emit(trace.Event{Op: trace.ReflError, Part: pods.Reflector, A: 422, Val: s.Rec.Intern("no streaming lists")}, 0, 0)
			s.Sleep(time.Second)
		},
		"The queue is empty.": func(s shop) {
			failWatch(s)
			s.Emit(trace.Event{Op: trace.ReflWatchUp, Part: s.Widgets.Reflector}, 0, 0)
		},
	} {
		s := synthetic.NewShop()
		s.Create(web)
		play(s)
		var n Narrator
		m := narratedEnd(s.Rec)
		if got := narratedText(n.sentenceAt(m)); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
		m.lang = "zh"
		if checkNarratedForm(t, n.sentenceAt(m)); !strings.HasSuffix(n.sentence.Lead, "。") {
			t.Errorf("not Chinese: %s", n.sentence.Lead)
		}
	}
}

func TestSentenceDoesNotDependOnLaterEvents(t *testing.T) {
	rec := synthetic.Workload(6000)
	whole, y := analysis.Of(rec), state.NewSystem(rec)
	var seeking Narrator
	for c := analysis.ControllerID(1); c <= 3; c++ {
		part, want := analysis.New(rec), []string{""}
		for seq := analysis.Seq(1); !part.Advance(1); seq++ {
			want = append(want, narratedText(new(Narrator).sentenceAt(narratedEvent(part, y, c, seq))))
		}
		for _, i := range rand.New(rand.NewPCG(1, uint64(c))).Perm(len(want) - 1)[:1500] {
			if got := narratedText(seeking.sentenceAt(narratedEvent(whole, y, c, analysis.Seq(i+1)))); got != want[i+1] {
				t.Fatalf("controller %d, event %d: %q, but %q without the later events", c, i+1, got, want[i+1])
			}
		}
	}
}

func TestSentenceOfAConditionReplacesAnyOtherAtOnce(t *testing.T) {
	m := narratedEnd(synthetic.NewShop().Rec)
	m.isPlaying = true
	var n Narrator
	for condition, want := range []string{Exact: "is empty", Gap: "missing", CutOff: "cut off", Restarted: "restarted",
		Stopped: "stopped", NoQueue: "No workqueue", Direct: "directly"} {
		m.condition = Condition(condition)
		if got := n.sentenceAt(m).Lead; !strings.Contains(got, want) {
			t.Errorf("condition %d: %q lacks %q", condition, got, want)
		}
	}
}

func TestSentenceStaysWhileItIsTrue(t *testing.T) {
	s := synthetic.NewShop()
	s.Create(narratedKey)
	narratedLoop(s, 20)
	a, y := analysis.Of(s.Rec), state.NewSystem(s.Rec)
	var n Narrator
	var shown Sentence
	var since time.Duration
	loops := 0
	for seq := analysis.Seq(1); uint64(seq) <= s.Rec.Len(); seq++ {
		m := narratedEvent(a, y, 1, seq)
		m.isPlaying, m.played = true, time.Duration(seq)*time.Second/4
		got := n.sentenceAt(m)
		if strings.Contains(got.Lead, "empty") && m.counts.Queued > 0 {
			t.Fatalf("event %d: the queue is not empty", seq)
		}
		if got == shown {
			continue
		}
		if shown.Key != 0 && m.played-since < sentenceHold {
			t.Fatalf("%q stayed for %v", shown.Lead, m.played-since)
		}
		shown, since = got, m.played
		loops += strings.Count(got.Lead, "own status")
	}
	if loops != 20 {
		t.Errorf("%d of 20 cycles have a sentence", loops)
	}
}

func TestSentencesOfEveryLessonAgreeWithItsEvents(t *testing.T) {
	claims := map[trace.Op]string{trace.QueueGet: "went to a worker", trace.HeapDue: "end of its delay", trace.StoreDel: "removed"}
	failures := 0
	for _, l := range scenarios.List() {
		run, err := l.Run(l.Engines[len(l.Engines)-1])
		if err != nil {
			t.Fatal(err)
		}
		a, y := analysis.Of(run.Recorder), state.NewSystem(run.Recorder)
		c := Opening(a, nil)
		var n Narrator
		for seq := analysis.Seq(1); c != 0 && uint64(seq) <= min(a.Rec.Len(), 500); seq++ {
			m, e := narratedEvent(a, y, c, seq), a.Event(seq)
			got := n.sentenceAt(m)
			checkNarratedForm(t, got)
			if a.ControllerOf(a.Rec.ComponentOf(e.Part)) == c && !strings.Contains(got.Lead, claims[e.Op]) {
				t.Fatalf("%s, event %d, %v: %s", l.ID, seq, e.Op, narratedText(got))
			}
			if e.Op == trace.WorkerEnd && a.Rec.Text(e.Val) == "failed" {
				failures++
				if a.Keys[got.Key].Name != e.Key || !strings.HasPrefix(got.Lead, "failed") || !strings.Contains(got.Rest, "failures are simulated") {
					t.Fatalf("%s, event %d: %s", l.ID, seq, narratedText(got))
				}
			}
			m.lang = "zh"
			checkNarratedForm(t, n.sentenceAt(m))
		}
	}
	if failures == 0 {
		t.Error("no lesson has a failure")
	}
}

func TestSentenceKeepsBothEndsOfALongError(t *testing.T) {
	for _, middle := range []string{"wrapped: ", "错误", "\x1b"} {
		s := synthetic.NewShop()
		s.Create(narratedKey)
		s.Widget.Start(narratedKey).Fail("get Secret: " + strings.Repeat(middle, 500) + " not found")
		got := new(Narrator).sentenceAt(narratedEnd(s.Rec))
		if checkNarratedForm(t, got); !strings.HasPrefix(got.Rest, "get Secret") || !strings.HasSuffix(got.Rest, "not found") {
			t.Errorf("got %q", got.Rest)
		}
	}
}
