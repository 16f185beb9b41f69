package conventions

import (
	"encoding/json"

	"github.com/informerscope/informerscope/internal/kube/health"
)

// generalHealth judges a kind that has no direct rules by its verdict.
func (o object) generalHealth(group, kind string) (s health.Status) {
	switch r := o.readAs(group, kind); r.Verdict {
	case Ready:
		s.State = health.Ready
	case Blocked:
		s.State, s.Reason = blockedHealth(r.Facts)
		s = o.withGeneralWait(s, r.Facts)
	}
	_, hasWanted := number(o.spec, "replicas")
	_, hasReady := number(o.status, "readyReplicas")
	if hasWanted && hasReady {
		s.Counts, s.Wanted = health.Replicas, countAt(o.spec, "replicas")
		s.Have, s.Updated = countAt(o.status, "readyReplicas"), countAt(o.status, "updatedReplicas")
	}
	return s
}

// readAs calls Read on the object with a group and a kind, which the items of a list lack.
func (o object) readAs(group, kind string) Readiness {
	raw, _ := json.Marshal(map[string]string{"apiVersion": group + "/", "kind": kind}) // strings always encode
	raw = raw[:len(raw)-len("}")]
	add := func(key string, value []byte) {
		if value != nil {
			raw = append(append(raw, key...), value...)
		}
	}
	add(`,"metadata":`, o.meta)
	add(`,"spec":`, o.spec)
	add(`,"status":`, o.status)
	return Read(append(raw, '}'))
}

// blockedHealth returns the state of a blocked object, and the word of the strongest fact that has one.
func blockedHealth(facts []Fact) (state health.State, reason string) {
	state = health.NotReady
	var strongest Strength
	for _, f := range facts {
		if f.Signal != Bad || f.OldGeneration > 0 {
			continue
		}
		if f.Strength == Failure {
			state = health.Failing
		}
		if word := f.word(); word != "" && (reason == "" || f.Strength > strongest) {
			reason, strongest = word, f.Strength
		}
	}
	return state, reason
}

// word returns the reason or the state that a fact reports, or "" if that is not one word.
func (f Fact) word() string {
	isState := f.Kind == FactPhase || f.Kind == FactField && stateFields.hasLast(words(f.Name))
	switch {
	case oneWord(f.Reason) != "":
		return f.Reason
	case isState:
		return oneWord(f.Value)
	case f.Kind == FactCondition && f.Value == "True": // such as Degraded
		return oneWord(f.Name)
	}
	return ""
}
