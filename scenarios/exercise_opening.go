package scenarios

import "slices"

// goalText is the id of an exercise's goal among its texts.
const goalText = "goal"

// Opening returns the exercise as a lesson that does not reveal the solution, and the step at which a learner starts.
// The caption of that step is the goal. The lesson ends there, unless the exercise has controllers: it then goes on
// with the test's steps, and runs them with the controllers of Starter.
func (x *Exercise) Opening() (l *Lesson, start int, err error) {
	opening, end := *x.Lesson, x.begin+1
	if start = x.begin; x.program != nil {
		if opening, err = x.withControllers(x.Starter()); err != nil {
			return nil, 0, err
		}
		start, end = 0, len(x.Items)
	}
	cut := func(items []Item) []Item {
		items = slices.Clone(items[:end])
		for i := range items {
			items[i].Expect = nil // the assertions describe the solution
		}
		items[start].Beat = goalText
		return items
	}
	opening.exercise = nil
	opening.Items = cut(opening.Items)
	if opening.script != nil {
		opening.script = cut(opening.script)
	}
	return &opening, start, nil
}
