package closeup_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/motiontest"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/figure/film"
)

var rooms = []scene.Layout{scene.Wide, scene.Embed, scene.Phone}

func motionOf(pic diagram.Picture) motiontest.Motion {
	return motiontest.Motion{Still: pic.Shapes, Moves: pic.Trips()}
}

// heapAreas returns the places of the tree, the array and the lane in a frame.
func heapAreas(frame []draw.Shape) (tree, array, lane layout.Rect) {
	for i := range frame {
		s := &frame[i]
		if isCell := s.Kind == draw.Rect && s.Stroke == draw.Soft && s.Dash[0] == 0; !isCell {
			continue
		}
		if array.W == 0 {
			array = diagram.Bounds(s)
		}
		array = array.Union(diagram.Bounds(s))
	}
	tree = motiontest.Zone(frame, diagram.HeapZone)
	tree.H = array.Y - tree.Y
	return tree, array, motiontest.Zone(frame, "zone:queue")
}

// population returns the number of tokens in an area, plus the number that its part's counter shows.
func population(frame []draw.Shape, area layout.Rect, part string) int {
	counted := 0
	for i := range frame {
		if frame[i].ID == flow.MorePrefix+part {
			counted, _ = strconv.Atoi(strings.TrimSuffix(textOf(frame[i]), " more"))
		}
	}
	return counted + len(motiontest.KeysIn(frame, area))
}

// lengthsDuring returns the lengths that the heap and the queue have together in a step. The last are those at its end.
func lengthsDuring(f *film.Film, n int) [][2]int {
	s := f.At(n - 1).Apart()
	lengths := [][2]int{{len(s.Heap), len(s.Queue)}}
	for _, e := range f.Line.Events(n) {
		s.Apply(e)
		lengths = append(lengths, [2]int{len(s.Heap), len(s.Queue)})
	}
	return lengths
}

// heapFault reports a key that is twice in one place, or a heap and a queue of other than some lengths.
func heapFault(frame []draw.Shape, lengths [][2]int) string {
	tree, array, lane := heapAreas(frame)
	for i, area := range []layout.Rect{tree, array, lane, motiontest.Zone(frame, diagram.DirtyZone)} {
		if key := motiontest.Twice(frame, area); key != "" {
			return key + " is twice in the " + []string{"tree", "array", "lane", "dirty set"}[i]
		}
	}
	if got := [2]int{population(frame, tree, "heap"), population(frame, lane, "queue")}; !slices.Contains(lengths, got) {
		return fmt.Sprintf("the heap and the queue have %v keys, want one of %v", got, lengths)
	}
	if motiontest.KeysIn(frame, tree) != nil && strings.Contains(allText(frame), "No timer") {
		return "a heap with entries has no timer"
	}
	return ""
}

func randomDelays(seed uint64) string {
	random := rand.New(rand.NewPCG(seed, 7))
	names := []string{"web", "invoice", "payment-gateway", "订单服务", "a"}
	calls := []string{"AddAfter KEY TIME", "AddAfter KEY TIME", "AddAfter KEY TIME", "Add KEY", "+TIME run until idle"}
	source := "id: x\nworkers: W1\n\nAdd web\n\nW1 Get\n"
	if seed%4 == 0 {
		source += "\nAddAfter k{1..16} 3s\n"
	}
	for range 14 {
		words := strings.NewReplacer("KEY", names[random.IntN(len(names))], "TIME", fmt.Sprint(1+random.IntN(4), "s"))
		source += "\n" + words.Replace(calls[random.IntN(len(calls))]) + "\n"
	}
	return source
}

func TestEveryFrameOfTheHeapIsTrue(t *testing.T) {
	seen := map[trace.Op]bool{}
	for seed := range uint64(12) {
		f := filmsOf(t, "x.iq", randomDelays(seed))[0]
		for n := 1; n <= f.Last(); n++ {
			for _, e := range f.Line.Events(n) {
				seen[e.Op] = true
			}
			pic, lengths := pictureAt(f, n, pipeline.Tree, rooms[seed%3], "en"), lengthsDuring(f, n)
			m := motionOf(pic)
			if faults := m.GeometryFaults(); faults != nil {
				t.Errorf("seed %d, step %d: %s", seed, n, faults[0])
			}
			fault := m.FrameFault(func(frame []draw.Shape) string {
				return heapFault(frame, lengths) + frameFault(frame, pic.W, pic.H)
			})
			if fault += heapFault(pic.Shapes, lengths[len(lengths)-1:]); fault != "" {
				t.Errorf("seed %d, step %d: %s", seed, n, fault)
			}
		}
	}
	if !seen[trace.HeapEarlier] || !seen[trace.HeapIgnored] || !seen[trace.HeapDue] {
		t.Errorf("the scenarios have only the operations %v", seen)
	}
}

func TestADueKeysAddEndsAtTheGate(t *testing.T) {
	for _, c := range []struct{ before, trips, lane string }{
		{"Add b", "a slot:a>gate, a gate>key:a", "|b|a|"},
		{"Add a x3", "a slot:a>gate", "|a|×4|"},
		{"Add a\n\nW1 Get", "a slot:a>gate", "1 in processing"},
	} {
		for _, room := range rooms {
			pic := lastPicture(t, "view: tree\nworkers: W1\n\n"+c.before+"\n\nAddAfter a 1s\n\n+1s run until idle", room)
			m := motionOf(pic)
			if m.Itinerary() != c.trips || !strings.Contains(allText(pic.Shapes), c.lane) {
				t.Fatalf("%+v: got %s and %s", c, m.Itinerary(), allText(pic.Shapes))
			}
			add := m.Trips()[0]
			if add.Shapes[0].Fill.IsToken() || add.Path[len(add.Path)-1].Y > motiontest.Zone(pic.Shapes, diagram.GateID).Y {
				t.Errorf("%+v: the Add is solid, or passes the gate", c)
			}
			tail, _, _ := draw.Centre(pic.Shapes, "key:a")
			if head, _, isQueued := draw.Centre(pic.Shapes, "key:b"); isQueued && head < tail {
				t.Errorf("%+v: the head is at the left", c)
			}
		}
	}
}

func TestEmptyAgreesWithTheTokens(t *testing.T) {
	for source, prefix := range map[string]string{
		loneFIFO + "Add c\n\nPop\n\nList\n\nResync":                   "queued:",
		loneIndexer + "Delete a\n\nDelete b\n\nList\n\nAdd c node=n1": "tag:",
	} {
		f, sawEmpty := filmsOf(t, "x.iq", "id: x\n"+source)[0], false
		for n := range f.Last() + 1 {
			fault := motionOf(pictureAt(f, n, f.Lesson.View, scene.Wide, "en")).FrameFault(func(frame []draw.Shape) string {
				if !strings.Contains(allText(frame), "|empty|") {
					return ""
				}
				sawEmpty = true
				return strings.Join(solidTokens(frame, prefix), ", ")
			})
			if fault != "" {
				t.Errorf("%s\nstep %d says empty, but has a token %s", source, n, fault)
			}
		}
		if !sawEmpty {
			t.Errorf("%s\nno frame says empty", source)
		}
	}
}
