package history

import (
	"bytes"
	"cmp"
	"time"

	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// Life describes one object from its creation to its deletion.
type Life struct {
	Name   string
	Prefix string    // the part of the name that does not look generated, or "" if the name looks fixed
	Born   time.Time // when its creation arrived, or else its creationTimestamp
	// Replacement is set if the object was created within maxVacancy of the start or end of a deletion in its succession.
	Replacement bool

	RunsOnce  bool // it is a Job, or a Pod whose containers are not restarted
	Succeeded bool
	Failed    bool
	Expires   bool // it is a Job with ttlSecondsAfterFinished
	// NeverReady is set for a Pod that was seen from its creation, and has not been ready.
	NeverReady bool
	// Used is set for a claim that a Pod mounts, and for any object that a Pod which runs once names.
	Used bool
	// Adopted is set if the object was created without an owner, and has one now.
	Adopted bool
	// CannotStart is set for a Job if its Pod's container waits for something, such as its image.
	CannotStart bool
	// BackOffs lists the containers of a Pod that were seen in CrashLoopBackOff.
	BackOffs []BackOff

	Eviction string // the reason of a Pod's DisruptionTarget condition
	Node     string // from which it was evicted
	Drained  bool   // that Node was being drained
}

func newLife(state Object) *Life {
	prefix := Clip(conventions.GeneratedPrefix(state.json), maxName)
	return &Life{Name: state.Ref.Name, Prefix: prefix, Born: conventions.Time(state.meta, "creationTimestamp")}
}

// noteLife takes each state of an object after its change was recorded.
func (s *Store) noteLife(o *Record, state Object) {
	if len(o.Changes) == 0 || o.Changes.Last().Pattern == Timestamp {
		return
	}
	if rawjson.Lookup(state.meta, "deletionTimestamp") != nil {
		s.noteTermination(o, state)
	}
	life := o.Life
	life.Adopted = o.familyOwner().Name == "" && o.Owner.Name != ""
	status := rawjson.Lookup(state.json, "status")
	phase := rawjson.Text(status, "phase")
	switch {
	case o.Ref.IsJob():
		life.RunsOnce = true
		life.Expires = rawjson.Lookup(state.json, "spec", "ttlSecondsAfterFinished") != nil
		life.Succeeded = rawjson.Lookup(status, "completionTime") != nil
		life.Failed = trueCondition(status, "Failed") != nil
	case o.Ref.IsPod():
		policy := rawjson.Text(state.json, "spec", "restartPolicy")
		life.RunsOnce = policy == "Never"
		life.Succeeded = phase == "Succeeded" && policy != "Always" // a server also succeeds when it is deleted
		life.Failed = phase == "Failed"
		life.NeverReady = life.NeverReady && trueCondition(status, "Ready") == nil
		if target := trueCondition(status, "DisruptionTarget"); target != nil && life.Eviction == "" {
			life.Eviction = cmp.Or(name(target, "reason"), "DisruptionTarget")
			s.noteEviction(o, state)
		}
		o.noteBackOffs(status)
		if phase == "Pending" {
			s.noteUses(o, state)
		}
	default:
		life.Succeeded = phase == "Succeeded" || phase == "Completed"
	}
	o.noteReason(state, status)
	if job := s.objects[o.Owner]; job != nil && job.Ref.IsJob() && o.Ref.IsPod() {
		job.Life.CannotStart = o.Reports && o.Reason.Kind == ReasonWaiting
	}
}

// trueCondition returns the condition of a type if it is true, and else nil.
func trueCondition(status []byte, conditionType string) []byte {
	if !bytes.Contains(status, []byte(conditionType)) {
		return nil
	}
	for _, c := range rawjson.Elements(rawjson.Lookup(status, "conditions")) {
		if rawjson.Text(c, "type") == conditionType && rawjson.Text(c, "status") == "True" {
			return c
		}
	}
	return nil
}

// isDraining reports whether a Node, which can be nil, is cordoned, or tainted by an autoscaler that removes it.
func isDraining(node *Record) bool {
	return containsAny(string(node.Spec()), `"unschedulable":true`, "ToBeDeletedByClusterAutoscaler", "karpenter.sh/disrupt")
}
