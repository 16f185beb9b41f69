package blocking

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// The kinds of the facts that name the step that a controller has not taken.
const (
	factStale         = "stall.stale"       // the status counts Value ready Pods, but Wanted are ready
	factUnavailable   = "stall.unavailable" // Value of Wanted are available, and the last Pod became ready at Name
	factUncounted     = "stall.uncounted"   // Value of Wanted count as available, although all should
	factUnscaled      = "stall.unscaled"    // the earlier ReplicaSet Name still asks for Value Pods
	factUndeleted     = "stall.undeleted"   // there are more Pods than the spec asks for
	factUnreplaced    = "stall.unreplaced"  // the next Pod of an earlier template is still there
	factUnfinished    = "stall.unfinished"  // only the status of a rollout is missing
	factAskController = "stall.controller"  // the controller of the kind Name has to take the step
)

const stallPrefix = "stall."

// countingTime is how long a status may take to count a Pod that has become ready.
const countingTime = 10 * time.Second

// tally is what an object's dependents show, whatever its status says.
type tally struct {
	live, ready int // Pods that are not being deleted, and those that have been ready for countingTime
	lastReady   time.Time
	revision    string // of the first Pod
	isMixed     bool   // another Pod has a different revision
	sets        []replicaSet
}

// replicaSet is one revision of a Deployment.
type replicaSet struct {
	name             string
	revision, wanted int64
	ready            int64 // according to its status
}

func (t *tally) add(o Object, s State, now time.Time) {
	switch {
	case s.ended, o.deleting():
	case o.is("apps", "ReplicaSet"):
		revision := o.number("metadata", "annotations", "deployment.kubernetes.io/revision")
		t.sets = append(t.sets, replicaSet{o.Ref.Name, revision, o.number("spec", "replicas"), o.number("status", "readyReplicas")})
	case o.is("", "Pod"):
		revision := o.text("metadata", "labels", "controller-revision-hash")
		t.revision = cmp.Or(t.revision, revision)
		t.isMixed = t.isMixed || revision != t.revision
		t.live++
		i := slices.IndexFunc(s.Facts, func(f Fact) bool { return f.Name == "Ready" && f.Value == "True" })
		if i >= 0 && !s.Facts[i].Since.IsZero() {
			t.lastReady = conventions.Later(t.lastReady, s.Facts[i].Since)
			t.ready += oneIf(now.Sub(s.Facts[i].Since) >= countingTime)
		}
	}
}

// explainStall says which step is missing if a workload or a PodDisruptionBudget is unfinished although its Pods are
// there. Call it after judgeProgress, because such a step takes a moment in every rollout.
func (f *follower) explainStall(n *Node, o Object) {
	if !n.hintsAtProblem() || n.Stage == Suspended || o.deleting() {
		return
	}
	step, ok := f.missingStep(*n, o)
	if !ok {
		return
	}
	step.Signal, step.Strength = conventions.Bad, conventions.Reason
	if !n.isBlocked() {
		step.Signal, step.Strength = conventions.Doubt, conventions.Underway
	}
	// A failure or a blocked part says why the step is missing. Otherwise only the controller knows, unless it
	// rightly waits for minReadySeconds.
	isUnexplained := n.isBlocked() && len(n.WaitsFor) == 0 && n.ownStrength() < conventions.Failure
	n.Facts = append(n.Facts, step)
	if isUnexplained && step.Kind != factUnavailable {
		n.Facts = append(n.Facts, Fact{Kind: factAskController, Name: o.Ref.Kind, Signal: conventions.Doubt, Strength: conventions.Reason})
	}
	conventions.Judge(n.Facts)
}

// missingStep follows the steps of a rollout in order, and returns the first one that has not happened.
func (f *follower) missingStep(n Node, o Object) (Fact, bool) {
	if o.is("policy", "PodDisruptionBudget") {
		return staleCount(o.number("status", "currentHealthy"), n.tally.ready)
	}
	ready, hasCount := n.count("ready")
	if o.Ref.Group != "apps" || !hasCount || !n.Unfinished() {
		return Fact{}, false
	}
	// A DaemonSet counts Nodes, so it leaves out a surge and the Pods that should not run.
	countsEveryPod := !o.is("apps", "DaemonSet") || o.number("status", "currentNumberScheduled") == int64(n.tally.live)
	if ready.Unfinished && countsEveryPod && !n.waitsForStaleStatus() {
		counted, _ := strconv.ParseInt(ready.Value, 10, 64)
		if stale, isStale := staleCount(counted, n.readyPods()); isStale {
			return stale, true
		}
	}
	switch {
	case o.is("apps", "Deployment"):
		return n.missingRolloutStep(o)
	case ready.Unfinished, len(n.WaitsFor) > 0, !n.isBlocked(): // it waits for its Pods, or has time left
		return Fact{}, false
	}
	return f.missingPodStep(n, o)
}

func staleCount(counted int64, ready int) (Fact, bool) {
	return Fact{Kind: factStale, Value: strconv.FormatInt(counted, 10), Wanted: strconv.Itoa(ready)}, int64(ready) > counted
}

// readyPods counts a workload's ready Pods, including those of its ReplicaSets.
func (n Node) readyPods() int {
	ready := n.tally.ready
	for _, part := range slices.Concat(n.WaitsFor, n.Others) {
		if part.Relation == owned {
			ready += part.tally.ready
		}
	}
	return ready
}

// missingPodStep is missingStep for a workload that owns its Pods, and has enough that are ready.
func (f *follower) missingPodStep(n Node, o Object) (Fact, bool) {
	available, lacksAvailable := n.count("available")
	total, hasSurplus := n.count("total")
	updated, lacksUpdates := n.count("updated")
	delay := time.Duration(o.number("spec", "minReadySeconds")) * time.Second
	switch {
	case n.tally.lastReady.IsZero(): // a file can lack the Pods
	case lacksAvailable && f.clock().Sub(n.tally.lastReady) >= delay+countingTime:
		return Fact{Kind: factUncounted, Value: available.Value, Wanted: available.Wanted}, true
	case lacksAvailable:
		return n.notYetAvailable()
	case hasSurplus:
		return Fact{Kind: factUndeleted}, strconv.Itoa(n.tally.live) == total.Value
	case lacksUpdates && (n.tally.isMixed || updated.Value == "0"):
		return Fact{Kind: factUnreplaced}, true
	case lacksUpdates:
		return Fact{Kind: factUnfinished}, strconv.Itoa(n.tally.live) == updated.Wanted
	}
	return Fact{}, false
}

// notYetAvailable returns the step of a workload that waits for minReadySeconds.
func (n Node) notYetAvailable() (Fact, bool) {
	available, lacksAvailable := n.count("available")
	step := Fact{Kind: factUnavailable, Name: n.tally.lastReady.UTC().Format(time.RFC3339), Value: available.Value, Wanted: available.Wanted}
	return step, lacksAvailable && !n.tally.lastReady.IsZero()
}

// missingRolloutStep is missingStep for a Deployment whose newest ReplicaSet has all its Pods ready.
func (n Node) missingRolloutStep(o Object) (Fact, bool) {
	sets, wanted := n.tally.sets, o.number("spec", "replicas")
	// With an unobserved spec, the newest ReplicaSet can still be that of the previous template.
	isBehind := slices.ContainsFunc(n.Facts, func(f Fact) bool { return f.Kind == conventions.FactGeneration && f.Unfinished })
	if len(sets) == 0 || isBehind {
		return Fact{}, false
	}
	newest := slices.MaxFunc(sets, func(a, b replicaSet) int { return cmp.Compare(a.revision, b.revision) })
	i := slices.IndexFunc(n.Others, func(part Node) bool { return part.Relation == owned && part.Object.Name == newest.name })
	hasNewPods := newest.revision > 0 && newest.ready >= wanted && o.number("status", "updatedReplicas") >= wanted
	if !hasNewPods || i < 0 {
		return Fact{}, false
	}
	// The ReplicaSet can still have time left when the Deployment's deadline has passed.
	if part := n.Others[i]; part.Unfinished() {
		step, isWaiting := part.notYetAvailable()
		return step, isWaiting && n.isBlocked()
	}
	for _, set := range sets {
		if set != newest && set.wanted > 0 {
			return Fact{Kind: factUnscaled, Name: set.name, Value: strconv.FormatInt(set.wanted, 10)}, true
		}
	}
	// A file can lack the earlier ReplicaSet.
	_, hasOldPods := n.count("old")
	return Fact{Kind: factUnfinished}, n.isBlocked() && len(n.WaitsFor) == 0 && !hasOldPods
}

// count returns the fact about the replicas with a name, such as "ready".
func (s State) count(name string) (Fact, bool) {
	i := slices.IndexFunc(s.Facts, func(f Fact) bool { return f.Kind == conventions.FactReplicas && f.Name == name })
	if i < 0 {
		return Fact{}, false
	}
	return s.Facts[i], true
}

// waitsForStaleStatus reports whether an object only repeats the wrong count of a dependent.
func (n Node) waitsForStaleStatus() bool {
	return slices.ContainsFunc(n.WaitsFor, func(part Node) bool { return part.hasFact(factStale) })
}
