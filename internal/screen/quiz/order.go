package quiz

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/internal/text/listsort"
	"github.com/informerscope/informerscope/scenarios"
)

// Order returns the options of a question in the order in which they are shown. Within a quiz, each position has the
// right answer about equally often, so that always pressing one key does not score.
func (m Model) Order(q Question) []int {
	seed := m.Seed
	if m.Reorder {
		seed = -seed
	}
	order := q.Gate.OrderOf(seed)
	if m.Of == ownQuiz && !q.Lesson.Ours() { // attendees do not know which of a teacher's answers is right
		return order
	}
	wrong := slices.DeleteFunc(slices.Clone(order), func(option int) bool { return option == 0 })
	// The questions get their positions in an order that the class does not see, so the next one cannot be guessed.
	dealt := slices.Clone(m.Questions)
	listsort.Stable(dealt, func(a, b Question) int {
		return cmp.Compare(scenarios.Lot(seed, "deal/"+a.id()), scenarios.Lot(seed, "deal/"+b.id()))
	})
	// Those with few options choose first, because the others can still take the later positions.
	listsort.Stable(dealt, func(a, b Question) int { return len(a.Gate.Options) - len(b.Gate.Options) })
	taken := map[int]int{}
	for _, other := range dealt {
		position := leastTaken(taken, len(other.Gate.Options), func(position int) uint32 {
			return scenarios.Lot(seed, other.id()+"/"+strconv.Itoa(position))
		})
		if other == q {
			return slices.Insert(wrong, position, 0)
		}
		taken[position]++
	}
	return order
}

// leastTaken returns the one of n positions with the lowest count. lot decides between equals.
func leastTaken(taken map[int]int, n int, lot func(position int) uint32) (best int) {
	for position := 1; position < n; position++ {
		if cmp.Or(cmp.Compare(taken[position], taken[best]), cmp.Compare(lot(position), lot(best))) < 0 {
			best = position
		}
	}
	return best
}
