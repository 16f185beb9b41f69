package figure

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/listing/upstream"
)

// step returns the step for an image of the function or the line: the last one with an author's note on the
// function, or else the usual one, or else the last one that runs it.
func (c Code) step(shown *film.Film, look film.Look, usual int) (int, error) {
	if c.Func == "" {
		return usual, nil
	}
	steps := stepsThatRun(shown, look)
	if steps == nil {
		return 0, c.neverRuns(shown, look)
	}
	shared := len(shown.Run.Author(-1, look.Lang).Notes)
	isAboutFunc := func(note upstream.Note) bool { return slices.Contains(upstream.Find(c.Func), note.Func) }
	for _, n := range slices.Backward(steps) {
		if slices.ContainsFunc(shown.Run.Author(n, look.Lang).Notes[shared:], isAboutFunc) {
			return n, nil
		}
	}
	if slices.Contains(steps, usual) {
		return usual, nil
	}
	return steps[len(steps)-1], nil
}

// CheckSteps returns an error if no step of a range runs the function or the line.
func (c Code) CheckSteps(shown *film.Film, look film.Look, from, to int) error {
	if c.Func == "" {
		return nil
	}
	steps := stepsThatRun(shown, look)
	switch {
	case steps == nil:
		return c.neverRuns(shown, look)
	case slices.ContainsFunc(steps, func(n int) bool { return from <= n && n <= to }):
		return nil
	case from == to:
		return c.problem(NewProblem("code.not-in-step", "step", from, "steps", list(steps)))
	}
	return c.problem(NewProblem("code.not-in-range", "from", from, "to", to, "steps", list(steps)))
}

func stepsThatRun(shown *film.Film, look film.Look) (steps []int) {
	for n := range shown.Last() + 1 {
		if look.Code.Shows(shown.Source(n, look)) {
			steps = append(steps, n)
		}
	}
	return steps
}

// neverRuns returns the error for a function or a line that no step runs. It names the alternatives.
func (c Code) neverRuns(shown *film.Film, look film.Look) error {
	wanted := upstream.Find(c.Func)
	var funcs []string
	lines := map[int]string{} // the option's value for each line, which can be the number of an earlier version
	for n := range shown.Last() + 1 {
		source := shown.Source(n, look)
		for _, f := range source.Funcs() {
			funcs = append(funcs, f.Name)
		}
		for position := 1; position <= source.Len(); position++ {
			if f, line := source.Func(position), source.Stop(position).Line; slices.Contains(wanted, f) {
				lines[line] = f.Cite(line)
			}
		}
	}
	if len(lines) > 0 {
		var cited []string
		for _, line := range slices.Sorted(maps.Keys(lines)) {
			cited = append(cited, lines[line])
		}
		return c.problem(NewProblem("code.no-stop", "lines", list(cited)))
	}
	slices.Sort(funcs)
	var others any = strings.Join(slices.Compact(funcs), ", ")
	if funcs == nil {
		others = NewProblem("none")
	}
	return c.problem(NewProblem("code.never", "engine", engineHint(shown, look), "funcs", others))
}

// engineHint names an engine on which the scenario runs the function, or returns nil.
func engineHint(shown *film.Film, look film.Look) *Problem {
	if shown.Run.World == nil || !slices.Contains(sim.Engines(), shown.Run.Engine) {
		return nil
	}
	lesson := *shown.Lesson
	lesson.Engines = sim.Engines()
	for _, engine := range lesson.Engines {
		other, _ := film.Record(&lesson, engine) // the steps before an error count
		if other == nil || stepsThatRun(other, look) == nil {
			continue
		}
		key := "code.engine"
		if _, _, err := Choose(shown.Lesson, engine, ""); err != nil {
			key = "code.engine-header"
		}
		return NewProblem(key, "engine", shown.Run.Engine, "other", engine)
	}
	return nil
}

func list[T int | string](numbers []T) string {
	const limit = 40
	var words []string
	for _, n := range numbers[:min(limit, len(numbers))] {
		words = append(words, fmt.Sprint(n))
	}
	if len(numbers) > limit {
		words = append(words, "…")
	}
	return strings.Join(words, ", ")
}
