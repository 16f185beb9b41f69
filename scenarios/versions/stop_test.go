package versions

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/scenarios"
)

var releases = flag.String("releases", "", "also test stop and HasSynced on these client-go releases, such as 0.32,0.35")

// onEveryEngine runs test on the linked client-go with each engine's gates, and on the releases of the flag.
func onEveryEngine(t *testing.T, test func(t *testing.T, o *Oracle, e *machine.Engine)) {
	for i := range machine.Engines {
		e := &machine.Engines[i]
		t.Run(e.Name, func(t *testing.T) { test(t, inProcess(t), e) })
	}
	for name := range strings.FieldsSeq(strings.ReplaceAll(*releases, ",", " ")) {
		t.Run(name, func(t *testing.T) {
			v, err := Parse(name)
			if err != nil {
				t.Fatal(err)
			}
			o, err := Start(t.Context(), v)
			if err != nil {
				t.Fatal(err)
			}
			defer o.Close()
			test(t, o, v.Engine())
		})
	}
}

// compareText checks a scenario's assertions, and returns its differences from client-go.
func compareText(t *testing.T, o *Oracle, text string, seen Seen) (differences []string) {
	t.Helper()
	l, err := scenarios.Parse("stop.iq", text)
	if err != nil {
		t.Fatal(err)
	}
	run, steps, err := Play(l, l.Engines[0])
	if err != nil {
		t.Fatal(err)
	}
	if len(run.Failures) > 0 {
		t.Fatal(run.Failures)
	}
	complain := func(format string, args ...any) { differences = append(differences, fmt.Sprintf(format, args...)) }
	if err := o.Compare(complain, run, steps, seen); err != nil {
		t.Fatal(err)
	}
	return differences
}

// randomStop returns a scenario that stops an informer with a slow handler, resyncs and the mutation
// detector. It has one Pod, because client-go resyncs several in random order.
func randomStop(t *testing.T, engine, views string, seed uint64) string {
	g := &gen{r: rand.New(rand.NewPCG(seed, 0))}
	must := func(err error) {
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
	}
	step := func(wait time.Duration, lines ...string) {
		_, _, err := g.step(wait, lines...)
		must(err)
	}
	// The odd microseconds keep commands, resyncs and the ends of calls apart.
	someTime := func() time.Duration { return time.Duration(g.r.IntN(3000))*time.Millisecond + time.Microsecond }
	const header = "engines: %s\nworkers: W1\nhandlers: fast=observe slow=%dus\nresync: 4s\ndetector: on\nstart: list\nserver: web@1/n1\n\n! cache-owned off"
	must(g.begin(fmt.Sprintf(header, engine, 1000*g.r.IntN(9000)+37), views))
	step(0, "start")
	for range g.r.IntN(7) {
		step(someTime(), "update web")
	}
	if g.r.IntN(3) == 0 { // the stop interrupts a backoff
		step(someTime(), "error(500)")
		step(time.Millisecond, "stop")
	} else {
		step(someTime(), "stop")
	}
	afterwards := []string{"update web", "W1 mutate web n9", "stop", "close", "add-index name=.metadata.name"}
	for range 4 {
		step(someTime(), afterwards[g.r.IntN(len(afterwards))])
	}
	step(time.Minute)
	l, err := scenarios.Parse("stop.iq", g.text.String())
	must(err)
	run, err := l.Run(engine)
	must(err)
	return l.Update(run)
}

func TestRandomStopsMatchClientGo(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, o *Oracle, e *machine.Engine) {
		seen := Seen{}
		views := "S={x}  pend={x}  q=[x]  synced=true  panic=[x]"
		// A DeltaFIFO behind a feature gate signals before its last Pop ends, so a registration syncs at a random time.
		if gatedDeltaFIFO := e.Trays && e != o.Version.Engine(); !gatedDeltaFIFO {
			views += "  heard={x}"
		}
		for seed := range uint64(40) {
			text := randomStop(t, e.Name, views, seed)
			if differences := compareText(t, o, text, seen); differences != nil {
				t.Fatalf("seed %d: %s\n%s", seed, differences[0], text)
			}
		}
		for assertion := range strings.FieldsSeq(views + " calls api") {
			view, _, _ := strings.Cut(assertion, "=")
			if seen[view] == 0 {
				t.Errorf("%s was not compared: %s", view, seen)
			}
		}
	})
}

const stopWithDeltas = `id: stop
engines: %s
handlers: h=observe

start
run until idle
create a@2
reflector read
stop
run until idle
----
S={%s}  pend={}
`

func TestStopWithPendingDeltasMatchesClientGo(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, o *Oracle, e *machine.Engine) {
		stored := map[string]string{"classic": "a@2"}[e.Name]
		seen := Seen{}
		differences := compareText(t, o, fmt.Sprintf(stopWithDeltas, e.Name, stored), seen)
		wantDifference := o.Version.Minor() == 33 // see machine.Engine.Drains
		if (differences != nil) != wantDifference {
			t.Errorf("differences: %q, want some: %t", differences, wantDifference)
		}
		if e == o.Version.Engine() && seen["stop"] != 1 {
			t.Errorf("the stop was not compared: %s", seen)
		}
	})
}

const lastInitialPop = `id: synced
engines: %s
server: a@1

start
reflector list
reflector replace
controller pop
----
synced=false  S={}

controller store
----
synced=false  S={a@1}

controller end
----
synced=true
`

func TestHasSyncedWaitsForTheLastPop(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, o *Oracle, e *machine.Engine) {
		seen := Seen{}
		differences := compareText(t, o, fmt.Sprintf(lastInitialPop, e.Name), seen)
		if differences != nil || seen["synced"] == 0 || seen["population"] == 0 {
			t.Errorf("differences: %q; compared: %s", differences, seen)
		}
	})
}
