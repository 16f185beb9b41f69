package sim

import (
	"fmt"
	"testing"
)

const ownerProgram = `kind Widget spec.replicas:int status.ready:int
object Widget web spec.replicas=1
controller widget {
  For Widget with GenerationChanged or LabelChanged
  Owns Pod
  Reconcile {
    w = Get Widget
    pods = List Pod ownedBy w
    if len(pods) < w.spec.replicas {
      Create Pod name=name owner=w
    }
    w.status.ready = len(pods)
    Status.Update w
  }
}`

func loopLines(t *testing.T, text string) []Line {
	t.Helper()
	lines, err := ParseInline(text)
	if err != nil {
		t.Fatal(err)
	}
	return lines
}

func TestLoopFingerprintsCoverWhatControllersRead(t *testing.T) {
	seen := map[fingerprint]string{}
	for _, change := range []string{"labels.a=1", "labels.a=2", "annotations.a=1", "spec.replicas=2", "spec.replicas=3", "status.ready=1",
		"finalizers=a", "finalizers=b", "owner=Widget/web", "plainOwner=Widget/web"} {
		// After the delete, only the undelivered events hold the change.
		for _, then := range []string{"", "; kubectl delete Widget web"} {
			w, err := New(Config{Program: ownerProgram})
			if err != nil {
				t.Fatal(err)
			}
			for _, l := range loopLines(t, "start; run until synced; kubectl patch Widget web "+change+then) {
				if err := w.Do(l.Command); err != nil {
					t.Fatal(err)
				}
			}
			key := fingerprintOf(w, nil)
			if other, ok := seen[key]; ok {
				t.Errorf("%q and %q have the same fingerprint", change+then, other)
			}
			seen[key] = change + then
		}
	}
}

// Two paths that the explorer merges must offer the same choices, with the same results.
func TestMergedLoopStatesBehaveAlike(t *testing.T) {
	x, err := NewExploration(Config{Program: ownerProgram}, nil, loopLines(t, "start; kubectl patch Widget web labels.a=b"), Bounds{States: 600})
	if err != nil {
		t.Fatal(err)
	}
	for x.Go(100) {
	}
	cfg := x.cfg
	cfg.audit = true
	successors := func(way []int, given []int) (text string) {
		w, _ := x.replayWay(cfg, way)
		for _, c := range x.choices(w, given) {
			w, _ := x.replayWay(cfg, way)
			w.loop.Findings()
			for _, command := range c.do {
				if err := w.Do(command); err != nil {
					t.Fatal(err)
				}
			}
			text += fmt.Sprintln(c.name, fingerprintOf(w, nil), w.loop.Findings())
		}
		return text
	}
	merged := 0
	for n, step := range x.steps {
		if to := x.states[step.To]; to.Via != n {
			merged++
			if a, b := successors(x.Way(step.To), to.given), successors(append(x.Way(step.From), n), to.given); a != b {
				t.Fatalf("state %d:\n%sand\n%s", step.To, a, b)
			}
		}
	}
	if merged < 100 {
		t.Errorf("only %d paths were merged", merged)
	}
}

func TestLoopSuggestionsAreAcceptedAndRoundTrip(t *testing.T) {
	w, err := New(Config{Program: ownerProgram, Shuffle: true, Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	for range 300 {
		all := w.Loop().Suggestions()
		text := all[w.rand.Below(int64(len(all)))]
		c := loopLines(t, text)[0].Command
		if err := w.Do(c); err != nil || c.String() != text {
			t.Fatalf("%q prints as %q: %v", text, c, err)
		}
		for range w.rand.Below(20) {
			w.StepActor("")
		}
	}
	if len(w.Invariants()) > 0 {
		t.Error(w.Invariants())
	}
}
