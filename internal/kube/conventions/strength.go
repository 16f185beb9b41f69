package conventions

import (
	"slices"
	"strings"
)

// Strength says how well a Fact explains a problem. It is set only for the signals Doubt and Bad.
type Strength int

// The strengths.
const (
	Symptom  Strength = iota // it follows from something else, as a count of ready replicas does
	Underway                 // it says that work is in progress
	Reason                   // it says what the object waits for, or that it has waited too long
	Failure                  // it reports an error
)

var (
	waitWords   = wordsOf("pending waiting wait unavailable unknown")
	praiseWords = wordsOf("success successful successfully succeeded")
	// These words report an error in a sentence, in addition to failureWords.
	errorWords = wordsOf("cannot unable forbidden refused unauthorized unsupported")
	// Kubernetes gives these reasons when a part is not ready, whatever the cause.
	symptomReasons = wordsOf("ContainersNotReady ContainersNotInitialized PodFailed MinimumReplicasUnavailable InsufficientPods")
	// With these reasons, Kubernetes gives up or backs off after a failure that is reported elsewhere.
	givingUpReasons = wordsOf("ProgressDeadlineExceeded BackoffLimitExceeded CrashLoopBackOff ImagePullBackOff BackOff")
	startingReasons = wordsOf("ContainerCreating PodInitializing")
)

// weigh sets the Strength of the facts that hint at a problem.
func (r *reading) weigh() {
	for i, f := range r.Facts {
		if f.Signal >= Doubt {
			r.Facts[i].Strength = r.strengthOf(f)
		}
	}
}

func (r *reading) strengthOf(f Fact) Strength {
	switch f.Kind {
	case FactFinalizer, FactOutlives, FactLastRun:
		return Reason
	case FactUnready:
		return Underway
	case FactRunning:
		return underwayIf(f.Signal == Doubt)
	case FactReplicas:
		return underwayIf(r.group == "apps" && f.Name != "ready" && f.Name != "total")
	case FactContainer, FactLastExit:
		return r.containerStrength(f)
	case FactCondition:
		if r.quotesAnother(f) {
			return Symptom
		}
		return conditionStrength(f)
	case FactPhase:
		if r.kind == "Pod" && f.Reason == "" { // it only sums up the containers
			return Symptom
		}
		return max(stateStrength(f.Value, f.Signal), MessageStrength(f.Reason, f.Message))
	case FactField:
		return fieldStrength(f)
	}
	return Symptom
}

// quotesAnother reports whether a condition only sums up another, as one with the message "DiskReady=False" does.
func (r *reading) quotesAnother(f Fact) bool {
	return slices.ContainsFunc(r.Facts, func(other Fact) bool {
		isOtherProblem := other.Kind == FactCondition && other.Name != f.Name && other.Signal >= Doubt
		return isOtherProblem && strings.HasPrefix(f.Message, other.Name+"="+other.Value)
	})
}

// ReportsSuccess reports whether the reason or the start of an Event's message says that a step went well.
func ReportsSuccess(reason, message string) bool {
	first, _, _ := strings.Cut(message, " ")
	parts := words(reason + " " + first)
	return praiseWords.hasAny(parts) && !negations.hasAny(parts) && !failureWords.hasAny(parts)
}

func underwayIf(isWorking bool) Strength {
	if isWorking {
		return Underway
	}
	return Symptom
}

func (r *reading) containerStrength(f Fact) Strength {
	wasSignalled := f.Reason != "OOMKilled" && (f.ExitCode == "143" || f.ExitCode == "137")
	switch {
	case startingReasons.has(f.Reason):
		return Underway
	case f.Reason == "OOMKilled":
		return Failure
	case r.Ended && r.isSidecar(f.Name): // the kubelet stops it after the other containers
		return Symptom
	case wasSignalled && (r.Ended || r.deleting):
		return Symptom
	}
	return Failure
}

func conditionStrength(f Fact) Strength {
	name := words(f.Name)
	switch {
	case givingUpReasons.has(f.Reason):
		return Reason
	case f.Name == "Progressing" && f.Value == "True" && !failureWords.hasAny(words(f.Reason)):
		return Underway
	case symptomReasons.has(f.Reason), f.OldGeneration > 0 && f.Value == "True":
		return Symptom
	case f.Value != "False" && failureWords.hasAny(name):
		return Failure
	case f.Value == "True" && haltWords.hasAny(name):
		return Reason
	}
	strength := MessageStrength(f.Reason, f.Message)
	if f.Value == "True" && busyWords.hasLast(name) && strength < Failure {
		return stateStrength(f.Name, f.Signal)
	}
	return strength
}

func fieldStrength(f Fact) Strength {
	switch {
	case strings.HasPrefix(f.Name, "spec."), strings.HasPrefix(f.Name, "metadata."):
		return Reason
	case failureWords.hasAny(words(f.Name)) && strings.Contains(f.Value, " "):
		return Failure
	case f.Value == "false":
		return Symptom
	}
	return stateStrength(f.Value, f.Signal)
}

// stateStrength judges a state or a reason, such as "Provisioning" or "DependencyNotReady".
func stateStrength(state string, signal Signal) Strength {
	parts := words(state)
	lacksSuccess := negations.hasAny(parts) && summaryTypes.hasLast(parts)
	switch {
	case reportsError(parts):
		return Failure
	case len(parts) == 0, lacksSuccess, waitWords.hasAny(parts):
		return Symptom
	case busyWords.hasAny(parts) && !negations.hasAny(parts):
		return Underway
	case signal == Bad, haltWords.hasAny(parts), suggestsTrouble(parts):
		return Reason
	}
	return Symptom
}

// MessageStrength judges the reason and the message of a condition or an Event.
func MessageStrength(reason, message string) Strength {
	switch {
	case givingUpReasons.has(reason):
		return Reason
	case strings.Contains(message, "unbound immediate PersistentVolumeClaims"):
		return Symptom
	case reportsError(words(withoutNames(message))):
		return Failure
	case reason == "" && message != "":
		return Reason
	}
	return stateStrength(reason, Bad)
}

// withoutNames removes the words that look like names, such as error-pages, from the start of a message.
func withoutNames(message string) string {
	const searched = 2 << 10 // bytes
	isName := func(word string) bool { return strings.ContainsAny(word, "-/") }
	return strings.Join(slices.DeleteFunc(strings.Fields(message[:min(len(message), searched)]), isName), " ")
}

func reportsError(parts []string) bool {
	for i, word := range parts {
		isNegated := i > 0 && negations.has(parts[i-1])
		isAbsent := isNegated && (word == "found" || word == "exist")
		isError := failureWords.has(word) && !waitWords.has(word) || errorWords.has(word)
		if isAbsent || isError && !isNegated {
			return true
		}
	}
	return false
}

// dependenceWords say that an object needs another to act first.
var dependenceWords = wordsOf("wait waits waiting awaiting until depends dependency dependencies requires blocked still")

// ReportsWaiting reports whether the reason or the message of a condition says that its object waits for something.
func ReportsWaiting(reason, message string) bool {
	parts := words(reason + " " + withoutNames(message))
	return dependenceWords.hasAny(parts) || negations.hasAny(parts) && summaryTypes.hasAny(parts)
}
