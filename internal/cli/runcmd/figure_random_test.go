//go:build recorder && unix

package runcmd

import (
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/figure/program"
	"github.com/informerscope/informerscope/internal/figure/programfigure"
	"github.com/informerscope/informerscope/internal/testing/figuretext"
)

var (
	queueMethod = regexp.MustCompile(`c\.q\.(Add|AddAfter|Get|Done)\(`)
	workerName  = regexp.MustCompile(`^(W\d+): `)
	keyInText   = regexp.MustCompile(`\b(soup|pie|tart|rice|tea|stew|cake|salad|toast)\b`)
	takenBy     = regexp.MustCompile(`^(W\d+) takes `)
)

// The seeds cover 1 to 8 workers, with and without an informer.
func TestEveryStepOfARandomProgramIsInItsLog(t *testing.T) {
	p := pinned(t).with("figures")
	p.write("run.sh", `[ -x random ] || go build -o random ./figures/random; exec ./random "$1"`)
	for seed := range 16 {
		logged := loggedCalls(p.do(figureArgs("sh", "run.sh", strconv.Itoa(seed))...))
		steps := figuretext.Steps(p.figure())
		drawn := drawnCalls(t, steps, 1+seed%8)
		// A goroutine has no name that the program could print, so its calls identify it.
		if got, want := histories(drawn), histories(logged); !slices.Equal(got, want) {
			t.Errorf("seed %d: the figure has\n%s\nbut the program made\n%s", seed, strings.Join(got, "\n"), strings.Join(want, "\n"))
		}
		for _, fault := range p.pictureFaults(steps) {
			t.Errorf("seed %d: %s", seed, fault)
		}
	}
}

// pictureFaults returns the steps whose picture has a warning, or gives a key to another worker than the caption does.
func (p project) pictureFaults(steps []figuretext.Step) (faults []string) {
	recording, err := program.Read(filepath.Join(p.dir, "rec"))
	p.must(err)
	shown, err := programfigure.New(recording)
	p.must(err)
	isRed := func(s draw.Shape) bool {
		isOutlined := s.Stroke == draw.Err && s.Kind != draw.Path // a path is the cross at the gate of a queue that is shut down
		return isOutlined || slices.ContainsFunc(s.Runs, func(r draw.Run) bool { return r.Ink == draw.Err })
	}
	for n, step := range steps {
		if slices.ContainsFunc(shown.Film.Step(n, film.Look{Lang: "en", Layout: "embed"}).Draw().Shapes, isRed) {
			faults = append(faults, fmt.Sprintf("step %d of a correct program has a warning", n))
		}
		taker, now := takenBy.FindStringSubmatch(step.Caption), shown.Scene(n).Line.At(n)
		hasKey := func(w state.Worker) bool {
			return w.Name == taker[1] && now.Text(w.Key) == keyInText.FindString(step.Caption)
		}
		if taker != nil && !slices.ContainsFunc(now.Workers, hasKey) {
			faults = append(faults, fmt.Sprintf("the picture of step %d does not show that %s", n, step.Caption))
		}
	}
	return faults
}

// loggedCalls returns the calls of each worker, and under "" those of the other goroutines.
func loggedCalls(output string) map[string][]string {
	calls := map[string][]string{}
	for line := range strings.Lines(output) {
		who, call, _ := strings.Cut(strings.TrimSuffix(line, "\n"), "\t")
		calls[who] = append(calls[who], call)
	}
	return calls
}

// drawnCalls is like loggedCalls, for what a reader sees.
func drawnCalls(t *testing.T, steps []figuretext.Step, workers int) map[string][]string {
	calls := map[string][]string{}
	for _, step := range steps {
		method, result := queueMethod.FindStringSubmatch(step.Line), workerName.ReplaceAllString(step.Result, "")
		if method == nil || result == "waits" || strings.HasSuffix(result, "is due") { // these are no calls
			continue
		}
		who := strings.TrimSuffix(workerName.FindString(step.Result), ": ")
		if taker := takenBy.FindStringSubmatch(step.Caption); taker != nil && workers > 1 && taker[1] != who {
			t.Errorf("%q stands beside the line of %q", step.Result, step.Caption)
		}
		// A single worker is not named beside its lines.
		isOwnCall := method[1] != "Add" && !strings.Contains(step.Caption, "another goroutine")
		if workers == 1 && isOwnCall {
			who = "W1"
		}
		calls[who] = append(calls[who], fmt.Sprintf("%s\t%s\t%s", method[1], keyInText.FindString(step.Caption), result))
	}
	return calls
}

// histories returns a line for each worker, with its calls in order, and one for all other goroutines.
func histories(calls map[string][]string) (lines []string) {
	slices.Sort(calls[""])
	for _, who := range slices.Sorted(maps.Keys(calls)) {
		lines = append(lines, fmt.Sprintf("worker: %t %q", who != "", calls[who]))
	}
	slices.Sort(lines)
	return lines
}
