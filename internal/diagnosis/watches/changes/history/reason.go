package history

import (
	"bytes"
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
	"github.com/informerscope/informerscope/internal/text/redact"
)

// Reason is an object's own account of why it ended or waits.
type Reason struct {
	Kind     string    `json:"kind"` // one of the Reason constants
	Object   Ref       `json:"object"`
	Name     string    `json:"name,omitempty"` // of a container, or a condition and its status
	Reason   string    `json:"reason,omitempty"`
	Message  string    `json:"message,omitempty"`
	ExitCode string    `json:"exitCode,omitempty"`
	At       time.Time `json:"at,omitzero"` // when it was last seen
}

// The kinds of Reason.
const (
	ReasonExit      = "exit"      // a container ended
	ReasonWaiting   = "waiting"   // a container cannot start
	ReasonFailed    = "failed"    // the kubelet rejected or stopped a Pod
	ReasonEvicted   = "evicted"   // a Pod has the condition DisruptionTarget
	ReasonCondition = "condition" // a condition reports a problem
	ReasonExpired   = "expired"   // a Job was deleted after its time to live
	ReasonCollected = "collected" // the owner was deleted first
	ReasonAdopted   = "adopted"   // a built-in workload adopted a Pod before its deletion
)

// noteReason remembers the problem that a state reports. The previous one stays if there is none, because an
// object in a loop is healthy for a part of each round.
func (o *Record) noteReason(state Object, status []byte) {
	o.Reports = false
	if !bytes.Contains(status, []byte(`"reason"`)) {
		return
	}
	evicted := trueCondition(status, "DisruptionTarget")
	switch {
	case o.Ref.IsPod() && evicted != nil:
		o.setReason(reasonIn(evicted, ReasonEvicted))
	case rawjson.Lookup(state.meta, "deletionTimestamp") != nil: // whatever fails now is an effect of the deletion
	case !o.Ref.IsPod():
		o.setReason(conditionReason(o.Ref, status))
	case o.Life.Failed && rawjson.Lookup(status, "reason") != nil:
		o.setReason(reasonIn(status, ReasonFailed))
	default:
		o.setReason(cmp.Or(o.containerReason(state, status), conditionReason(o.Ref, status)))
	}
}

func (o *Record) setReason(r Reason) {
	if r.Kind == "" {
		return
	}
	r.Object = o.Ref
	r.At = o.Changes.Last().At
	r.Name = Clip(r.Name, maxName)
	r.Reason = Clip(r.Reason, maxName)
	r.ExitCode = Clip(r.ExitCode, maxName)
	r.Message = Clip(strings.Join(strings.Fields(r.Message), " "), maxPath)
	o.size += len(r.Message) - len(o.Reason.Message)
	o.Reason = r
	o.Reports = true
}

func reasonIn(value []byte, kind string) Reason {
	return Reason{Kind: kind, Reason: redact.Text(rawjson.Text(value, "reason")), Message: redact.Text(rawjson.Text(value, "message"))}
}

// containerReason returns how a container that is down or has just restarted ended, or else why one waits.
func (o *Record) containerReason(pod Object, status []byte) (found Reason) {
	if !bytes.Contains(status, []byte(`"terminated"`)) && !bytes.Contains(status, []byte(`"waiting"`)) {
		return found
	}
	for _, f := range conventions.Read(pod.json).Facts {
		if f.Kind != conventions.FactContainer && f.Kind != conventions.FactLastExit {
			continue
		}
		r := Reason{Kind: ReasonExit, Name: f.Name, Reason: f.Reason, Message: f.Message, ExitCode: f.ExitCode}
		restarts := o.Fields["status.containerStatuses[name="+f.Name+"].restartCount"]
		restarted := restarts != nil && restarts.lastChange == o.lastChange
		switch {
		case !f.Unfinished && !restarted:
		case f.ExitCode != "":
			return r
		case !slices.Contains([]string{"", "ContainerCreating", "PodInitializing"}, f.Reason):
			r.Kind = ReasonWaiting
			found = cmp.Or(found, r)
		}
	}
	return found
}

// conditionReason returns the first condition that reports a problem with a reason.
func conditionReason(object Ref, status []byte) Reason {
	for _, c := range rawjson.Elements(rawjson.Lookup(status, "conditions")) {
		kind, value := name(c, "type"), name(c, "status")
		// Pods and workloads are not ready for a moment in every rollout.
		isPodReadiness := object.IsPod() && kind != "PodScheduled"
		isAvailability := object.Group == "apps" && kind == "Available"
		passing := isPodReadiness || isAvailability
		if !passing && rawjson.Lookup(c, "reason") != nil && conventions.ConditionSignal(kind, value) == conventions.Bad {
			r := reasonIn(c, ReasonCondition)
			r.Name = kind + "=" + value
			return r
		}
	}
	return Reason{}
}

// noteDeleter remembers which part of Kubernetes deleted an object, unless the object has reported a problem.
func (s *Store) noteDeleter(o *Record, last Object) {
	if o.Reason.Kind != "" && o.Reason.At.After(o.Life.Born) {
		return
	}
	if o.Life.Adopted && o.Ref.IsPod() && o.Owner.Group == "apps" {
		o.setReason(Reason{Kind: ReasonAdopted, Name: o.Owner.String()})
	}
	if owner := s.Find(o.Owner); owner != nil && owner.IsDeleted() {
		o.setReason(Reason{Kind: ReasonCollected, Name: owner.Ref.String()})
	}
	if o.Life.Expires && o.Life.Succeeded {
		ttl, err := time.ParseDuration(name(last.json, "spec", "ttlSecondsAfterFinished") + "s")
		due := conventions.Time(last.json, "status", "completionTime").Add(ttl)
		if err == nil && due.Sub(o.Changes.Last().At) <= maxClockSkew {
			o.setReason(Reason{Kind: ReasonExpired})
		}
	}
}
