package blocking

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// Stage refines a verdict. Where there is no better word, it is the verdict itself.
type Stage string

// The stages that are not verdicts.
const (
	Completed        Stage = "completed"
	LastRunSucceeded Stage = "last-run-succeeded"
	ScaledToZero     Stage = "scaled-to-zero"

	RollingOut   Stage = "rolling-out"
	Starting     Stage = "starting"
	Running      Stage = "running"
	ShuttingDown Stage = "shutting-down"
	InProgress   Stage = "in-progress"

	NotRunYet Stage = "not-run-yet"
	Unused    Stage = "unused" // a claim that waits for its first Pod
	Suspended Stage = "suspended"
	Failed    Stage = "failed"
	Deleting  Stage = "deleting"
)

// isUnderway reports whether the object is on its way to being ready or gone.
func (s Stage) isUnderway() bool {
	return slices.Contains([]Stage{RollingOut, Starting, ShuttingDown, InProgress}, s)
}

// stage returns the Stage that follows from the verdict and the facts. Only a follower can tell that work is underway.
func (s State) stage() Stage {
	switch {
	case s.hasFailed():
		return Failed
	case s.hasFact(conventions.FactDeleting):
		return Deleting
	case s.Verdict == conventions.Ready:
		return s.readyStage()
	case slices.ContainsFunc(s.Facts, suspends) && s.lead().Strength < conventions.Failure:
		return Suspended
	case s.isBlocked() || s.Object.Group != "batch":
	case s.lead().Kind == conventions.FactRunning:
		return Running
	case s.Object.Kind == "CronJob" && !slices.ContainsFunc(s.Facts, isStatus):
		return NotRunYet
	}
	return Stage(s.Verdict)
}

func (s State) readyStage() Stage {
	lead := s.lead()
	outcome := lead.Name + lead.Value
	saysComplete := strings.Contains(outcome, "Complete") || strings.Contains(outcome, "Succeeded")
	switch {
	case s.ended, saysComplete && isTask(s.Object.Kind):
		return Completed
	case lead.Kind == conventions.FactLastSuccess:
		return LastRunSucceeded
	case lead.Kind == conventions.FactReplicas && lead.Wanted == "0" && s.Object.Kind != "DaemonSet":
		return ScaledToZero
	}
	return Stage(conventions.Ready)
}

// isTask reports whether a kind sounds like work that ends. In other kinds, "Completed" describes the last reconcile.
func isTask(kind string) bool {
	endsKind := func(word string) bool { return strings.HasSuffix(kind, word) }
	return slices.ContainsFunc([]string{"Job", "Run", "Task", "Workflow", "Build", "Backup", "Restore", "Migration"}, endsKind)
}

func suspends(f Fact) bool { return f.Name == "spec.suspend" || f.Name == "spec.paused" }
