package conventions

import "github.com/informerscope/informerscope/internal/health"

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
	progress := stringAt(conditionOf(o.status, "Progressing"), "reason")
	hasOldReplicas := countAt(o.status, "replicas") > s.Updated
	isProgressing := progress != "" && !settledReasons.has(progress) && !flag(o.spec, "paused")
	s.Rolling = hasOldReplicas || isProgressing
	s = o.withWorkloadState(s)
	if progress == "ProgressDeadlineExceeded" {
		s.State, s.Reason = health.Failing, progress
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
	return o.withWorkloadState(s)
}

func (o object) statefulSetHealth() health.Status {
	s := o.replicaCounts()
	s.Revision = stringAt(o.status, "updateRevision")
	// The counts alone cannot tell a rollout from scaling down, because updatedReplicas omits terminating Pods.
	current := stringAt(o.status, "currentRevision")
	hasTwoRevisions := current != "" && s.Revision != "" && current != s.Revision
	s.Rolling = hasTwoRevisions && o.replacesPods()
	// With a partition, the revisions still differ after the rollout.
	if partition := countAt(o.spec, "updateStrategy", "rollingUpdate", "partition"); partition > 0 {
		existing := min(countAt(o.status, "replicas"), s.Wanted)
		s.Rolling = s.Rolling && s.Updated < existing-partition
	}
	return o.withWorkloadState(s)
}

func (o object) daemonSetHealth() health.Status {
	s := health.Status{Counts: health.Replicas, Wanted: countAt(o.status, "desiredNumberScheduled"),
		Have: countAt(o.status, "numberReady"), Updated: countAt(o.status, "updatedNumberScheduled"),
		Revision: stringAt(o.meta, "annotations", templateGenerationAnnotation)}
	// Only an old Pod proves a rollout. A missing or unready Pod looks the same after a Node has joined.
	hasOldPods := countAt(o.status, "currentNumberScheduled") > s.Updated
	s.Rolling = hasOldPods && o.replacesPods()
	s = o.withWorkloadState(s)
	if s.Wanted == 0 && countAt(o.status, "observedGeneration") == 0 { // the controller has not counted the Nodes yet
		s.State = health.NotReady
	}
	return s
}

func (o object) replicaCounts() health.Status {
	return health.Status{Counts: health.Replicas, Wanted: countOrOne(o.spec, "replicas"),
		Have: countAt(o.status, "readyReplicas"), Updated: countAt(o.status, "updatedReplicas")}
}

// replacesPods reports whether the controller of a StatefulSet or a DaemonSet replaces old Pods by itself.
func (o object) replacesPods() bool { return stringAt(o.spec, "updateStrategy", "type") != "OnDelete" }

// withWorkloadState returns s with the state that follows from its counts and its rollout.
func (o object) withWorkloadState(s health.Status) health.Status {
	observed, isReported := number(o.status, "observedGeneration")
	generation, _ := number(o.meta, "generation")
	isStale := isReported && observed < generation
	switch {
	case holds(conditionOf(o.status, "ReplicaFailure")):
		s.State, s.Reason = health.Failing, "ReplicaFailure"
	case s.Have < s.Wanted, s.Rolling, isStale:
		s.State = health.NotReady
	default:
		s.State = health.Ready
	}
	return s
}
