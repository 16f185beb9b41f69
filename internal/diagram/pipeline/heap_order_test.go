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
				keys, tokenAt := heapLane(Draw(step, viewIn(room, Workqueue, []Step{step})), subject)
				name := fmt.Sprintf("%d keys, about k%d, at %v px", n, subject, rooms[room].w)
				if earlier, _ := slices.BinarySearch(keys, subject); tokenAt < 0 || n <= maxSorted && tokenAt != earlier {
					t.Errorf("%s: the token follows %d keys, but %d are due before it", name, tokenAt, earlier)
				}
				if want := (subject - 1) * len(keys) / n; n > maxSorted && (tokenAt < want-1 || tokenAt > want+1) {
					t.Errorf("%s: the token follows %d of %d keys, want %d", name, tokenAt, len(keys), want)
				}
				hasRepeats := len(slices.Compact(slices.Clone(keys))) < len(keys)
				if len(keys) < 9 || hasRepeats || !slices.IsSorted(keys) {
					t.Errorf("%s: the keys are %v", name, keys)
				}
			}
		}
	}
}

// heapLane returns the numbers of the other keys from the exit on, and how many of them come before the subject's token.
func heapLane(d *Diagram, subject int) (keys []int, tokenAt int) {
	tokenAt = -1
	for _, s := range d.Shapes {
		switch {
		case !diagram.IsBody(&s) || !d.Parts[HeapPart].Overlaps(diagram.Bounds(&s)):
		case s.Key == fmt.Sprint("k", subject) && s.W >= diagram.SmallToken:
			tokenAt = len(keys)
		default:
			key, _ := strconv.Atoi(strings.TrimPrefix(s.Key, "k"))
			keys = append(keys, key)
		}
	}
	return keys, tokenAt
}
