package linecheck

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/internal/testing/randomcalls"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/versions"
)

const (
	randomSeed         = 1
	randomPausedQueues = 8
)

// Published returns the lessons and the gallery's figures.
func Published(t *testing.T) []*scenarios.Lesson {
	all := slices.Clone(scenarios.List())
	for _, f := range catalog.All {
		text, err := f.Source("en")
		check(t, err)
		all = append(all, parse(t, f.ID+".iq", text))
	}
	return all
}

// Rare returns the scenarios in package walk's testdata, which reach branches that no lesson takes.
func Rare(t *testing.T) (all []*scenarios.Lesson) {
	files, err := filepath.Glob(filepath.Join(walkDir(t), "testdata", "*.iq"))
	check(t, err)
	for _, file := range files {
		text, err := os.ReadFile(file)
		check(t, err)
		all = append(all, parse(t, filepath.Base(file), string(text)))
	}
	return all
}

// Scenarios returns the published and the rare scenarios, and seeded random ones.
func Scenarios(t *testing.T) []*scenarios.Lesson {
	all := append(Published(t), Rare(t)...)
	for _, engine := range machine.Engines {
		for _, number := range []int{1, 3, 5} { // odd numbers have an informer
			l, _, err := versions.Random(machine.EngineNamed(engine.Name), randomSeed, number)
			check(t, err)
			l.ID = fmt.Sprint("random-informer-", number)
			all = append(all, l)
		}
	}
	for seed := range uint64(4 * randomcalls.Headers) {
		all = append(all, parse(t, "random.iq", randomcalls.Scenario(seed, true)))
	}
	for number := range 2 * len(randomQueues) * len(randomLimiters) {
		all = append(all, randomQueue(t, number, randomCalls))
	}
	for number := range randomPausedQueues {
		l := randomQueue(t, number*len(randomQueues), slices.Concat(randomCalls, pauseCalls)) // of client-go
		l.ID += "-paused"
		all = append(all, l)
	}
	return all
}

func parse(t *testing.T, name, text string) *scenarios.Lesson {
	l, err := scenarios.Parse(name, text)
	check(t, err)
	return l
}

var (
	randomQueues   = []string{"queue: client-go", "channels: on", "queue: priority"}
	randomLimiters = []string{"base=5ms max=20ms", "base=5ms max=1s qps=5 burst=1", "fast=5ms slow=50ms attempts=1", "fast=5ms slow=50ms attempts=2 qps=10 burst=2"}
	randomCalls    = []string{"Add KEY", "Add KEY prio=5", "AddAfter KEY 0s", "AddAfter KEY 15ms", "AddAfter KEY 90ms", "AddAfter KEY 40ms prio=9",
		"AddRateLimited KEY", "AddRateLimited KEY", "Forget KEY", "Done KEY", "Done KEY", "W1 Get", "W1 Get", "W1 Get"}
	pauseCalls = []string{"Pause", "Pause", "Resume", "Resume"}
)

// randomQueue returns random calls of a workqueue, which shuts down near the end. It leaves out those that the
// simulator refuses. Each call has its own microseconds, so that no two keys are ready at the same time.
func randomQueue(t *testing.T, number int, choices []string) *scenarios.Lesson {
	const calls, shutDownAt = 50, 42
	r := rand.New(rand.NewPCG(randomSeed, uint64(number)))
	text := fmt.Sprintf("id: random-queue-%d\nworkers: W1\n%s\nlimiter: %s\n", number,
		randomQueues[number%len(randomQueues)], randomLimiters[number%len(randomLimiters)])
	for i := range calls {
		call := strings.Replace(choices[r.IntN(len(choices))], "KEY", string(rune('a'+r.IntN(3))), 1)
		if i == shutDownAt {
			call = "ShutDown"
		}
		longer := text + fmt.Sprintf("\nstep %d {\n  +%dus %s\n  run until idle\n}\n", i, 1000*r.IntN(20)+7, call)
		if l, err := scenarios.Parse("random.iq", longer); err == nil {
			if _, err := l.Runs(); err == nil {
				text = longer
			}
		}
	}
	return parse(t, "random.iq", text)
}
