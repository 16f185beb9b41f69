package live

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/motiontest"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/kube/health"
)

var sizes = [][2]float64{{usualW, usualH}, {compactW, compactH}, {366, 560}}

// change makes a random change to one of some workloads. The result need not be what a controller would do.
func (s *shop) change(r *rand.Rand) {
	name := []string{"web", "cart", "payment-gateway"}[r.IntN(3)]
	revision := r.IntN(2)
	set := name + []string{"-66d47686b4", "-d448759d4"}[revision]
	states := []health.Status{ready, ready, pending, crashing, {State: health.Deleting, Evicted: true}, {State: health.Finished}}
	switch o := pod(fmt.Sprintf("%s-b%04d", set, r.IntN(3)), states[r.IntN(len(states))]); r.IntN(6) {
	case 0:
		s.put(deployment(name, replicated(r.IntN(3), 2, fmt.Sprint(revision+1))))
	case 1:
		s.put(replicaSet(set, replicated(r.IntN(3), r.IntN(3), fmt.Sprint(revision+1))))
	case 2:
		if len(s.items) > 0 {
			s.tell("DELETED", s.items[r.IntN(len(s.items))])
		}
	default:
		s.put(o)
	}
}

// withEachRowSelected returns the shapes of all rows, and then of each row alone. A small graph folds rows, and draws
// many objects as a bar.
func (s *shop) withEachRowSelected(paint func() []draw.Shape) []draw.Shape {
	shapes := slices.Clone(paint())
	for _, key := range append(s.graph.Rows(), running.Unowned) {
		s.send(selectRow{key})
		shapes = append(shapes, paint()...)
	}
	s.send(selectRow{})
	return shapes
}

func TestEveryFrameOfARandomChainIsTrue(t *testing.T) {
	for seed := range uint64(6) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r, size := rand.New(rand.NewPCG(seed, 0)), sizes[seed%3]
			s := (&shop{items: workload("web", 2)}).connect(t, Link{})
			s.clockStands = seed%2 == 0
			s.send(Knob{"failure", whileUnready})
			for range 6 {
				for range 25 {
					for range r.IntN(4) {
						s.change(r)
					}
					s.elapse(tickMoving)
					frame := s.Frame(size[0], size[1]).Shapes
					if fault := motiontest.SetFault(frame, false); fault != "" {
						t.Fatal(fault)
					}
				}
				s.elapse(settleTime)
				s.wantStates("live", s.withEachRowSelected(func() []draw.Shape { return s.Frame(size[0], size[1]).Shapes }))
				s.wantStates("paused", s.withEachRowSelected(func() []draw.Shape { return s.Snapshot(size[0], size[1]) }))
				if got := s.graph.Counts().Cached; got != len(s.items) {
					t.Fatalf("%d objects are counted, want %d", got, len(s.items))
				}
			}
		})
	}
}

// largeShop has 5,000 Pods in 250 Deployments.
func largeShop(tb testing.TB, resource string) *shop {
	s := &shop{}
	for i := range 250 {
		s.items = append(s.items, workload(fmt.Sprint("service-", i), 20)...)
	}
	return s.connect(tb, Link{Resource: resource})
}

func TestOneFailingPodAmongThousandsIsDrawn(t *testing.T) {
	for _, resource := range []string{"pods", deploymentChain} {
		s, broken := largeShop(t, resource), pod("service-133-66d47686b4-b0007", crashing)
		s.put(broken)
		s.settle()
		for _, size := range sizes {
			if d, _ := drawnAs(s.Frame(size[0], size[1]).Shapes, s.token(broken)); !d.isRed {
				t.Errorf("%s at %v: the Pod is drawn as %+v", resource, size, d)
			}
		}
	}
}

func TestAPodThatReturnsWhileTheViewIsPausedIsDrawnOnce(t *testing.T) {
	s, p := (&shop{items: workload("web", 1)}).connect(t, Link{}), pod("web-66d47686b4-b0000", ready)
	s.send(Toggle{})
	s.tell("DELETED", p)
	s.elapse(settleTime)
	s.put(p)
	s.elapse(settleTime)
	s.send(Resume{})
	isOther := func(shape draw.Shape) bool {
		return shape.Key != s.token(p) || !diagram.IsBody(&shape) || !shape.Fill.IsToken()
	}
	if n := len(slices.DeleteFunc(s.picture(usualSize).resting, isOther)); n != 1 {
		t.Errorf("the Pod is drawn %d times", n)
	}
}
