package running

import (
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// fold is the state of the core at the event that one part has reached.
type fold struct{ *state.State }

func (f fold) upTo(part *beats) {
	rec := f.Recorder()
	last := rec.Len()
	if next := slices.IndexFunc(part.waiting, func(b beat) bool { return b.Seq != 0 }); next >= 0 {
		last = part.waiting[next].Seq - 1
	}
	for f.Seq < last {
		f.Apply(rec.Event(f.Seq + 1))
	}
}

func texts(s *state.State, ids []trace.ID) (all []string) {
	for _, id := range ids {
		all = append(all, s.Text(id))
	}
	return all
}

func keysOf(tokens []diagram.Passing) (keys []string) {
	for _, p := range tokens {
		keys = append(keys, p.Shapes[0].Key)
	}
	return keys
}

func checkCache(t *testing.T, g *Graph, f diagram.Frame, s *state.State) {
	t.Helper()
	drawn, want := map[string]int{}, map[string]int{}
	for _, body := range bodies(f.Resting(), g.painter.cacheArea) {
		if body.Fill.IsToken() {
			drawn[body.Key]++
		}
	}
	for _, item := range s.Store.Items {
		want[s.Text(item.Key)] = 1
	}
	if !maps.Equal(drawn, want) || g.Counts().Cached != len(want) {
		t.Fatalf("at %v, the cache shows %v, want %v", g.now, drawn, want)
	}
	entries := slices.Clone(s.Index)
	slices.SortFunc(entries, func(a, b state.Posting) int { return strings.Compare(a.Name, b.Name) })
	dots := bodies(g.painter.indexLayer.shapes, g.painter.indexes)
	for _, entry := range entries {
		for _, dot := range dots[:len(entry.Keys)] {
			if !slices.Contains(texts(s, entry.Keys), dot.Key) {
				t.Fatalf("at %v, %s shows %s", g.now, entry.Name, dot.Key)
			}
		}
		dots = dots[len(entry.Keys):]
	}
	if len(dots) > 0 {
		t.Fatalf("at %v, the index shows %d keys too many", g.now, len(dots))
	}
}

func checkWorkqueue(t *testing.T, g *Graph, f diagram.Frame, s *state.State) {
	t.Helper()
	queued := keysOf(passing(f, roleQueued))
	for _, dot := range bodies(g.painter.backlog.shapes, g.painter.sets.Lane) {
		queued = append(queued, dot.Key)
	}
	var held, delayed []trace.ID
	for _, w := range s.Workers {
		if w.Busy {
			held = append(held, w.Key)
		}
	}
	for _, w := range s.Heap[:min(len(s.Heap), len(g.painter.slots))] {
		carries := func(t *trip) bool {
			return t.object.key == s.Text(w.Key) && t.isUnderway(g.clock(Lag)) && (t.from == inHeap || t.to == inHeap)
		}
		if !slices.ContainsFunc(g.plan.trips, carries) {
			delayed = append(delayed, w.Key)
		}
	}
	got := fmt.Sprint(queued, keysOf(passing(f, roleHeld)), keysOf(passing(f, roleDelayed)), g.Counts().Delayed)
	if want := fmt.Sprint(texts(s, s.Queue), texts(s, held), texts(s, delayed), len(s.Heap)); got != want {
		t.Fatalf("at %v, the queue, the workers and the heap are\n%s, want\n%s", g.now, got, want)
	}
	for i, token := range passing(f, roleHeld) {
		k := s.Look(held[i])
		row := workerIndex(s.Recorder().ActorName(k.Actor))
		seat := g.painter.sets.Seat(row, token.Shapes[0].W, k.Bits&trace.Dirty != 0)
		travels := g.painter.legOf(g.objects.byKey[s.Text(k.ID)]) != nil
		if pt(token.DX, token.DY) != seat && !travels {
			t.Fatalf("at %v, %s is at %v, %v, want %v", g.now, s.Text(k.ID), token.DX, token.DY, seat)
		}
	}
	for i, token := range passing(f, roleQueued) {
		adds := s.Look(s.Queue[i]).Merged + 1
		if o := g.objects.byKey[token.Shapes[0].Key]; o.adds < adds { // the core does not count those before Done
			t.Fatalf("at %v, %s shows %d Adds, want at least %d", g.now, o.key, o.adds, adds)
		}
	}
}

func TestEveryPartShowsAStateOfTheCore(t *testing.T) {
	roomy := view(1318, 720, "en", true) // every worker has a row, and every key a token or a dot
	for seed := range uint64(9) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r, random := newRun(t, seed), rand.New(rand.NewPCG(seed, 1))
			r.SetMotion(Motion(seed % 3))
			r.create("web-7d4b9c6f5", 14)
			r.do("start")
			rec := r.world.Recorder()
			stored, queued, head := fold{state.New(rec)}, fold{state.New(rec)}, fold{state.New(rec)}
			for i := range 1000 {
				r.wait(50 * ms)
				stored.upTo(&r.plan.toCache)
				queued.upTo(&r.plan.toQueue)
				f := r.Frame(roomy)
				checkCache(t, r.Graph, f, stored.State)
				checkWorkqueue(t, r.Graph, f, queued.State)
				checkLag(t, r.Graph)
				if fault := FrameFault(f.Shapes); fault != "" {
					t.Fatalf("at %v, %s", r.now, fault)
				}
				if i%50 == 0 {
					head.upTo(&beats{})
					paused := r.Paused(head.State, r.now)
					checkCache(t, paused, paused.Frame(roomy), head.State)
					checkWorkqueue(t, paused, paused.Frame(roomy), head.State)
				}
				r.stir(random)
			}
		})
	}
}

// checkLag checks that no part falls far behind, and that a key never overtakes its object.
func checkLag(t *testing.T, g *Graph) {
	t.Helper()
	if behind := g.now - g.eventTime(); behind > Lag+maxLate+2*trainGap {
		t.Fatalf("at %v, the workqueue is %v behind", g.now, behind)
	}
	for _, b := range g.plan.toCache.waiting {
		for _, trip := range g.plan.trips {
			isItsKey := b.change != nil && trip.change == b.change
			if isItsKey && trip.start <= g.clock(Lag) {
				t.Fatalf("at %v, %s has left the handler before the cache has it", g.now, b.object.key)
			}
		}
	}
}

func TestAChangeTravelsToAWorkerWithoutAJump(t *testing.T) {
	for _, v := range []View{laptop, view(624, 230, "en", true), view(358, 560, "en", false)} {
		r := newRun(t, 1)
		r.create("web", 3)
		r.start()
		r.set(2, time.Second, 1)
		r.do("update %s", r.pods[0])
		r.Frame(v)
		p := r.painter
		parts := []rect{p.server, p.reflector, p.fifo, p.handler, p.sets.Lane, p.sets.Processing, p.sets.Heap}
		var visited []int
		var last point
		var lastW float64
		for range 700 {
			r.wait(10 * ms)
			f := r.Frame(v)
			tokens := slices.Concat(passing(f, roleEvent), passing(f, roleTrip), passing(f, roleQueued), passing(f, roleHeld), passing(f, roleDelayed))
			if len(tokens) != 1 {
				t.Fatalf("width %v, at %v: %d tokens, want 1", v.W, r.now, len(tokens))
			}
			at, body := pt(tokens[0].DX, tokens[0].DY), tokens[0].Shapes[0]
			growth := math.Abs(body.W-lastW) / 2 // a dot that gets its label keeps one of its ends
			if jump := math.Hypot(max(0, math.Abs(at.X-last.X)-growth), at.Y-last.Y); visited != nil && jump > 20 {
				t.Fatalf("width %v, at %v: the token jumps %.0f px", v.W, r.now, jump)
			}
			last, lastW = at, body.W
			part := slices.IndexFunc(parts, layout.Square(at, 1).Overlaps)
			if part < 0 {
				continue
			}
			visited = slices.Compact(append(visited, part))
			if isCircle := body.R == body.H/2; parts[part] != p.handler && isCircle != (part > 3) {
				t.Fatalf("width %v: in part %d, being a circle is %t", v.W, part, isCircle)
			}
		}
		if want := []int{0, 1, 2, 3, 4, 5, 6, 4, 5, 6}; !slices.Equal(visited, want) {
			t.Errorf("width %v: visited %v, want %v", v.W, visited, want)
		}
	}
}

func TestABurstIsSampledAndCountedExactly(t *testing.T) {
	for burst, isSampled := range map[int]bool{30: false, 300: true} {
		r := newRun(t, 1)
		r.start()
		r.create("web", burst)
		sent, says := map[int]bool{}, false
		for range 120 {
			r.wait(50 * ms)
			f := r.Frame(laptop)
			says = says || strings.Contains(wordsOf(f.Shapes...), "only some events are animated")
			train := passing(f, roleEvent)
			for i, token := range train {
				sent[token.ID] = true
				if i > 0 && train[i-1].DX-token.DX < (token.Shapes[0].W+train[i-1].Shapes[0].W)/2-3 {
					t.Fatalf("burst of %d, at %v: token %d covers the one before it", burst, r.now, i)
				}
			}
		}
		if says != isSampled || len(sent) < burst != isSampled {
			t.Errorf("burst of %d: %d tokens, and the notice is %t", burst, len(sent), says)
		}
		n := r.Counts()
		if got := [...]int{n.Changes, n.Cached, n.Queued + n.Reconciles}; got != [...]int{burst, burst, burst} {
			t.Errorf("burst of %d: %+v", burst, n)
		}
	}
}

func TestAFrameChangesOnlyWhileMoving(t *testing.T) {
	for _, motion := range []Motion{Full, None} {
		r, random := newRun(t, 1), rand.New(rand.NewPCG(2, 1))
		r.SetMotion(motion)
		r.create("web", 9)
		r.start()
		for round := range 40 {
			for range 8 {
				r.stir(random)
			}
			r.set(3, 100*ms, 0)
			r.wait(3 * time.Second) // for a relist
			for limit := r.now + 2*time.Minute; r.Frame(laptop).Shapes != nil && (r.Moving() || r.server.isClosed); r.wait(100 * ms) {
				if r.now > limit {
					t.Fatalf("round %d never rests", round)
				}
			}
			before := draw.Lines(r.Frame(laptop).Shapes)
			r.do("bookmark")
			r.wait(10 * time.Second)
			if r.Moving() || draw.Lines(r.Frame(laptop).Shapes) != before {
				t.Fatalf("motion %d, round %d: the picture changed at rest", motion, round)
			}
			r.wait(3 * time.Minute) // resets the Reflector's backoff
		}
	}
}

func TestOnlyAFailedWatchIsCut(t *testing.T) {
	r := newRun(t, 1)
	r.create("web", 17)
	r.start()
	see := func(command string) (cut, list bool) {
		r.do("%s", command)
		for range 60 {
			r.wait(100 * ms)
			f := r.Frame(laptop)
			cut = cut || strings.Contains(wordsOf(f.Shapes...), "cut off")
			list = list || slices.ContainsFunc(passing(f, roleEvent), func(p diagram.Passing) bool { return wordsOf(p.Shapes...) == "17|" })
		}
		return cut, list
	}
	if cut, list := see("close"); cut || list {
		t.Errorf("a watch that reopened: cut %t, list %t", cut, list)
	}
	if cut, list := see("error(410)"); !cut || !list {
		t.Errorf("an expired watch: cut %t, list %t", cut, list)
	}
	if cut, _ := see("bookmark"); cut {
		t.Error("the watch is still cut after the relist")
	}
}

func TestNoKeyStaysInTransitWithoutMotion(t *testing.T) {
	r := newRun(t, 1)
	r.create("web", 1)
	r.start()
	r.do("update %s", r.pods[0])
	r.wait(10 * ms)
	r.SetMotion(None)
	r.wait(10 * ms)
	if held := passing(r.Frame(laptop), roleHeld); len(held) != 1 || held[0].DY != r.painter.sets.RowY(0) {
		t.Errorf("the worker holds %v", held)
	}
}
