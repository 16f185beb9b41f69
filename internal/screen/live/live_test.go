package live

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

func TestAClusterWideResourceHasNoNamespace(t *testing.T) {
	s := (&session{}).connect(t, Link{Resource: "nodes", Namespace: "shop"})
	if notice := s.teller().Tell(s.notice); s.Res.Namespace != "" || s.Link.Namespace != "" || !strings.Contains(notice, `the namespace "shop" is ignored`) {
		t.Errorf("nodes of a namespace: %+v, %q", s.Res, notice)
	}
	s.wantHeadline("nodes in the whole cluster")
	s.send(Choose{"pods", "shop"})
	s.wantHeadline("pods in shop")
}

func TestSamplesCountKeysThatAreForgotten(t *testing.T) {
	s := (&session{}).connect(t, Link{})
	s.send(Knob{"duration", .1})
	adds, gets, seen := 0, 0, uint64(0)
	for i := range 12 * 60 {
		s.event("ADDED", object{name: fmt.Sprint("q", i)})
		if i > 20 {
			s.event("DELETED", object{name: fmt.Sprint("q", i-20)})
		}
		s.at = s.at.Add(time.Second)
		s.send(effect.Rang{Name: TickTimer})
		for _, e := range s.world.Recorder().Since(seen + 1) {
			seen = e.Seq
			switch e.Op {
			case trace.QueueAdd:
				adds++
			case trace.QueueGet:
				gets++
			}
		}
		if last := s.samples[len(s.samples)-1]; last.adds != adds || last.gets != gets {
			t.Fatalf("after %d s the sample has %d Adds and %d Gets, want %d and %d", i, last.adds, last.gets, adds, gets)
		}
	}
	if s.State().Past.Adds == 0 {
		t.Error("no key was forgotten")
	}
}

func TestTheCurveGoesOnWhilePaused(t *testing.T) {
	s := (&session{objects: []object{{name: "a"}}}).connect(t, Link{})
	s.send(Toggle{})
	before := s.sampled
	s.elapse(90 * time.Second)
	if s.sampled != before+90 {
		t.Errorf("the curve has %d s more, want 90", s.sampled-before)
	}
}
