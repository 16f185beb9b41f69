package conventions

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/kube/health"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

const (
	revisionAnnotation           = "deployment.kubernetes.io/revision"
	revisionHistoryAnnotation    = "deployment.kubernetes.io/revision-history"
	templateGenerationAnnotation = "deprecated.daemonset.template.generation"
)

// A Deployment's Progressing condition has one of these reasons when no new template is on its way.
// Scaling does not change the reason.
var settledReasons = wordsOf("NewReplicaSetAvailable DeploymentPaused DeploymentResumed")

func (o object) deploymentHealth() health.Status {
	s := o.replicaCounts()
	s.Revision = stringAt(o.meta, "annotations", revisionAnnotation)
	progressing := conditionOf(o.status, "Progressing")
	progress := stringAt(progressing, "reason")
	s.Old = max(0, countAt(o.status, "replicas")-s.Updated)
	hasOldReplicas := s.Old > 0
	isProgressing := progress != "" && !settledReasons.has(progress) && !flag(o.spec, "paused")
	s.Rolling = hasOldReplicas || isProgressing
	if hasOldReplicas && flag(o.spec, "paused") {
		s.Reason = health.Paused
	}
	r := o.replicaStatus()
	r.mustBeAvailable = max(s.Wanted, s.Updated) // kubectl also waits for the Pods that scaling down has yet to remove
	// Once the old Pods are shutting down, the status of a Recreate rollout has no trace of them or of the new template.
	recreates := hasText(rawjson.Lookup(o.spec, "strategy"), "type", "Recreate") && !flag(o.spec, "paused")
	isBetweenPods := recreates && s.Wanted > 0 && r.existing == 0
	if isBetweenPods && progress != "" && !holds(conditionOf(o.status, "ReplicaFailure")) {
		s.Rolling, r.isBetweenPods = true, true
		if !isProgressing {
			s.Reason = health.Recreate
		}
	}
	s = o.withWorkloadState(s, r)
	if progress == health.DeadlineExceeded && !s.Outdated { // a new template gets a new deadline
		s.State, s.Reason = health.Failing, progress
		s = waiting(s, changedAt(progressing).Add(-progressDeadline(o.spec)), 0)
	}
	return s
}

func (o object) replicaSetHealth() health.Status {
	s := o.replicaCounts()
	s.Revision = stringAt(o.meta, "annotations", revisionAnnotation)
	s.Reused = stringAt(o.meta, "annotations", revisionHistoryAnnotation) != ""
	if s.Wanted == 0 { // an old revision, whose conditions no longer matter
		s.State = health.Ready
		return s
	}
	s = o.withWorkloadState(s, o.replicaStatus())
	// When its last ready Pod fails, a ReplicaSet's status only loses fields, which leaves no timestamp.
	if s.State == health.NotReady && s.Reason != health.NoPods {
		s.Since, s.Allowance = 0, 0
	}
	return s
}

func (o object) statefulSetHealth() health.Status {
	s := o.replicaCounts()
	s.Revision, s.Updated = stringAt(o.status, "updateRevision"), countAt(o.status, o.updatedField())
	// The counts alone cannot tell a rollout from scaling down, because updatedReplicas omits terminating Pods.
	current := stringAt(o.status, "currentRevision")
	hasTwoRevisions := current != "" && s.Revision != "" && current != s.Revision
	s.Rolling = hasTwoRevisions && o.replacesPods()
	// With a partition, the revisions still differ after the rollout.
	r, partition := o.replicaStatus(), countAt(o.spec, "updateStrategy", "rollingUpdate", "partition")
	existing := min(r.existing, s.Wanted)
	if partition > 0 {
		s.Rolling = s.Rolling && s.Updated < existing-partition
	}
	// The revisions also differ until scaling down has removed the last old Pod.
	if s.Updated >= s.Wanted && s.Have >= s.Wanted {
		s.Rolling = false
	}
	// After a rollback, the revisions are equal although some Pods have a third one.
	countsUpdated := o.counts("updatedReplicas")
	r.lacksUpdates = countsUpdated && o.replacesPods() && s.Updated < s.Wanted-partition
	r.mustBeAvailable = 0 // kubectl does not wait for a StatefulSet's minReadySeconds
	hasOldPods := (hasTwoRevisions || countsUpdated) && s.Updated < existing
	isAtPartition := hasTwoRevisions && partition > 0 && !s.Rolling
	switch {
	case hasOldPods && !o.replacesPods():
		s.Reason = health.OnDelete
	case hasOldPods && isAtPartition:
		s.Reason = health.Partitioned
	}
	return o.withWorkloadState(s, r)
}

func (o object) daemonSetHealth() health.Status {
	s := health.Status{Counts: health.Replicas, Wanted: countAt(o.status, "desiredNumberScheduled"),
		Have: countAt(o.status, "numberReady"), Updated: countAt(o.status, "updatedNumberScheduled"),
		Revision: stringAt(o.meta, "annotations", templateGenerationAnnotation)}
	// Only an old Pod proves a rollout. A missing or unready Pod looks the same after a Node has joined.
	r := replicaStatus{existing: countAt(o.status, "currentNumberScheduled"), availableField: "numberAvailable", mustBeAvailable: s.Wanted}
	hasOldPods := r.existing > s.Updated
	s.Rolling = hasOldPods && o.replacesPods()
	if hasOldPods && !o.replacesPods() {
		s.Reason = health.OnDelete
	}
	s = o.withWorkloadState(s, r)
	if s.Wanted == 0 && countAt(o.status, "observedGeneration") == 0 { // the controller has not counted the Nodes yet
		s.State = health.NotReady
	}
	return s
}

func (o object) replicaCounts() health.Status {
	return health.Status{Counts: health.Replicas, Wanted: countOrOne(o.spec, "replicas"),
		Have: countAt(o.status, "readyReplicas"), Updated: countAt(o.status, "updatedReplicas")}
}

// updatedField returns the field of a status that counts the Pods of the latest template. If a StatefulSet has one
// revision, its two counts mean the same, and older controllers wrote only currentReplicas.
func (o object) updatedField() string {
	hasOneRevision := stringAt(o.status, "currentRevision") == stringAt(o.status, "updateRevision")
	if hasOneRevision && countAt(o.status, "currentReplicas") > countAt(o.status, "updatedReplicas") {
		return "currentReplicas"
	}
	return "updatedReplicas"
}

// replacesPods reports whether the controller of a StatefulSet or a DaemonSet replaces old Pods by itself.
func (o object) replacesPods() bool { return stringAt(o.spec, "updateStrategy", "type") != "OnDelete" }

// replicaStatus holds what the kinds of workloads report in different fields.
type replicaStatus struct {
	existing        int    // Pods
	availableField  string // of the status
	mustBeAvailable int    // Pods
	lacksUpdates    bool   // the controller has yet to replace or create some Pods
	isBetweenPods   bool   // a rollout has removed all old Pods before it creates the new ones
}

// counts reports whether a workload's status has a count, which can be 0. The API omits a count of 0, so a missing
// field is unknown only in a status that no controller has written, such as an excerpt.
func (o object) counts(field string) bool {
	return rawjson.Lookup(o.status, field) != nil || countAt(o.status, "observedGeneration") > 0
}

// withWorkloadState returns s with the state that follows from its counts and its rollout.
// It is ready only if kubectl rollout status would return.
func (o object) withWorkloadState(s health.Status, r replicaStatus) health.Status {
	observed, isReported := number(o.status, "observedGeneration")
	generation, _ := number(o.meta, "generation")
	s.Outdated = isReported && observed < generation
	isUnobserved := !isReported && generation > 0
	countsAvailable := o.counts(r.availableField) || countAt(o.spec, "minReadySeconds") > 0
	lacksAvailable := countsAvailable && countAt(o.status, r.availableField) < r.mustBeAvailable
	if failure := conditionOf(o.status, "ReplicaFailure"); holds(failure) {
		s.State, s.Reason, s.Since = health.Failing, "ReplicaFailure", unix(changedAt(failure))
		return s
	}
	s.State = health.NotReady
	// OnDelete and Partitioned do not explain a Pod that is not ready.
	if s.Have < s.Wanted && s.Reason != health.Paused && s.Reason != health.Recreate {
		s.Reason = ""
	}
	switch {
	case s.Outdated: // the counts prove nothing
	case r.isBetweenPods:
	case s.Wanted > 0 && r.existing+s.Have == 0:
		s.Reason = health.NoPods
	case s.Have < s.Wanted, s.Rolling, r.lacksUpdates, isUnobserved:
	case lacksAvailable:
		if s.Have >= r.mustBeAvailable {
			s.Reason = cmp.Or(s.Reason, health.NotAvailable)
		}
	default:
		s.State = health.Ready
		return s
	}
	return o.withWorkloadWait(s)
}

// replicaStatus returns that of any workload but a DaemonSet.
func (o object) replicaStatus() replicaStatus {
	return replicaStatus{existing: countAt(o.status, "replicas"), availableField: "availableReplicas", mustBeAvailable: countOrOne(o.spec, "replicas")}
}
