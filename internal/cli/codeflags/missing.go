package codeflags

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/upstream"
	"github.com/informerscope/informerscope/server/cli"
	"github.com/informerscope/informerscope/wasm/film"
)

func stepsThatRun(shown *film.Film, look film.Look) (steps []int) {
	for n := range shown.Last() + 1 {
		if look.Code.Shows(shown.Source(n, look)) {
			steps = append(steps, n)
		}
	}
	return steps
}

// neverRuns returns the error for a function or a line that no step runs. It names the alternatives.
func (f *Flags) neverRuns(shown *film.Film, look film.Look) error {
	wanted := upstream.Find(f.Func)
	var funcs []string
	var lines []int
	for n := range shown.Last() + 1 {
		source := shown.Source(n, look)
		funcs = append(funcs, names(source.Funcs())...)
		for position := 1; position <= source.Len(); position++ {
			if slices.Contains(wanted, source.Func(position)) {
				lines = append(lines, source.Stop(position).Line)
			}
		}
	}
	if lines != nil {
		slices.Sort(lines)
		return f.errorf("no step stops at this line; choose one of %s", list(slices.Compact(lines)))
	}
	slices.Sort(funcs)
	others := cmp.Or(strings.Join(slices.Compact(funcs), ", "), "none")
	return f.errorf("no step runs it%s; these functions run: %s", engineHint(shown, look), others)
}

// engineHint names an engine on which the scenario runs the function, or returns "".
func engineHint(shown *film.Film, look film.Look) string {
	if shown.Run.World == nil || !slices.Contains(sim.AllEngines(), shown.Run.Engine) {
		return ""
	}
	lesson := *shown.Lesson
	lesson.Engines = sim.AllEngines()
	for _, engine := range lesson.Engines {
		other, _ := film.Record(&lesson, engine) // the steps before an error count
		if other == nil || stepsThatRun(other, look) == nil {
			continue
		}
		advice := "use --engine " + engine
		if _, _, err := cli.On(shown.Lesson, engine, ""); err != nil {
			advice = `the scenario needs the header "engines: ` + engine + `"`
		}
		return " on the engine " + shown.Run.Engine + " (" + advice + ")"
	}
	return ""
}

func list(numbers []int) string {
	const limit = 40
	var words []string
	for _, n := range numbers[:min(limit, len(numbers))] {
		words = append(words, strconv.Itoa(n))
	}
	if len(numbers) > limit {
		words = append(words, "…")
	}
	return strings.Join(words, ", ")
}
