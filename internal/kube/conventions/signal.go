package conventions

import (
	"slices"
	"strings"
)

// Signal is what one fact says about readiness. The highest signal of an object decides its verdict.
type Signal int

// The signals.
const (
	Neutral Signal = iota // the meaning is unknown
	Normal                // as expected, but no proof of readiness
	Good                  // evidence that the object is ready
	Doubt                 // not clearly a problem, but it rules out an all-clear
	Bad                   // the object has not reached its desired state
)

var (
	// These condition types sum up an object.
	summaryTypes = wordsOf("ready available healthy established programmed succeeded")
	// These condition types are steps that every ready object has passed.
	stepTypes = wordsOf("podscheduled synced reconciled accepted admitted resolvedrefs namesaccepted valid")

	failureWords = wordsOf(`fail failed failing failure failures err error errors errored degraded stalled invalid unhealthy
		unavailable unreachable unschedulable pressure denied rejected conflicted terminal lost missing crash aborted`)
	busyWords = wordsOf(`pending progressing progress provisioning creating initializing installing deploying starting updating
		upgrading reconciling deleting terminating waiting`)
	successWords = wordsOf(`ready available healthy established succeeded success successful complete completed bound active
		running deployed provisioned installed reconciled synced valid ok green`)
	haltWords   = wordsOf("paused suspended stopped warning unknown")
	negations   = wordsOf("no not non without")
	optionWords = wordsOf("enabled required requested needed applicable")
	// These words usually name a problem, but an object can have one of them and still work.
	troubleWords = wordsOf("blocked stuck broken expired exceeded exhausted insufficient timeout deadlock corrupt corrupted drifted problem")
)

// isFailure reports whether words name a failure, as "SyncError" and "NotReady" do and "NoErrors" does not.
func isFailure(words []string) bool {
	if negations.hasAny(words) {
		return !failureWords.hasAny(words) && (successWords.hasLast(words) || words[len(words)-1] == "found")
	}
	return failureWords.hasAny(words)
}

// isSwitchedOff reports whether words say that an optional part is not wanted, as "Disabled" and "NotRequired" do.
func isSwitchedOff(words []string) bool {
	if failureWords.hasAny(words) {
		return false
	}
	return slices.Contains(words, "disabled") || negations.hasAny(words) && optionWords.hasLast(words)
}

// suggestsTrouble reports whether words probably name a problem, as "QuotaExceeded" and "OutOfSync" do.
func suggestsTrouble(words []string) bool {
	isOutOf := len(words) > 2 && words[0] == "out" && words[1] == "of"
	return isOutOf || troubleWords.hasAny(words)
}

// ConditionSignal judges a condition by its type and status alone.
func ConditionSignal(conditionType, status string) Signal {
	conditionType = conditionType[strings.LastIndexAny(conditionType, "./")+1:] // without a vendor's prefix
	name, parts := strings.ToLower(conditionType), words(conditionType)
	by := func(ifTrue, ifFalse, otherwise Signal) Signal {
		switch strings.ToLower(status) {
		case "true":
			return ifTrue
		case "false":
			return ifFalse
		}
		return otherwise
	}
	// In "FailureDomainsReady" and "ErrorBudgetMet", the failure word only qualifies a noun.
	startsWithFailure := len(parts) > 0 && (parts[0] == "failed" || parts[0] == "invalid")
	failureIsSubject := failureWords.hasLast(parts) || negations.hasAny(parts) || startsWithFailure
	namesFailure := isFailure(parts) && failureIsSubject
	namesWaiting := busyWords.hasLast(parts) || haltWords.hasLast(parts)
	switch {
	case status == "" && namesFailure: // such a condition exists only while it applies
		return Bad
	case status == "":
		return Neutral
	case summaryTypes.has(name):
		return by(Good, Bad, Bad)
	case stepTypes.has(name):
		return by(Normal, Bad, Bad)
	case name == "complete", name == "completed":
		return by(Good, Doubt, Doubt)
	case namesFailure:
		return by(Bad, Normal, Neutral)
	case negations.hasAny(parts):
		return Neutral
	case successWords.hasLast(parts), strings.HasPrefix(name, "ableto"): // a part, which can be optional
		return by(Normal, Doubt, Doubt)
	case namesWaiting, isFailure(parts), suggestsTrouble(parts):
		return by(Doubt, Normal, Neutral)
	}
	return Neutral
}

// maxStateWords separates a state, such as "Cluster in healthy state", from a message.
const maxStateWords = 5

// StateSignal judges the value of a field such as status.phase or status.state.
func StateSignal(state string) Signal {
	parts := words(state)
	switch {
	case len(parts) == 0:
		return Neutral
	case isFailure(parts), strings.EqualFold(state, "unknown"), strings.EqualFold(state, "red"):
		return Bad
	case len(parts) > maxStateWords, negations.hasAny(parts):
		return Neutral
	case len(parts) == 1 && successWords.has(parts[0]) && parts[0] != "running": // a running Pod need not be ready
		return Good
	case haltWords.hasAny(parts), suggestsTrouble(parts):
		return Doubt
	case successWords.hasAny(parts):
		return Normal
	case busyWords.hasAny(parts):
		return Bad
	}
	return Neutral
}
