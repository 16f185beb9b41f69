package quiz

import (
	"slices"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/scenarios"
)

func TestRightAnswersAreSpreadOverThePositions(t *testing.T) {
	var ids []string
	for _, part := range scenarios.Course() {
		ids = append(ids, part.ID)
	}
	for _, plan := range scenarios.Paths() {
		ids = append(ids, route.ClassQuiz+plan.ID)
	}
	for _, id := range ids {
		for seed := 1; seed <= 20; seed++ {
			m := Start(Env{InRoom: true}, id, seed)
			m.Reorder = seed%2 == 0
			right, fewest := map[int]int{}, MaxQuestions
			for _, q := range m.Questions {
				order := m.Order(q)
				if sorted := slices.Sorted(slices.Values(order)); !slices.Equal(sorted, slices.Sorted(slices.Values(q.Gate.Order()))) {
					t.Fatalf("%s has the options %v", q.id(), order)
				}
				right[slices.Index(order, 0)]++
				fewest = min(fewest, len(order))
			}
			for position, n := range right {
				if fairShare := (len(m.Questions) + fewest - 1) / fewest; n > fairShare {
					t.Errorf("%s with seed %d: option %d is right in %d of %d questions", id, seed, position+1, n, len(m.Questions))
				}
			}
		}
	}
}
