package detect

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// These exemptions apply to several rules about the fields of one object.

// isResponse reports whether Kubernetes' own controllers make the changes. They only respond to other changes, unless
// they write fast and without progress. An unknown writer is taken for one of them if the object has no others.
func isResponse(c *candidate) bool {
	if c.rule == &loopRule && c.isFast() {
		return false
	}
	writers := c.Writers
	if writers[0] == "" {
		writers = slices.Collect(maps.Keys(c.record.Writers))
	}
	return slices.ContainsFunc(writers, history.IsBuiltIn) && !slices.ContainsFunc(writers, history.IsProgram)
}

// canBePolling reports whether the series is slow. Polling does not explain a new order, a copy of a
// resourceVersion or a new certificate. A cycle needs twice as many changes, because values also repeat by chance.
func canBePolling(c *candidate) bool {
	switch c.Variant {
	case history.Order.String(), history.Version.String(), VariantCertificate:
		return !c.rhythm.ComesEvery(maxRepeatPace)
	case history.Cycle.String():
		return !c.isFast() || len(c.run) < 2*minFast
	}
	return !c.isFast()
}

// isScaling reports whether the writer uses the scale subresource, so it follows a load.
func isScaling(c *candidate) bool { return c.run.Last().Subresource == "scale" }

// followsSpec reports whether the owner's spec changes at least twice, and before one in four changes. For a status,
// two changes of the owner's spec or of the object's own are enough.
func followsSpec(c *candidate) bool {
	asked := c.changes().Where(func(change *history.Change) bool {
		ownSpec := change.Spec && !history.IsStatus(change.Lead)
		return change.FollowsOwner || ownSpec && history.IsStatus(c.Path())
	})
	// A status can take any number of steps for one spec.
	accountsForIt := history.IsStatus(c.Path()) || 4*len(asked) >= len(c.run)
	return len(asked) > 1 && accountsForIt
}

// namesReplicas reports whether the field seems to count replicas.
func namesReplicas(c *candidate) bool {
	return strings.HasSuffix(strings.ToLower(c.Path()), "replicas")
}

// These exemptions apply to several rules about creations and deletions.

// isBatch reports whether Kubernetes creates the objects for a Job or a CronJob. That does not explain a pile of
// failed Pods, or of Jobs that do not finish.
func isBatch(c *candidate) bool {
	stuck := c.mostly(failed)
	if c.Object.IsJob() {
		stuck = c.mostly(func(l *history.Life) bool { return !l.Succeeded && !l.Failed })
	}
	if c.Kind == KindPile && stuck {
		return false
	}
	return c.family.Owner.Group == "batch" || c.Object.IsJob() && history.IsBuiltIn(c.Writers[0])
}

func failed(l *history.Life) bool { return l.Failed }

// isDrain reports whether most deleted Pods were evicted from a cordoned Node.
func isDrain(c *candidate) bool {
	return c.family.Changes.With(history.Deleted).Mostly(func(change *history.Change) bool { return change.Life.Drained })
}

// isEvicted reports whether most deleted Pods were evicted. The evict rule judges those.
func isEvicted(c *candidate) bool {
	return c.family.Changes.With(history.Deleted).Mostly(func(change *history.Change) bool { return change.Life.Eviction != "" })
}

// isPerNode reports whether the number of objects follows that of Nodes or of a Service's Pods.
func isPerNode(c *candidate) bool {
	owner := c.family.Owner
	growsWithNodes := c.Kind == KindPile && owner.Is("apps", "DaemonSet") && c.Object.IsPod()
	isNode := c.Object.Is("", "Node") || owner.Is("", "Node")
	return growsWithNodes || isNode || c.Object.IsEndpoints()
}

// isWanted reports whether a built-in workload asks for the objects: Pods up to its replicas, their claims, and
// revisions up to its history limit. It does not ask for rejected Pods or for revisions that collide.
func isWanted(c *candidate) bool {
	owner := c.store.Find(c.Owner)
	switch {
	case c.Owner.Group != "apps":
		return false
	case c.Object.IsPod():
		return c.Count <= max(c.family.Demand.Amount, owner.SpecNumber("replicas")) && !c.mostly(wasRejected)
	case c.Object.Group == "apps":
		return c.Count <= owner.SpecNumber("revisionHistoryLimit")+1 && c.Variant != VariantCollision
	}
	return c.Object.IsClaim()
}

// canBeScaleUp reports whether a built-in workload may ask for the Pods. A watch sees a spec only when its object
// changes, and a ReplicaSet does not change while its controller creates one batch of up to 500 Pods.
func canBeScaleUp(c *candidate) bool {
	isReplica := c.Owner.Group == "apps" && c.Object.IsPod()
	isDemandUnknown := c.family.Demand.Amount == 0 && c.store.Find(c.Owner).Spec("replicas") == nil
	return isReplica && isDemandUnknown && !c.mostly(wasRejected)
}

// wasRejected reports whether a Pod failed before it was ready. A Pod that is stopped later often fails too.
func wasRejected(l *history.Life) bool { return l.Failed && l.NeverReady }

// isUnwatched reports whether an object that could explain the changes was not watched. To watch a Secret would
// not tell whether its change is real.
func isUnwatched(c *candidate) bool {
	return slices.ContainsFunc(c.Unwatched, func(ref history.Ref) bool { return !ref.IsSecret() })
}

// submitted lists the built-in kinds that people and pipelines create one by one.
var submitted = strings.Fields("Pod Job Namespace PersistentVolume VolumeAttachment VolumeSnapshot CertificateSigningRequest")

// isWork reports whether each object can be a task of its own: it is submitted, succeeds, expires, or is a Pod
// that runs once. An owner's tasks that fail are retries.
func isWork(c *candidate) bool {
	if c.Owner.Name == "" && slices.Contains(submitted, c.Object.Kind) {
		return true
	}
	return c.mostly(func(l *history.Life) bool {
		isStep := l.RunsOnce && c.Object.IsPod()
		isTask := l.Succeeded || l.Expires || isStep
		return isTask && !l.Failed
	})
}

func isByKubectl(c *candidate) bool { return slices.ContainsFunc(c.Writers, history.IsKubectl) }

// namesSchedule reports whether the owner has or had the field spec.schedule.
func namesSchedule(c *candidate) bool {
	return c.family.Demand.Scheduled || history.DemandOf(c.store.Find(c.Owner)).Scheduled
}

var submittedKind = regexp.MustCompile(`Pod|Job|Run|Workflow|Volume`)

// namesTask reports whether a custom kind sounds like one run of a pipeline.
func namesTask(c *candidate) bool {
	soundsSubmitted := c.Owner.Name == "" && submittedKind.MatchString(c.Object.Kind)
	return conventions.IsCustom(c.Object.Group) && (soundsSubmitted || strings.HasSuffix(c.Object.Kind, "Run"))
}
