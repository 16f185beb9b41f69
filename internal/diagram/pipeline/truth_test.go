package pipeline

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/motiontest"
	"github.com/informerscope/informerscope/internal/diagram/workqueue"
)

// truthFault reads the painted frames, and returns a key that is twice in a set or a count that is wrong.
func (m motion) truthFault() string {
	if len(m.step.State.Broken) > 0 { // Done without Get really duplicates a key
		return ""
	}
	if isCloseUp := m.still.Parts == nil; isCloseUp { // it shows the heap both as a tree and as an array
		return ""
	}
	members := m.lastingMembers()
	return m.FrameFault(func(frame []draw.Shape) string {
		lane := (&Diagram{Shapes: frame, stops: m.still.stops}).lane()
		if fault := motiontest.SetFault(frame, m.step.State.Priorities()); fault != "" {
			return fault
		}
		if key := motiontest.Twice(frame, lane); key != "" {
			return key + " is twice in the lane"
		}
		for _, key := range members {
			isMember := func(s draw.Shape) bool { return s.Key == key && strings.HasPrefix(s.ID, "key:") }
			if !slices.ContainsFunc(frame, isMember) && !slices.Contains(motiontest.KeysIn(frame, m.sets()...), key) {
				return key + " has vanished"
			}
		}
		return laneCountFault(frame, lane)
	})
}

// sets returns the area of the dirty and processing sets, without the delay heap.
func (m motion) sets() []layout.Rect {
	const gap = 8 // px between the sets of a priority queue
	return []layout.Rect{
		motiontest.Zone(m.Still, diagram.DirtyZone), motiontest.Zone(m.Still, workqueue.LegZone),
		motiontest.Zone(m.Still, diagram.ProcessingZone).Inset(layout.Insets{Top: -gap}),
	}
}

// lastingMembers returns the keys that stay in the open sets throughout the step, if each has a token.
func (m motion) lastingMembers() (keys []string) {
	if _, isOpen := m.still.Parts[ProcessingPart]; !isOpen || len(m.step.State.Keys) > longQueue {
		return nil
	}
	for _, k := range m.step.Prev.Keys {
		canLeave := func(e trace.Event) bool {
			return e.Op == trace.Restart || e.Op == trace.Crash || e.Key == k.ID && e.Op == trace.QueueDone
		}
		if k.Bits != 0 && !slices.ContainsFunc(m.events, canLeave) {
			keys = append(keys, UniqueName(m.step.Prev, k.ID))
		}
	}
	return keys
}

var queueLength = regexp.MustCompile(`^(?:queue|队列)?[ \x{a0}]*([\d,]+)(?:$|.keys?|.个)`)

// laneCountFault compares the stated length of the queue with the tokens in its lane. A token that lies across
// the lane's edge can count or not.
func laneCountFault(frame []draw.Shape, lane layout.Rect) string {
	for _, s := range frame {
		if s.Kind != draw.Words || s.Zone != QueuePart && !strings.Contains(s.ID, ":"+QueuePart) {
			continue
		}
		match := queueLength.FindStringSubmatch(label(s))
		hasScale := func(s draw.Shape) bool { return strings.Contains(label(s), "=") }
		if match == nil || lane.W == 0 || slices.ContainsFunc(frame, hasScale) {
			continue
		}
		least, most := 0, 0
		for _, token := range frame {
			at, margin := diagram.Bounds(&token).Centre(), token.H/3
			if diagram.IsBody(&token) && lane.Inset(layout.Even(margin, margin)).Contains(at) {
				least++
			}
			if diagram.IsBody(&token) && lane.Inset(layout.Even(-margin, -margin)).Contains(at) {
				most++
			}
		}
		if n := number(match[1]); n < least || n > most {
			return fmt.Sprintf("%q stands over %d tokens", label(s), most)
		}
	}
	return ""
}

func TestNoFrameOfAQueueShowsAKeyTwice(t *testing.T) {
	many := "Add a; Add b; Add c; Add d; Add e; Add f; Add g; Add h; Add i"
	for _, commands := range []string{
		"Add tea; Add rice | Add tea",
		"Add tea; W1 Get | Add tea; Add tea; W1 Done tea",
		"Add tea | AddAfter tea 5s; AddAfter tea 2s; AddAfter tea 9s; +3s run until idle",
		"Add tea; W1 Get; AddAfter tea 9s; Add tea | W1 fail",
		"Add tea; W1 Get; Add tea | AddAfter tea 2s",
		many + " | Add j; W1 Get; Add b; Add a; W1 Done a",
	} {
		for room := range rooms {
			for _, plan := range []string{Workqueue, Heap} {
				m := lastMotion(t, room, plan, "", commands)
				if faults := append(m.GeometryFaults(), m.truthFault()); faults[0] != "" {
					t.Errorf("%s, %s at %v px: %s", commands, plan, rooms[room].w, faults[0])
				}
			}
		}
	}
}

func TestAMergedAddIsHollowAndEndsAtTheGate(t *testing.T) {
	m := lastMotion(t, 1, Workqueue, "", "Add invoice; Add rice | Add invoice")
	trips, dirty := m.Trips(), motiontest.Zone(m.Still, "zone:dirty")
	request, end := trips[0].Shapes[0], trips[0].Path[len(trips[0].Path)-1]
	if request.Fill.IsToken() || end.X+request.W/2 > dirty.X || label(trips[0].Shapes[1]) != "invoice" {
		t.Errorf("%v travels to %v, and the dirty set starts at %v", trips[0].Shapes, end.X, dirty.X)
	}
	if len(trips) != 2 || len(trips[1].Path) != 1 || !strings.Contains(draw.Lines(m.Still), "×2") {
		t.Errorf("the waiting key does not pulse, or has no count: %s", m.Itinerary())
	}
}

func TestNamesStandWholeInAPost(t *testing.T) {
	for _, names := range []string{
		"inventory-sync billing-report search-indexer checkout-redis",
		"orders search basket stocks emails ledger prices review",
		"订单服务 支付网关 库存同步",
	} {
		keys := strings.Fields(names)
		m := lastMotion(t, 1, Workqueue, "", "Add "+strings.Join(keys, "; Add ")+" | +1s run until idle")
		for _, key := range keys {
			onToken := func(s draw.Shape) bool { return s.Key == key && label(s) == key }
			if !slices.ContainsFunc(m.Still, onToken) || strings.Count(draw.Lines(m.Still), key+"*") != 1 {
				t.Errorf("%s is not on its token, or is printed again", key)
			}
		}
		if _, isDrawn := m.still.Parts[closedInformer]; isDrawn {
			t.Error("a scenario that only calls a queue has an Informer")
		}
	}
}

func TestAThousandAddsAreOneTokenAndACount(t *testing.T) {
	m := lastMotion(t, 1, Workqueue, "", strings.Repeat("Add invoice;", 1000))
	keys := motiontest.KeysIn(m.Still, motiontest.Zone(m.Still, "zone:dirty"))
	if fault := m.truthFault(); fault != "" || len(keys) != 1 || !strings.Contains(draw.Lines(m.Still), "×1000") {
		t.Errorf("%s\n%s", fault, draw.Lines(m.Still))
	}
}
