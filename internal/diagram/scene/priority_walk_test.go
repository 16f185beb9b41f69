package scene

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/sim/simtest"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/text"
)

// priorityVerbs are what is done with a queue with priorities: P is a priority, K a key.
var priorityVerbs = strings.Split("Add K prio=P;Add K prio=P;Add K prio=P;Add K prio=P;Add K;Add K;W1 Get;W2 Get;W3 Get;W1 Get;W2 GetWithPriority;W1 Done;W2 Done;W3 Done;W1 fail;"+
	"W2 fail;W3 ok;AddAfter K 5s prio=P;AddAfter K 40ms prio=P;AddRateLimited K prio=P;AddRateLimited K;run until idle;auto on;auto off;Forget K", ";")

// priorityWalks plays random scripts on a queue with priorities, of few keys or of many, and shows each
// step in each layout.
func priorityWalks(t *testing.T, walks int, do func(*sim.World, moment)) {
	t.Helper()
	for i := range walks {
		dice := rand.New(rand.NewPCG(11, uint64(i)))
		w, err := sim.New(sim.Config{Queue: sim.PriorityQueue, Workers: []string{"W1", "W2", "W3", "W4"}[:1+i%4]})
		if err != nil {
			t.Fatal(err)
		}
		keys := []int{3, 6, 14, 90}[dice.IntN(4)]
		most := []int{1, 2, 3, 6, 40}[dice.IntN(5)]
		steps := 12 + keys
		s, prev := state.New(w.Recorder()), (*state.State)(nil)
		for _, name := range w.Config().Workers {
			s.AddWorker(name)
		}
		for n := range steps {
			verb := priorityVerbs[dice.IntN(len(priorityVerbs))]
			if keys > 20 && n%2 > 0 { // a crowd comes together
				verb = "Add K prio=P"
			}
			if n == steps-2 && i%5 == 0 {
				verb = "ShutDown"
			}
			priority := fmt.Sprint(dice.IntN(most)*50 - 100)
			if most > 20 && n%7 == 0 {
				priority = []string{"9223372036854775807", "-9223372036854775808", "9223372036854775806"}[dice.IntN(3)]
			}
			k := dice.IntN(keys)
			verb = strings.NewReplacer("GetWithPriority", "GetWithPriority", "K", fmt.Sprintf("%s%c%d", []string{"", "shop/web-"}[k%2], 'a'+k%26, k), "P", priority).Replace(verb)
			l, err := sim.ParseLine(verb)
			if err != nil {
				t.Fatal(err)
			}
			if w.Do(l.Command) != nil {
				continue
			}
			var events []trace.Event
			for _, e := range w.Recorder().Since(s.Seq + 1) {
				s.Apply(e)
				events = append(events, e)
			}
			now := s.Clone()
			for layout := Wide; layout <= Live; layout++ {
				plan := []string{pipeline.Workqueue, pipeline.All, pipeline.Workqueue, pipeline.Heap}[n%4]
				do(w, moment{fmt.Sprintf("walk %d, step %d: %s, layout %d, %s", i, n, verb, layout, plan), n, now,
					View{Layout: layout, Plan: plan, Prev: prev, Now: max(now.At, w.Now()), Text: text.For(text.Langs()[n%2]).Text}, events})
			}
			prev = now
		}
	}
}

// In a priority queue, every trip ends at the token that the next still has.
func TestAKeyWithAPriorityGoesWhereItStands(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make unit-slow runs it")
	}
	arrivals := map[string]int{}
	priorityWalks(t, 16, func(_ *sim.World, m moment) {
		isRequest := func(trip diagram.Move) bool { return trip.To == "gate" } // the key's own trip starts there
		trips := slices.DeleteFunc(checkedTrips(t, m), isRequest)
		if len(trips) != 1 || trips[0].ID == "" { // a later trip can move the token again
			return
		}
		trip, shapes := trips[0], Build(m.now, m.view)
		end := trip.Path[len(trip.Path)-1]
		standsThere := func(s draw.Shape) bool {
			return diagram.IsBody(&s) && s.Key == trip.Shapes[0].Key && beside(around(s, 0), end.X, end.Y) <= trip.Shapes[0].H-s.H
		}
		if !slices.ContainsFunc(shapes, standsThere) {
			t.Errorf("%s: %s arrives at %.0f, %.0f and does not stand there", m.name, trip.ID, end.X, end.Y)
		}
		arrivals[trip.To]++
	})
	if arrivals["queue"] < 500 || arrivals["processing"] < 20 || arrivals["heap"] < 20 {
		t.Errorf("too few tokens arrived: %v", arrivals)
	}
}

// The ring of a key in the line touches no other key, however close they stand, with priorities or without.
func TestTheRingOfAKeyInTheLineTouchesNoOther(t *testing.T) {
	rings := 0
	look := func(m moment, focus string) {
		m.view.Focus = focus
		shapes := Build(m.now, m.view)
		at := slices.IndexFunc(shapes, func(s draw.Shape) bool { return s.ID == focus && s.Piece == draw.Focus })
		if at < 0 { // of a crowd not all have names
			return
		}
		rings++
		outer := around(shapes[at], shapes[at].StrokeWidth/2-1e-9) // without rounding errors
		for _, s := range shapes {
			if !diagram.IsBody(&s) || s.ID == focus || s.ID == strings.TrimSuffix(focus, "+") {
				continue
			}
			if o := around(s, s.StrokeWidth/2); min(o.x1, outer.x1) > max(o.x0, outer.x0) && min(o.y1, outer.y1) > max(o.y0, outer.y0) {
				t.Errorf("%s: the ring of %s %v touches %s %v", m.name, focus, outer, s.ID, o)
			}
		}
	}
	priorityWalks(t, 12, func(_ *sim.World, m moment) {
		if n := len(m.now.Queue); n > 0 {
			look(m, pipeline.KeyID(m.now, m.now.Queue[m.step%n]))
		}
	})
	script := "Add k0"
	for n := range 70 {
		if n > 0 {
			script += fmt.Sprintf("; Add k%d", n)
		}
		s := simtest.Fold(simtest.Play(t, sim.Config{}, script))
		for layout := Wide; layout <= Live; layout++ {
			look(moment{fmt.Sprintf("%d keys, layout %d", n, layout), n, s, View{Layout: layout, Now: s.At}, nil}, fmt.Sprintf("key:k%d", n/2))
		}
	}
	if rings < 300 {
		t.Errorf("only %d keys had a ring", rings)
	}
}
