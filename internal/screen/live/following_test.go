package live

import (
	"fmt"
	"math/rand/v2"
	"os"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/screen/live/follow"
	"github.com/informerscope/informerscope/internal/screen/live/history"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// captions steps through the replay from its start.
func (s *session) captions() (all []string) {
	s.send(Seek{1})
	for {
		_, _, line := s.Headline()
		all = append(all, text.Plain(line))
		if s.TransportFor(pipeline.All).Last {
			return all
		}
		s.send(Next{})
	}
}

func (s *session) wantCaptions(want ...string) {
	s.tb.Helper()
	got := s.captions()
	if !slices.EqualFunc(got, want, strings.Contains) {
		s.tb.Errorf("the captions are\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

// bound returns a session that follows a Pod's binding, which arrived while no worker held the Pod.
func bound(t testing.TB) *session {
	pod := object{name: "web-new-0", owner: "ReplicaSet/web-new", phase: "Pending"}
	s := (&session{objects: append(replicas("web-old", 2), pod)}).connect(t, Link{Namespace: "shop"})
	pod.node = "node-b"
	s.event("MODIFIED", pod, "spec.nodeName=node-b", "status.conditions[PodScheduled]=True")
	s.elapse(time.Second)
	s.click(s.Changes(wholePage), "follow", "nodeName: node-b")
	return s
}

func TestFollowingABinding(t *testing.T) {
	bound(t).wantCaptions(
		"event MODIFIED for Pod web-new-0 on the watch. What changed: nodeName: node-b, PodScheduled: True.",
		"FIFO as the delta Updated",
		"replaces the cached Pod",
		"The index byNode now lists the Pod under node-b.",
		"The index byOwner does not change. It still lists the Pod under web-new.",
		"OnUpdate",
		"the key joins the queue. It is next in line.",
		"takes the key. It reads this version",
		"The change has been handled.")
}

func TestFollowingShowsAMerge(t *testing.T) {
	s := (&session{objects: replicas("web", 3)}).connect(t, Link{Namespace: "shop"})
	s.send(Knob{"duration", 2})
	pod := s.objects[0]
	s.event("MODIFIED", pod, "spec.a=1")
	s.elapse(time.Second)
	s.event("MODIFIED", pod, "spec.b=2")
	s.elapse(tickMoving)
	s.click(s.Changes(wholePage), "follow", "spec.b")
	if all := s.captions(); !strings.HasSuffix(all[len(all)-1], "No worker has taken the key yet.") {
		t.Errorf("the last caption so far is %q", all[len(all)-1])
	}
	s.event("DELETED", pod)
	s.elapse(5 * time.Second)
	informer := []string{"MODIFIED", "FIFO", "cached", "byNode", "byOwner", "OnUpdate"}
	s.wantCaptions(append(informer, "while a worker is processing the key", "The later event DELETED is merged", "finishes the earlier reconcile",
		"It reads NotFound, because the Pod is not in the cache. This one reconcile covers 2 events.", "handled")...)

	s.send(Resume{})
	s.click(s.Changes(wholePage), "follow", "Deleted")
	s.wantCaptions("DELETED", "Deleted", "removes the Pod", "byNode no longer lists the Pod under node-a", "byOwner no longer", "OnDelete",
		"merged with the earlier event MODIFIED (spec.b: 2)", "finishes the earlier reconcile", "covers 2 events", "handled")
	if merged := find(s.Changes(wholePage), "follow")[1]; !strings.Contains(textOf(merged), "same reconcile") {
		t.Errorf("the list does not mark the merged change: %s", textOf(merged))
	}
}

// The captions are claims. This test checks them against the states and events of each step.
func TestEveryChangeCanBeFollowedToItsWorker(t *testing.T) {
	for seed := range uint64(6) {
		random := rand.New(rand.NewPCG(seed, 1))
		s := (&session{objects: replicas("web", 4)}).connect(t, Link{})
		s.send(Knob{"failure", 0.3})
		for range 60 {
			pod := replicas("web", 5)[random.IntN(5)]
			pod.node = []string{"", "node-a", "node-b"}[random.IntN(3)]
			kind := "ADDED"
			if slices.ContainsFunc(s.objects, func(o object) bool { return o.name == pod.name }) {
				kind = []string{"MODIFIED", "MODIFIED", "DELETED"}[random.IntN(3)]
			}
			s.clockStands = random.IntN(2) == 0
			s.event(kind, pod)
			s.clockStands = false
			s.elapse(time.Duration(random.IntN(4)/2) * tickMoving)
		}
		s.elapse(20 * time.Second)
		s.send(Toggle{})
		if len(s.list.rows) != 60 {
			t.Fatalf("seed %d: %d changes are listed", seed, len(s.list.rows))
		}
		for _, c := range s.list.rows {
			s.send(Follow{c.Number})
			if problem := s.checkReplay(c); problem != "" {
				t.Fatalf("seed %d, change %d: %s\n%s", seed, c.Number, problem, strings.Join(s.captions(), "\n"))
			}
		}
	}
}

func (s *session) checkReplay(c *history.Change) (problem string) {
	r := s.following.replay
	captions, stages := s.captions(), ""
	for i, step := range r.Steps {
		stages += string(step.Stage) + " "
		now := step.State
		id, _ := now.Recorder().Lookup(c.Key)
		item, cached := now.Store.Get(id)
		key, _ := now.Key(id)
		says := func(words string) bool { return strings.Contains(captions[i], words) }
		isTrue := true
		switch step.Stage {
		case follow.Watch:
			isTrue = says("still waiting") == slices.Contains(now.Queue, id)
		case follow.FIFO:
			isTrue = !cached || item.Object != c.Object
		case follow.Store:
			isTrue = cached != says("removes") && (!cached || item.Object == c.Object)
		case follow.Index:
			_, value, _ := strings.Cut(step.Subject, "=")
			entry, _ := now.FindEntry(strings.TrimPrefix(step.Subject, "index "))
			isTrue = says(value) && slices.Contains(entry.Keys, id) != (says("no longer") || says("has no value"))
		case follow.Handler:
			isTrue = now.Listeners[0].Busy && now.Listeners[0].Hand.Object == c.Object
		case follow.Queue:
			before, _ := step.Prev.Key(id)
			isTrue = key.Bits&trace.Dirty != 0 && says("merged") == (before.Bits&trace.Dirty != 0)
		case follow.Worker:
			covered := handlerAddsSinceLastGet(now, id)
			isTrue = key.Bits&trace.Processing != 0 && says("NotFound") != cached && says("this version") == (cached && item.Object == c.Object)
			isTrue = isTrue && says(fmt.Sprint("covers ", covered, " ")) == (covered > 1)
		case follow.Done:
			isTrue = key.Bits&trace.Processing == 0 && says("fails") == (key.Failures > 0)
		}
		if !isTrue || strings.ContainsAny(captions[i], "{?") {
			return fmt.Sprintf("step %d is wrong", i+1)
		}
	}
	stages = strings.NewReplacer("later ", "", "requeue ", "").Replace(stages)
	if stages != "watch fifo store index index index handler queue worker done " {
		return "the stages are " + stages
	}
	return ""
}

// handlerAddsSinceLastGet counts the handler's Adds between the last two Gets of a key. The initial list has been
// reconciled, so each stands for an event.
func handlerAddsSinceLastGet(s *state.State, key trace.ID) (adds int) {
	rec, gets := s.Recorder(), 0
	for seq := s.Seq; seq > 0 && gets < 2; seq-- {
		switch e := rec.Event(seq); {
		case e.Key != key:
		case e.Op == trace.QueueGet:
			gets++
		case e.Op == trace.QueueAdd && gets == 1 && rec.ActorName(e.Actor) == history.Handler:
			adds++
		}
	}
	return adds
}

// replayText returns every caption and diagram of the replay.
func (s *session) replayText() (all string) {
	for i, caption := range s.captions() {
		s.send(Seek{i + 1})
		all += caption + "\n" + s.drawn()
	}
	return all
}

// churn replaces Pods at 100 events a second.
func (s *session) churn(d time.Duration) {
	for i := range int(d / (20 * time.Millisecond)) {
		pod := object{name: fmt.Sprint("job-", s.rv), owner: fmt.Sprint("Job/job-", s.rv/100), node: "node-c", phase: "Pending"}
		s.event("ADDED", pod)
		s.event("DELETED", pod)
		if s.at = s.at.Add(20 * time.Millisecond); i%50 == 0 {
			s.send(effect.Rang{Name: TickTimer})
		}
	}
}

func TestAReplayOutlastsWhatHappensMeanwhile(t *testing.T) {
	for name, happens := range map[string]func(*session){
		"a 410": func(s *session) {
			s.write("DELETED", s.objects[0])
			s.write("ADDED", object{name: "missed"})
			s.push(`{"type":"ERROR","object":{"kind":"Status","code":410,"reason":"Expired"}}`)
		},
		"a lost connection": func(s *session) { s.send(WatchClosed{s.watch.Run, s.watch.Gen, "broken"}) },
		"a deletion":        func(s *session) { s.event("DELETED", object{name: "web-new-0"}) },
		"more than the history holds": func(s *session) {
			s.send(Knob{"duration", 0})
			for _, o := range slices.Clone(s.objects) {
				s.event("DELETED", o)
			}
			s.churn(30 * time.Second)
			s.at = s.at.Add(2 * liveSpan)
			s.churn(2 * time.Second)
			if s.world.Recorder().Oldest() < s.State().Seq {
				s.tb.Error("the history still has the change")
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := bound(t)
			before := s.replayText()
			happens(s)
			s.elapse(10 * time.Second)
			*s.Sizer() = pipeline.Sizer{Steps: s.Sizer().Steps} // a resize draws every step again
			if after := s.replayText(); after != before {
				t.Errorf("the replay was\n%s\nand is\n%s", before, after)
			}
			s.click(s.actionsWith(true), "resume", "Back to live")
			var got, want []string
			for _, item := range s.State().Store.Items {
				got = append(got, s.State().Name(item.Key))
			}
			for _, o := range s.objects {
				want = append(want, o.name)
			}
			if slices.Sort(got); !slices.Equal(got, slices.Sorted(slices.Values(want))) || s.Frozen() {
				t.Errorf("back to live, the cache has %v, want %v", got, want)
			}
		})
	}
}

func TestAChangeThatHasLeftTheHistorySaysSo(t *testing.T) {
	s := (&session{}).connect(t, Link{})
	s.event("ADDED", object{name: "old"})
	s.elapse(time.Second)
	s.send(Toggle{})
	s.churn(10 * time.Second)
	s.at = s.at.Add(2 * liveSpan)
	s.churn(2 * time.Second)
	s.click(s.Changes(wholePage), "follow", "old")
	if notice := s.teller().Tell(s.notice); s.Following() || !strings.Contains(notice, "no longer in the history") {
		t.Errorf("following: %t, notice: %q", s.Following(), notice)
	}
}

func TestAReplayPlaysAndStopsAtItsEnd(t *testing.T) {
	s := bound(t)
	s.send(Toggle{})
	s.elapse(2 * time.Minute)
	if got := s.TransportFor(pipeline.All); !got.Last || got.Playing || !s.Following() {
		t.Errorf("after playing, the transport is %+v", got)
	}
}

// saved returns the text of the HTML file and of the GIF's frames.
func (s *session) saved() (page, frames string) {
	assets, err := standalone.ReadAssets(os.DirFS("../../../web"))
	if err != nil {
		s.tb.Fatal(err)
	}
	s.responses = map[string]string{assetsWhat: assets.String()}
	s.others = nil
	s.click(s.actionsWith(true), "save-html", "")
	s.click(s.actionsWith(true), "save-gif", "")
	encode := s.others[1].(Encode)
	for frame, _, ok := encode.Frames.Next(); ok; frame, _, ok = encode.Frames.Next() {
		frames += wordsOf(frame)
	}
	s.send(Encoded{Job: encode.Job})
	_, page, _ = strings.Cut(s.others[0].(effect.Download).Text, "<title>")
	return page[:strings.LastIndex(page, "<script>")], frames
}

func TestSavedFilesHaveNoNamesOnRequest(t *testing.T) {
	pod := object{name: "acme-api-0", owner: "ReplicaSet/acme-api", phase: "acme-phase"}
	other := object{name: "acme-" + strings.Repeat("lengthy-", 30), owner: "Job/acme-job", node: "acme-node-1", phase: "Running"}
	for _, kind := range []string{"ADDED", "MODIFIED", "DELETED"} {
		s := (&session{objects: []object{other, pod}}).connect(t, Link{})
		s.send(Knob{"failure", 1})
		changed := pod
		if changed.node = "acme-node-2"; kind == "ADDED" {
			changed.name = "acme-api-1"
		}
		s.event("MODIFIED", other)
		s.event(kind, changed, "spec.nodeName=acme-node-2", "metadata.labels.acme.com/team=acme", "spec.containers[].image=acme/api:1", "status.conditions[acme.com/Ready]=True", "data.acme=")
		s.elapse(time.Second)
		s.send(Follow{})
		if page, frames := s.saved(); !strings.Contains(page, changed.name) || !strings.Contains(frames, "acme-node-2") && kind != "DELETED" {
			t.Errorf("%s: the files lack the real names", kind)
		}
		s.send(Anonymise{true})
		page, frames := s.saved()
		for _, file := range []string{page, frames} {
			for _, name := range []string{"acme", "shop", "lengthy"} {
				if at := strings.Index(file, name); at >= 0 {
					t.Errorf("%s: an anonymised file has %q", kind, file[max(0, at-60):at+20])
				}
			}
			if !strings.Contains(file, "pod-1") || !strings.Contains(file, "byNode") {
				t.Errorf("%s: an anonymised file lacks the pseudonym or the index", kind)
			}
		}
	}
}

// BenchmarkPausedMemory stays on one change for twenty minutes, at 100 events a second. The simulated workers
// keep up, or else the queue itself would grow. The heap after twenty minutes should be that after ten.
func BenchmarkPausedMemory(b *testing.B) {
	heap := func() float64 {
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return float64(stats.HeapAlloc) / 1e6
	}
	for b.Loop() {
		s := bound(b)
		s.send(Knob{"duration", 0})
		s.churn(10 * time.Minute)
		tenMinutes := heap()
		s.churn(10 * time.Minute)
		b.ReportMetric(tenMinutes, "MB-10min")
		b.ReportMetric(heap()/tenMinutes, "20min/10min")
		s.wantHeadline("web-new-0")
	}
}
