package closeup_test

import (
	"cmp"
	"container/heap"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
)

type loggedEntry struct {
	key     string
	seconds int
}

// loggedHeap writes down what container/heap does, in the words of the close-up.
type loggedHeap struct {
	entries []loggedEntry
	log     []string
}

func (h *loggedHeap) Len() int   { return len(h.entries) }
func (h *loggedHeap) Push(e any) { h.entries = append(h.entries, e.(loggedEntry)) }

func (h *loggedHeap) Pop() any {
	h.entries = h.entries[:h.Len()-1]
	return nil
}

func (h *loggedHeap) Less(i, j int) bool {
	a, b := h.entries[i], h.entries[j]
	sign := "<=>"[1+cmp.Compare(a.seconds, b.seconds)]
	h.log = append(h.log, fmt.Sprintf("%s %d s  %c  %s %d s", a.key, a.seconds, sign, b.key, b.seconds))
	return sign == '<'
}

func (h *loggedHeap) Swap(i, j int) {
	if i != j {
		h.log = append(h.log, "swap")
	}
	h.entries[i], h.entries[j] = h.entries[j], h.entries[i]
}

// randomCall makes a call, and returns it as a scenario's step. The ready times are distinct, or else none is reached.
func (h *loggedHeap) randomCall(random *rand.Rand, now *int, hasTies bool) string {
	if !hasTies && h.Len() > 0 && random.IntN(4) == 0 {
		wait := h.entries[0].seconds - *now
		*now += wait
		heap.Pop(h)
		return fmt.Sprintf("+%ds run until idle", wait)
	}
	e := loggedEntry{string(rune('a' + random.IntN(12))), *now + 1 + random.IntN(8)}
	for !hasTies && slices.ContainsFunc(h.entries, func(other loggedEntry) bool { return other.seconds == e.seconds }) {
		e.seconds++
	}
	if i := slices.IndexFunc(h.entries, func(other loggedEntry) bool { return other.key == e.key }); i < 0 {
		heap.Push(h, e)
	} else if e.seconds < h.entries[i].seconds {
		h.entries[i] = e
		heap.Fix(h, i)
	}
	return fmt.Sprintf("AddAfter %s %ds", e.key, e.seconds-*now)
}

// drawnArray returns the keys in the array's slots.
func drawnArray(shapes []draw.Shape) (keys string) {
	for _, s := range shapes {
		if diagram.IsBody(&s) && strings.HasPrefix(s.ID, "slot:") {
			keys += s.Key
		}
	}
	return keys
}

func TestTheStopsAreTheComparisonsAndSwapsOfContainerHeap(t *testing.T) {
	for seed := range uint64(12) {
		random, source, now := rand.New(rand.NewPCG(seed, 0)), "id: x\nview: tree\n", 0
		var model loggedHeap
		var want []string
		for range 30 {
			model.log = nil
			source += "\n" + model.randomCall(random, &now, seed%4 == 0) + "\n"
			keys := ""
			for _, e := range model.entries {
				keys += e.key
			}
			want = append(want, strings.Join(append(model.log, keys), "; "))
		}
		f := filmsOf(t, "x.iq", source)[0]
		for n := 1; n <= f.Last(); n++ {
			pic := pictureAt(f, n, pipeline.Tree, scene.Wide, "en")
			var log []string
			for _, stop := range diagram.Stops(pic.Trips()) {
				compared, outcome, _ := strings.Cut(stop.Text, ": ")
				if !strings.Contains(compared, "↔") {
					log = append(log, compared)
				}
				if strings.HasPrefix(outcome, "swap") {
					log = append(log, "swap")
				}
			}
			if got := strings.Join(append(log, drawnArray(pic.Shapes)), "; "); got != want[n-1] {
				t.Fatalf("seed %d, step %d:\n got %s\nwant %s", seed, n, got, want[n-1])
			}
		}
	}
}

func TestEachStopShowsTheArrayBeforeItsSwap(t *testing.T) {
	f := filmsOf(t, "x.iq", "id: x\n\nAddAfter a 2s\n\nAddAfter b 3s\n\nAddAfter c 4s\n\nAddAfter d 1s\n\n+1s run until idle\n")[0]
	for n, arrays := range map[int][]string{4: {"abcd", "adcb", "dacb"}, 5: {"dacb", "bacd", "bacd", "abc"}} {
		pic := pictureAt(f, n, pipeline.Tree, scene.Embed, "en")
		for i, want := range arrays {
			shapes := pic.Between(i, i+1).Shapes
			if got := drawnArray(shapes); got != want {
				t.Errorf("step %d, stop %d: got %s, want %s", n, i+1, got, want)
			}
			root := slices.IndexFunc(shapes, func(s draw.Shape) bool { return textOf(s) == "[0]" })
			if shapes[root].ID != "ticket:"+want[:1] {
				t.Errorf("step %d, stop %d: [0] labels %s in %s", n, i+1, shapes[root].ID, want)
			}
		}
		box := pic.Shapes[slices.IndexFunc(pic.Shapes, func(s draw.Shape) bool { return s.ID == "zone:heap" })]
		if share := box.W * box.H / (pic.W * pic.H); share < 0.5 {
			t.Errorf("step %d: the heap takes %.2f of the picture", n, share)
		}
	}
}

func TestTheHeapViewsMentionNoUnusedLimiter(t *testing.T) {
	f := filmsOf(t, "x.iq", "id: x\nworkers: W1\nlimiter: client-go\n\nAddAfter a 1s\n\nAddAfter b 5s\n\n+1s run until idle\n\nW1 Get\n\nW1 Done a\n")[0]
	for _, plan := range []string{pipeline.Tree, pipeline.Heap} {
		for n := range f.Last() + 1 {
			words := allWords(pictureAt(f, n, plan, scene.Wide, "en").Shapes)
			for _, word := range []string{"AddRateLimited", "fail", "etries", "bucket"} {
				if strings.Contains(words, word) {
					t.Errorf("%s, step %d has %q: %s", plan, n, word, words)
				}
			}
		}
	}
}
