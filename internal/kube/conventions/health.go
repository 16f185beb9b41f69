package conventions

import (
	"strings"

	"github.com/informerscope/informerscope/internal/kube/health"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// maxWordBytes limits the Reason and the Revision of a health.Status.
const maxWordBytes = 64

// Health returns the state of an object as kubectl get reports it. raw need not have kind and apiVersion.
// If the object has no status, or kind is empty, the result says only whether the object is being deleted.
// Without managedFields, fewer states have a Since.
func Health(group, kind string, raw []byte) health.Status {
	o := split(raw)
	o.group = group
	deleting := stringAt(o.meta, "deletionTimestamp") != ""
	var s health.Status
	if o.status != nil && kind != "" {
		s = o.health(group, kind, deleting)
	}
	if deleting {
		s = o.withDeletion(s, group == "" && kind == "Pod")
	}
	s.Reason, s.Revision = oneWord(s.Reason), oneWord(s.Revision)
	return s
}

func (o object) health(group, kind string, deleting bool) health.Status {
	switch (Ref{Group: group, Kind: kind}) {
	case Ref{Kind: "Pod"}:
		return o.podHealth(deleting)
	case Ref{Kind: "Node"}:
		return o.nodeHealth()
	case Ref{Group: "apps", Kind: "Deployment"}:
		return o.deploymentHealth()
	case Ref{Group: "apps", Kind: "ReplicaSet"}:
		return o.replicaSetHealth()
	case Ref{Group: "apps", Kind: "StatefulSet"}:
		return o.statefulSetHealth()
	case Ref{Group: "apps", Kind: "DaemonSet"}:
		return o.daemonSetHealth()
	case Ref{Group: "batch", Kind: "Job"}:
		return o.jobHealth(deleting)
	case Ref{Group: "batch", Kind: "CronJob"}:
		return o.cronJobHealth(deleting)
	}
	return o.generalHealth(group, kind)
}

func (o object) nodeHealth() health.Status {
	s := health.Status{Cordoned: flag(o.spec, "unschedulable")}
	ready := conditionOf(o.status, "Ready")
	switch {
	case ready != nil && !holds(ready): // also Unknown, when the kubelet has stopped reporting
		s.State, s.Reason, s.Since = health.Failing, "NotReady", unix(changedAt(ready))
	case s.Cordoned:
		s.State, s.Reason = health.Cordoned, "SchedulingDisabled"
	case ready != nil:
		s.State = health.Ready
	}
	return s
}

// oneWord returns text if it is a short identifier, such as Init:0/2 or web-6f8c9d, and otherwise "".
func oneWord(text string) string {
	isForeign := func(r rune) bool {
		isLetter := 'a' <= r && r <= 'z' || 'A' <= r && r <= 'Z'
		isDigit := '0' <= r && r <= '9'
		return !isLetter && !isDigit && !strings.ContainsRune(":/-_.", r)
	}
	if len(text) > maxWordBytes || strings.ContainsFunc(text, isForeign) {
		return ""
	}
	return text
}

// conditionOf returns the condition of a type in a status, or nil.
func conditionOf(status []byte, conditionType string) []byte {
	for _, c := range list(status, "conditions") {
		if hasText(c, "type", conditionType) {
			return c
		}
	}
	return nil
}

// holds reports whether the status of a condition is True.
func holds(condition []byte) bool { return hasText(condition, "status", "True") }

// hasText compares a field with a string without allocating.
func hasText(value []byte, field, text string) bool {
	return string(rawjson.Unquote(rawjson.Lookup(value, field))) == text
}

// flag reports whether a field is true.
func flag(value []byte, field string) bool { return hasText(value, field, "true") }

// countAt returns the count at a path, or 0. Kubernetes' counts have 32 bits.
func countAt(value []byte, path ...string) int {
	n, _ := number(value, path...)
	return int(min(max(n, 0), 1<<31-1))
}

// countOrOne returns a count whose default is 1, such as spec.replicas.
func countOrOne(value []byte, field string) int {
	if rawjson.Lookup(value, field) == nil {
		return 1
	}
	return countAt(value, field)
}
