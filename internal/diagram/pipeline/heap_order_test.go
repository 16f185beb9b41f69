package pipeline

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagram"
)

// Key kN is due after N ms, and the keys are added in a random order.
func TestALongHeapIsDrawnInTheOrderOfItsReadyTimes(t *testing.T) {
	for _, n := range []int{20, MaxNamed + 1, 150, 3 * maxSorted} {
		var commands []string
		for _, i := range rand.New(rand.NewPCG(84, 0)).Perm(n) {
			commands = append(commands, fmt.Sprintf("AddAfter k%d %dms", i+1, i+1))
		}
		l := parsed(t, "x.iq", "id: x\nworkers: W1\n\nstep s {\n"+strings.Join(commands, "\n")+"\n}\n")
		step := stepsOf(t, l, l.Engines[0])[1]
		for _, subject := range []int{1, n / 2, n} {
			step.Subject = fmt.Sprint("key k", subject)
			for room := range rooms {
				dots, tokenAt := heapLane(Draw(step, viewIn(room, Workqueue, []Step{step})))
				name := fmt.Sprintf("%d keys, about k%d, at %v px", n, subject, rooms[room].w)
				if want := (subject - 1) * len(dots) / n; tokenAt < max(0, want-1) || tokenAt > want+1 {
					t.Errorf("%s: the token follows %d of %d dots, want %d", name, tokenAt, len(dots), want)
				}
				if earlier, _ := slices.BinarySearch(dots, subject); n <= maxSorted && tokenAt != earlier {
					t.Errorf("%s: the token follows %d dots, but %d are due before it", name, tokenAt, earlier)
				}
				dots = slices.DeleteFunc(dots, func(key int) bool { return key == subject })
				hasRepeats := len(slices.Compact(slices.Clone(dots))) < len(dots)
				if len(dots) < 9 || hasRepeats || !slices.IsSorted(dots) {
					t.Errorf("%s: the dots are %v", name, dots)
				}
			}
		}
	}
}

// heapLane returns the numbers of the dots' keys from the exit on, and how many of them come before the token.
func heapLane(d *Diagram) (dots []int, tokenAt int) {
	tokenAt = -1
	for _, s := range d.Shapes {
		switch {
		case !diagram.IsBody(&s) || !d.Parts[HeapPart].Overlaps(diagram.Bounds(&s)):
		case s.W >= diagram.SmallToken:
			tokenAt = len(dots)
		default:
			key, _ := strconv.Atoi(strings.TrimPrefix(s.Key, "k"))
			dots = append(dots, key)
		}
	}
	return dots, tokenAt
}
