package blocking

import (
	"cmp"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// reactionTime is how long a controller may take to report that it has begun its work.
const reactionTime = time.Minute

// factWarned says that a warning with the reason Name has come since a CronJob's last successful run.
const factWarned = "warned"

// clock returns the time at which the objects were read. For a file, the true time can be later.
func (f *follower) clock() time.Time { return cmp.Or(f.Now(), f.Latest()) }

// judgeProgress tells work in progress from a blocked object, after the related objects have been followed.
// Work is in progress if nothing has failed, and if it or a part has advanced within its deadline.
func (f *follower) judgeProgress(n *Node, o Object) {
	f.checkScheduler(n, o)
	switch {
	case n.ended, len(n.WaitsFor)+n.More > 0, n.cycle != nil:
	case n.Stage == LastRunSucceeded, n.Stage == NotRunYet:
		f.checkSchedule(n, o)
	case n.isBlocked() && n.unused:
		n.Verdict, n.Stage = conventions.Unknown, Unused
	case o.deleting():
		if f.isShuttingDown(o) && !f.isWarned(n, o) {
			n.Verdict, n.Stage = conventions.Unknown, ShuttingDown
		}
	case f.isUnderway(n, o) && !f.isWarned(n, o):
		n.Verdict, n.Stage = conventions.Unknown, underwayStage(o)
	}
}

func underwayStage(o Object) Stage {
	switch {
	case o.is("apps", workloadKinds...):
		return RollingOut
	case o.is("", "Pod"), o.Ref.Group == "batch":
		return Starting
	}
	return InProgress
}

func (f *follower) isUnderway(n *Node, o Object) bool {
	saysSo := false
	for _, fact := range n.Facts {
		if fact.Strength > conventions.Underway {
			return false
		}
		saysSo = saysSo || fact.Strength == conventions.Underway
	}
	hasBusyPart := slices.ContainsFunc(n.Others, func(other Node) bool { return other.awaited })
	// Many operators leave a condition such as Progressing true after they have finished.
	isUnfinished := n.isBlocked() || saysSo && o.Ref.Group == "apps"
	switch {
	case !hasBusyPart && !isUnfinished, n.ownStrength() == conventions.Failure:
		return false
	case hasBusyPart:
		return true
	case hasBeenReady(n.State, o):
		return false
	}
	since := n.lastProgress(o)
	age := f.clock().Sub(since)
	isIgnored := slices.ContainsFunc(n.Facts, func(f Fact) bool { return f.Kind == conventions.FactGeneration && f.Unfinished })
	switch {
	case since.IsZero():
		return false
	case saysSo && !isIgnored:
		return age < f.deadline(n.State, o)
	}
	isNew := f.clock().Sub(n.created) < reactionTime || isIgnored && age < reactionTime
	return isNew && (!f.Now().IsZero() || n.hasFact(factNoNodeYet))
}

// lastProgress returns when an object or one of its dependents last advanced.
func (n Node) lastProgress(o Object) time.Time {
	last := conventions.LastProgress(o.JSON())
	for _, part := range n.Others {
		if part.Relation == owned && !part.ended {
			last = conventions.Later(last, conventions.Later(part.created, part.lead().Since))
		}
	}
	return last
}

// hasBeenReady reports whether a Pod has lost its readiness. The kubelet first sets Ready when it takes the Pod.
func hasBeenReady(s State, o Object) bool {
	const rounding = 2 * time.Second
	if !o.is("", "Pod") || o.text("status", "phase") != "Running" {
		return false
	}
	start := cmp.Or(conventions.Time(o.JSON(), "status", "startTime"), s.created)
	return slices.ContainsFunc(s.Facts, func(f Fact) bool { return f.Name == "Ready" && f.Since.Sub(start) > rounding })
}

// deadline returns how long an object may go without progress. A Deployment sets that for its Pods too.
func (f *follower) deadline(s State, o Object) time.Duration {
	deadline := s.deadline
	for _, above := range slices.Concat(f.path, f.owners) {
		if slices.ContainsFunc(above.Facts, func(f Fact) bool { return f.Reason == "ProgressDeadlineExceeded" }) {
			return 0
		}
		deadline = cmp.Or(deadline, above.deadline)
	}
	delay, _ := conventions.StartupAllowance(o.JSON())
	return cmp.Or(deadline, conventions.DefaultDeadline+delay)
}

// isShuttingDown reports whether o is a Pod that has time left to shut down.
func (f *follower) isShuttingDown(o Object) bool {
	if !o.is("", "Pod") || !o.deleting() || f.clock().IsZero() {
		return false
	}
	// A Pod that is alone in a file seems to have been deleted just now, however long ago that was.
	isWorkload := func(s State) bool { return s.Object.Group == "apps" && s.Missing == "" }
	isBeingReplaced := o.field("metadata", "finalizers") == nil && slices.ContainsFunc(slices.Concat(f.path, f.owners), isWorkload)
	if f.Now().IsZero() && !isBeingReplaced {
		return false
	}
	return conventions.Time(o.JSON(), "metadata", "deletionTimestamp").After(f.clock()) && f.deadline(State{}, o) > 0
}

// isWarned reports whether an Event says that the current work has failed.
func (f *follower) isWarned(n *Node, o Object) bool {
	f.readEvents(n, o)
	_, probeFailures := conventions.StartupAllowance(o.JSON())
	for _, e := range n.Events {
		isExpected := e.Reason == "Unhealthy" && (e.Count < probeFailures || o.deleting())
		isInStatus := e.Reason == "FailedScheduling" && n.hasFact(conventions.FactCondition)
		if !e.over && !isExpected && !isInStatus {
			return true
		}
	}
	return slices.ContainsFunc(n.NormalEvents, func(e Event) bool { return e.strength == conventions.Failure })
}

// checkSchedule rules out an all-clear for a CronJob that could not start a Job, which its status does not show.
func (f *follower) checkSchedule(n *Node, o Object) {
	f.readEvents(n, o)
	if i := slices.IndexFunc(n.Events, func(e Event) bool { return !e.over }); i >= 0 {
		n.add(Fact{Kind: factWarned, Name: n.Events[i].Reason, Signal: conventions.Doubt})
	}
}

// isStuck reports whether a Pod is blocked, and not just starting.
func (f *follower) isStuck(s State, pod Object) bool {
	n := Node{State: s}
	f.judgeProgress(&n, pod)
	return n.isBlocked()
}

// listAwaited moves the parts that work in progress depends on to WaitsFor. Call it last, because the follower takes
// every object there for a blocker.
func (n *Node) listAwaited() {
	if !n.Stage.isUnderway() {
		return
	}
	var others []Node
	for _, part := range n.Others {
		if part.awaited {
			part.listAwaited()
			n.WaitsFor = append(n.WaitsFor, part)
		} else {
			others = append(others, part)
		}
	}
	n.Others = others
}
