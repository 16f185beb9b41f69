package live

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

// rewound returns a watch that is paused before a Pod was added, half a minute ago.
func rewound(t *testing.T) *session {
	s := (&session{objects: []object{{name: "old", owner: "ReplicaSet/web-1"}}}).connect(t, Link{Namespace: "shop"})
	before := s.Step()
	s.event("ADDED", object{name: "new", owner: "ReplicaSet/web-2"})
	s.elapse(30 * time.Second)
	s.send(Seek{before})
	return s
}

// playToPresent returns the colours in which a playback draws a key.
func (s *session) playToPresent(key string) (looks []draw.Ink) {
	s.tb.Helper()
	for range 1000 {
		if !s.Frozen() {
			return slices.Compact(looks)
		}
		looks = append(looks, looksOf(s.Frame(usualW, usualH).Shapes, key)...)
		s.elapse(tickMoving)
	}
	s.tb.Fatal("the playback does not reach the present")
	return nil
}

func TestTheHistoryPlaysOnInItsColours(t *testing.T) {
	s := rewound(t)
	s.send(Toggle{})
	if !s.Frozen() || !s.NeedsFrames() || len(s.State().Store.Items) != 1 {
		t.Fatal("Play does not start at the paused moment")
	}
	s.send(Toggle{})
	if s.NeedsFrames() || s.TransportFor(pipeline.All).Playing {
		t.Error("a paused playback moves")
	}
	s.send(Toggle{})
	if got, want := s.playToPresent("shop/new"), s.Legend().Ink("shop/new"); len(got) != 1 || got[0] != want {
		t.Errorf("the Pod had the colours %v, want %v", got, want)
	}
	if s.hasPlayback() {
		t.Error("the present keeps the copy of the history")
	}
}

func TestAPlaybackIncludesWhatHappenedMeanwhile(t *testing.T) {
	s := rewound(t)
	s.send(openPlayback{})
	s.event("ADDED", object{name: "later"})
	s.elapse(time.Minute)
	s.send(Toggle{})
	if len(s.playToPresent("shop/later")) == 0 {
		t.Error("the playback skipped the later Pod")
	}
}

func TestAClipsFormKeepsThePlaybackAtItsEnd(t *testing.T) {
	s := rewound(t)
	s.send(Toggle{})
	s.send(movedPlayback{isHeld: true})
	s.elapse(time.Minute)
	if !s.hasPlayback() || s.NeedsFrames() || len(s.State().Store.Items) != 2 {
		t.Error("the playback does not rest at its end")
	}
}

// contents lists what the graph draws of a state.
func contents(s *state.State) (all []string) {
	for _, item := range s.Store.Items {
		all = append(all, fmt.Sprint("cached ", s.Text(item.Key), s.Recorder().Owner(item.Object)))
	}
	for _, entry := range s.Index {
		all = append(all, fmt.Sprint(entry.Name, len(entry.Keys)))
	}
	for _, key := range s.Queue {
		all = append(all, "queued "+s.Text(key))
	}
	for _, w := range s.Heap {
		all = append(all, fmt.Sprint("delayed ", s.Text(w.Key), w.Due))
	}
	for _, w := range s.Workers {
		all = append(all, w.Name+" "+s.Text(w.Key))
	}
	return all
}

func TestTheCopyOfAShortenedHistoryHasItsStates(t *testing.T) {
	s := (&session{}).connect(t, Link{Namespace: "shop"})
	s.send(Knob{"failure", 0.5})
	s.send(Knob{"duration", 2})
	s.event("ADDED", object{name: "quiet", owner: "Job/once"})
	for i := range 500 {
		s.event("MODIFIED", object{name: fmt.Sprint("web-", i%9), owner: "ReplicaSet/web"})
		s.elapse(time.Second)
	}
	if s.world.Recorder().Oldest() == 1 {
		t.Fatal("the history has dropped nothing")
	}
	s.send(Seek{0})
	s.send(openPlayback{})
	src := s.playback.player.Source()
	if start, _ := s.playback.player.Span(); int64(start) != s.State().At {
		t.Errorf("the playback starts at %v, and the history at %v", start, time.Duration(s.State().At))
	}
	if got := src.Owner("shop/quiet"); got != "once" {
		t.Errorf("the owner of an old Pod is %q", got)
	}
	for n := s.line.First(); n <= s.line.Last(); n += 17 {
		want := s.line.At(n)
		got := src.System.At(0, s.playback.copied.Local(want.Seq))
		if !slices.Equal(contents(got), contents(want)) {
			t.Fatalf("step %d has\n%q, want\n%q", n, contents(got), contents(want))
		}
	}
}

// BenchmarkPlayingAFullHistory measures the wait between Play and the first frame.
func BenchmarkPlayingAFullHistory(b *testing.B) {
	s := (&session{objects: replicas("web", 1000)}).connect(b, Link{Namespace: "shop"})
	for i := 0; s.world.Recorder().Len() < liveEvents; i++ {
		s.event("MODIFIED", s.objects[0])
		if i%50 == 0 {
			s.elapse(tickMoving)
		}
	}
	for b.Loop() {
		s.send(Seek{s.line.Last() / 2})
		s.send(Toggle{})
		s.Frame(usualW, usualH)
	}
}
