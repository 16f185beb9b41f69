//go:build slow

package sim

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// loopWorld starts a controller for each body of Reconcile.
func loopWorld(t *testing.T, objects int, resync time.Duration, bodies ...string) *World {
	t.Helper()
	program := fmt.Sprintf("kind W spec.n:int status.at:time\nobject W w{1..%d}\n", objects)
	for i, body := range bodies {
		program += fmt.Sprintf("controller c%d {\nFor W\nReconcile {\n%s\n}\n}\n", i, body)
	}
	w, err := New(Config{Program: program, Resync: resync, Queue: ClientGoQueue})
	if err == nil {
		err = w.Do(Command{Verb: "start"})
	}
	if err != nil {
		t.Fatal(err)
	}
	return w
}

func TestAHealthyRunIsCutShortAndIsNoLoop(t *testing.T) {
	const countTo30 = "w = Get W\nif w.spec.n < 30 {\nw.spec.n = w.spec.n + 1\nUpdate w\n}\n"
	for name, w := range map[string]*World{
		"polls after a chain": loopWorld(t, 10, 0, countTo30+"return RequeueAfter 1m"),
		"resyncs":             loopWorld(t, 10, time.Minute, ""),
		"retries":             loopWorld(t, 10, 0, `return error "down"`),
		"a burst":             loopWorld(t, 10_000, 0, strings.Repeat("Sleep 1ms\n", 20)),
	} {
		err := w.Run("for 9000h")
		if err == nil || !strings.Contains(err.Error(), "cut short") || strings.Contains(err.Error(), "loop") {
			t.Errorf("%s: %v", name, err)
		}
		if halts := w.Loop().Halts(); len(halts) > 0 {
			t.Errorf("%s: %v is called a loop", name, halts)
		}
	}
}

func TestALoopOfManyObjectsIsCaughtAtTheLimit(t *testing.T) {
	for name, bodies := range map[string][]string{
		"slow hot loop": {"w = Get W\nSleep 350ms\nw.status.at = now\nStatus.Update w"},
		"fight":         {"w = Get W\nw.spec.n = 1\nPatch w", "w = Get W\nw.spec.n = 2\nPatch w"},
	} {
		w := loopWorld(t, 1000, 0, bodies...)
		if err := w.Run("for 100h"); err != nil || len(w.Loop().Halts()) != 1 {
			t.Errorf("%s: error %v, loops %v", name, err, w.Loop().Halts())
		}
	}
}

func TestALargeCommandIsALoopOnlyIfItsChainsGoOn(t *testing.T) {
	const countTo = "w = Get W\nSleep 1s\nif w.spec.n < %d {\nw.spec.n = w.spec.n + 1\nUpdate w\n}"
	for last, loops := range map[int]int{26: 0, 1000: 1} {
		w := loopWorld(t, 1000, 0, fmt.Sprintf(countTo, last))
		w.Bound(10_000_000)
		if err := w.Run("for 8h"); err != nil || w.acts <= MaxActions {
			t.Fatalf("error %v after %d actions", err, w.acts)
		}
		if halts := w.Loop().Halts(); len(halts) != loops {
			t.Errorf("counting to %d: loops %v, want %d", last, halts, loops)
		}
	}
}

func TestAWorkqueueRunIsCutShort(t *testing.T) {
	w, err := New(Config{})
	if err != nil {
		t.Fatal(err)
	}
	for _, text := range []string{"worker W1 = get, requeue, done", "auto on", "Add a"} {
		line, err := ParseLine(text)
		if err == nil {
			err = w.Do(line.Command)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Wait(100_000 * time.Hour); err == nil || !strings.Contains(err.Error(), "cut short") {
		t.Errorf("got %v", err)
	}
}

func TestALongRunReplaysInFull(t *testing.T) {
	for bound, waits := range map[uint64][]time.Duration{
		0:         {10 * time.Hour, 10 * time.Hour},
		5_000_000: {20 * time.Hour},
	} {
		w := loopWorld(t, 1, 0, "return RequeueAfter 1s")
		w.Bound(bound)
		for _, d := range waits {
			if err := w.Wait(d); err != nil {
				t.Fatal(err)
			}
		}
		again, err := Replay(w.Config(), w.Log(), -1)
		if err != nil {
			t.Fatal(err)
		}
		if w.acts <= MaxActions || again.acts != w.acts {
			t.Errorf("bound %d: %d actions, and %d in the replay", bound, w.acts, again.acts)
		}
	}
}
