package sim

import (
	"strings"
	"testing"
)

func TestPauseDecidesWhatGetReturns(t *testing.T) {
	for commands, want := range map[string]string{
		"Add a; Pause; W1 Get":                           "blocked",
		"Add a; Pause; Pause; Resume; W1 Get":            "a",
		"Resume; Add a; W1 Get":                          "a",
		"W1 Get; Pause; Add a; Resume; W1 step":          "a",
		"Add a; Pause; ShutDown; W1 Get":                 "shutdown",
		"Add a; ShutDown; Pause; W1 Get":                 "shutdown",
		"Add a; Pause; ShutDown; Resume; W1 Get":         "a",
		"Add a; Pause; W1 Get; ShutDown; W1 step":        "shutdown",
		"Add a; Pause; ShutDownWithDrain":                "returned",
		"Add a; W1 Get; Add a; Pause; W1 Done a; W1 Get": "blocked",
		"Pause; AddAfter a 0s; Add b; Resume; W1 Get":    "a",
		"Add a; Add b; W1 Get; Pause; ShutDownWithDrain": "blocked",
	} {
		w, err := New(Config{Workers: []string{"W1"}})
		if err != nil {
			t.Fatal(err)
		}
		play(t, w, strings.Split(commands, "; ")...)
		if got := w.Result(); got != want {
			t.Errorf("%s => %s, want %s", commands, got, want)
		}
	}
}

func TestPauseIsRefusedWhereItDoesNotExist(t *testing.T) {
	for want, config := range map[string]Config{
		"priority's queue has no Pause":          {Queue: PriorityQueue},
		"has no Pause: use the engine coalesced": {Engine: "atomic"},
	} {
		w, err := New(config)
		if err != nil {
			t.Fatal(err)
		}
		if err := w.Do(Command{Verb: "Pause"}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Pause with %+v: %v, want %q", config, err, want)
		}
	}
}

func TestAWorkerCanBeNamedPause(t *testing.T) {
	w, err := New(Config{Workers: []string{"Pause", "Resume"}})
	if err != nil {
		t.Fatal(err)
	}
	if play(t, w, "Add a", "Pause Get"); w.Result() != "a" || w.q.paused() {
		t.Errorf("Pause Get => %s, paused: %t; want a, and no pause", w.Result(), w.q.paused())
	}
}
