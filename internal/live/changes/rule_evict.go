package changes

import (
	"bytes"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/live/rawjson"
)

// A Pod whose replacement is evicted, and then that one's replacement too, is a variant of the recreate rule.
// An eviction from a cordoned Node is a drain. If Nodes are not watched, the finding is a note unless
// something rules drains out (lineage.undrained).
const variantEvicted = "evicted"

const (
	minEvictions   = 3
	maxEvictionGap = 15 * time.Minute
	maxVacancies   = 32
)

// lineage is the evictions that led to a Pod.
type lineage struct {
	count       int
	first, last time.Time
	nodes       []uint64 // hashes of the latest ones
	steps       []Sample
	// undrained is set if a replacement ran on the same Node, or was soon evicted from an earlier one.
	undrained bool
}

// disruption returns the reason of a Pod's DisruptionTarget condition, or "" if it is not being evicted.
func disruption(pod Object) string {
	if pod.Ref.kind() != (Ref{Kind: "Pod"}) || !bytes.Contains(pod.json, []byte(`"DisruptionTarget"`)) {
		return ""
	}
	for _, c := range rawjson.Elements(rawjson.Lookup(pod.json, "status", "conditions")) {
		if rawjson.Text(c, "type") == "DisruptionTarget" && rawjson.Text(c, "status") == "True" {
			return name(c, "reason")
		}
	}
	return ""
}

// evictors are the components that set a reason. The Eviction API does not name its caller.
var evictors = map[string]string{"PreemptionByScheduler": "kube-scheduler", "TerminationByKubelet": "kubelet",
	reasonTaint: "kube-controller-manager", "DeletionByPodGC": "kube-controller-manager"}

// evictingControllers are the parts of kube-controller-manager that set a reason.
var evictingControllers = map[string]string{reasonTaint: "taint eviction", "DeletionByPodGC": "Pod garbage collection"}

const reasonTaint = "DeletionByTaintManager"

// noteEviction takes each state of an object after its change was recorded. It does not wait for the deletion,
// because the replacement can appear first.
func (t *Tracker) noteEviction(o *object, pod Object) {
	if o.evicted || len(o.changes) == 0 {
		return
	}
	reason := disruption(pod)
	if reason == "" {
		return
	}
	o.evicted = true
	nodeName := name(pod.json, "spec", "nodeName")
	if node := t.objects[Ref{Kind: "Node", Name: nodeName}]; node != nil && isDraining(node) {
		return
	}
	f, c, l, node := t.family(familyOf(pod)), &o.changes[len(o.changes)-1], o.lineage, sum([]byte(nodeName))
	if f == nil {
		return
	}
	if l == nil || c.At.Sub(l.last) > maxEvictionGap {
		l = &lineage{first: c.At}
	}
	stayed := l.count > 0 && l.nodes[len(l.nodes)-1] == node
	returned := slices.Contains(l.nodes, node) && c.At.Sub(l.last) <= maxRepeatPace
	l.count, l.last, l.undrained = l.count+1, c.At, l.undrained || stayed || returned
	l.nodes = append(l.nodes[max(len(l.nodes)-maxPeriod, 0):], node)
	f.vacancies = append(f.vacancies[max(len(f.vacancies)-maxVacancies, 0):], l)
	l.steps = lastSamples(append(l.steps, Sample{At: c.At, Untimed: c.Untimed, Op: Deleted, Writer: evictors[reason], Value: o.ref.Name, Version: c.To}))
	f.deleted = c.At
	if l.count < minEvictions {
		return
	}
	pods := o.ref
	if o.prefix != "" {
		pods.Name = o.prefix + "*"
	}
	f.evicted = &Finding{Kind: KindRecreate, Variant: variantEvicted, Severity: evidence.Warning, Object: t.TopOwner(o.ref), Harmed: pods, anchor: o.ref, Reason: reason,
		Writers: []string{evictors[reason]}, Count: l.count, First: l.first, Last: c.At, Rate: rate(l.count, l.first, c.At), Example: l.steps}
	if !l.undrained && !t.watched[Ref{Kind: "Node"}] {
		f.evicted.Severity, f.evicted.Unwatched = evidence.Note, []Ref{{Kind: "Node", Name: nodeName}}
	}
}

// isDraining reports whether a Node is cordoned, or tainted by an autoscaler that removes it.
func isDraining(node *object) bool {
	return containsAny(string(rawjson.Lookup(node.state.json, "spec")), `"unschedulable":true`, "ToBeDeletedByClusterAutoscaler", "karpenter.sh/disrupt")
}
