// Package health is the state of an API object in a few words, as kubectl get reports it.
//
// The server derives a Status with package conventions, and sends it in a summary. The web app only displays it.
package health

import "time"

// State says how an object is drawn.
type State string

// The states. If several apply, Deleting comes first, and then Failing.
const (
	Unknown  State = ""         // the object does not say, so nothing is claimed
	Ready    State = "ready"    // it has reached its desired state
	NotReady State = "notReady" // it has not, and reports no failure
	Failing  State = "failing"  // it reports a failure
	Finished State = "finished" // a Pod or a Job has succeeded
	Cordoned State = "cordoned" // a Node is ready, but takes no new Pods
	Deleting State = "deleting" // it has a deletionTimestamp
)

// Status is comparable. Its zero value claims nothing.
type Status struct {
	State State `json:"state,omitempty"`
	// Reason is the word that kubectl prints, such as CrashLoopBackOff, if it says more than State does.
	// kubectl prints none for a workload, which can have one of the reasons below.
	Reason string `json:"reason,omitempty"`
	// Ended is true for a Pod or a Job that has succeeded or failed, and so will not become ready.
	Ended bool `json:"ended,omitempty"`

	// Counts says what the next four fields count. They are 0 if it is empty.
	Counts  Counts `json:"counts,omitempty"`
	Wanted  int    `json:"wanted,omitempty"`
	Have    int    `json:"have,omitempty"`
	Updated int    `json:"updated,omitempty"` // Pods of the latest revision
	Old     int    `json:"old,omitempty"`     // a Deployment's Pods of earlier revisions

	// Revision is equal for an owner and those of its children that have its latest Pod template.
	Revision string `json:"revision,omitempty"`
	Rolling  bool   `json:"rolling,omitempty"`  // a workload's rollout has not finished
	Outdated bool   `json:"outdated,omitempty"` // the counts describe an earlier generation of the spec
	Reused   bool   `json:"reused,omitempty"`   // a ReplicaSet has had an earlier revision, as after a rollback
	Evicted  bool   `json:"evicted,omitempty"`  // a Pod was evicted from its Node
	Cordoned bool   `json:"cordoned,omitempty"` // a Node is unschedulable

	// Since is when an object began to fail, or last made progress towards being ready or deleted, in Unix seconds.
	// It is 0 if the object waits for nothing, or does not say.
	Since int64 `json:"since,omitempty"`
	// Allowance is the seconds that the next step may take by design, such as a Pod's grace period.
	Allowance int64 `json:"allowance,omitempty"`
	// LastSuccess is when a Job of a CronJob last succeeded, in Unix seconds. It is 0 if none has.
	LastSuccess int64 `json:"lastSuccess,omitempty"`
}

// The reasons of a workload.
const (
	NoPods       = "NoPods"       // it wants Pods, and has none
	NotAvailable = "NotAvailable" // its Pods are ready, but not yet for minReadySeconds
	Paused       = "Paused"       // a Deployment keeps old Pods until it is resumed
	OnDelete     = "OnDelete"     // old Pods stay until somebody deletes them
	Partitioned  = "Partitioned"  // a StatefulSet keeps old Pods below its partition
	Recreate     = "Recreate"     // a Deployment starts no Pod until its old ones have gone
	Suspended    = "Suspended"    // a Job or a CronJob starts nothing until it is resumed

	// LastRunUnsuccessful is a CronJob whose last scheduled Job has failed, or was deleted before it succeeded.
	LastRunUnsuccessful = "LastRunUnsuccessful"

	// DeadlineExceeded is a Deployment whose rollout has made no progress for progressDeadlineSeconds.
	DeadlineExceeded = "ProgressDeadlineExceeded"
)

// stuckAfter is how long an object can make no progress before it is stuck, beyond its Allowance.
const stuckAfter = 2 * time.Minute

// Age returns the time from Since to now. It is 0 if either is unknown.
func (s Status) Age(now time.Time) time.Duration {
	if s.Since == 0 || now.IsZero() {
		return 0
	}
	return max(0, now.Sub(time.Unix(s.Since, 0)))
}

// IsStuck reports whether an object has made no progress for too long, although nothing has failed.
func (s Status) IsStuck(now time.Time) bool {
	if s.State == Failing { // a missed deadline only says that there was no progress
		return s.Reason == DeadlineExceeded && s.Age(now) >= time.Minute
	}
	isWaiting := s.State == NotReady || s.State == Deleting
	return isWaiting && s.Age(now)-stuckAfter >= time.Duration(s.Allowance)*time.Second
}

// AllPods returns the Pods of all revisions, including those that the workload has yet to create. During a rollout,
// that can be more than it wants.
func (s Status) AllPods() int {
	if s.Old == 0 {
		return s.Wanted
	}
	return max(s.Wanted, s.Updated+s.Old)
}

// IsHeld reports whether a workload keeps Pods of an earlier revision because its spec says so.
func (s Status) IsHeld() bool {
	keepsOldPods := s.Reason == Paused || s.Reason == OnDelete || s.Reason == Partitioned
	return s.Counts == Replicas && keepsOldPods
}

// HasMovedOnFrom reports whether a Pod or a Job that has failed is only a record of the past for its owner.
// Kubernetes keeps such objects for days.
func (s Status) HasMovedOnFrom(failed Status) bool {
	switch {
	// A workload replaces a failed Pod at once, so the Pod never explains a missing replica.
	case s.Counts == Replicas, s.State == Finished, s.Reason == Suspended:
		return true
	case s.Counts == Completions: // another Pod is trying again
		return s.State == NotReady && s.Reason != NoPods
	case s.LastSuccess != 0:
		return s.LastSuccess > failed.Since
	}
	return s.Counts == Active && s.State == Ready
}

// Counts is the meaning of Status.Have.
type Counts string

// The meanings.
const (
	Replicas    Counts = "replicas"    // ready Pods
	Completions Counts = "completions" // succeeded Pods of a Job
	Active      Counts = "active"      // running Jobs of a CronJob; Wanted is 0
)

// IsComplete reports whether all replicas of a workload are ready and have its latest revision.
func (s Status) IsComplete() bool { return s.State == Ready && s.Updated >= s.Wanted }

// NeedsRetry reports whether an object is not ready, and can still become so.
func (s Status) NeedsRetry() bool { return !s.Ended && (s.State == NotReady || s.State == Failing) }
