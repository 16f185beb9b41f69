package history

import (
	"cmp"
	"encoding/json"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/kube/health"
)

// version is what the view says about one version of an object.
type version struct {
	phase     string
	deleting  bool
	createdAt time.Duration // 0 if the object came in a list
	facts     *running.Facts
}

// factsKey is everything that facts depend on. Replicas have equal keys, and so share their facts.
type factsKey struct {
	informer                        int
	health, namespace, owner, group string
}

// maxSharedFacts limits Log.facts.
const maxSharedFacts = 4096

var noFacts = &running.Facts{}

func (n *Informer) noteVersion(o *cluster.Object, createdAt time.Duration, f *running.Facts) trace.ID {
	id := cluster.Ref(n.rec, o)
	v := version{o.Phase, o.Fields[DeletingPath] != "", createdAt, f}
	n.versions[id] = v
	if isUnfinished(v.facts) {
		n.unfinished[id] = true
	}
	n.noteOwner(o.OwnerKind, o.Namespace, o.Owner)
	switch {
	case f.Counts != health.Replicas:
	case f.Rolling, f.Outdated && f.Reason != health.NoPods:
		n.mayRoll[o.Key()] = true
	case len(n.mayRoll) > 0:
		delete(n.mayRoll, o.Key())
	}
	return id
}

// withoutRollout corrects a Deployment that has no Pods for a moment, as when it is scaled up from 0. Its status
// looks like that of a Recreate rollout, but no change of the template has come before.
func withoutRollout(f *running.Facts) *running.Facts {
	plain := *f
	plain.Rolling, plain.Reason = false, health.NoPods
	return &plain
}

// Facts returns those of a version. The result is never nil.
func (n *Informer) Facts(object trace.ID) *running.Facts {
	return cmp.Or(n.versions[object].facts, noFacts)
}

// FactsByVersion returns the facts of every version that the recorder has, by the key and the resourceVersion.
func (n *Informer) FactsByVersion() map[[2]string]*running.Facts {
	all := make(map[[2]string]*running.Facts, len(n.versions))
	for id, v := range n.versions {
		o := n.rec.Object(id)
		all[[2]string{o.Key, o.RV}] = v.facts
	}
	return all
}

// Group returns the name of the objects that share a colour with one that has been noted.
func (n *Informer) Group(o *cluster.Object) string { return n.Facts(cluster.Ref(n.rec, o)).Group }

func (n *Informer) factsOf(o *cluster.Object) *running.Facts {
	key := factsKey{informer: n.Index, health: o.Health, namespace: o.Namespace, owner: o.Controller, group: o.Owner}
	if key.owner == "" && o.Owner != "" {
		key.owner = o.OwnerKind + "/" + o.Owner
	}
	if f := n.log.facts[key]; f != nil {
		return f
	}
	f := &running.Facts{Group: o.Owner}
	if json.Unmarshal([]byte(cmp.Or(o.Health, "{}")), &f.Status) != nil {
		f.Status = health.Status{} // an object that cannot be read claims nothing
	}
	f.Parent, f.IsParentKey = n.log.tokenOf(key.owner, o.Namespace)
	isOwn := false // the facts name the object or its Node
	switch isTop := n.Index == 0 && len(n.log.Informers) > 1; {
	case f.Revision == "":
	case isTop:
		f.Group, isOwn = revisionName(o.Name, f.Revision), true
	case o.Owner == "":
		f.Revision = "" // it has the colour of its namespace
	case n.Kind.isRevision(): // its Pods name it as their owner
		f.Group, isOwn = o.Name, true
	case f.Counts != "" && n.Index > 0: // a workload below a custom resource has the colour of that
		f.Group = ""
	case f.Counts != "":
	default:
		f.Group = revisionName(o.Owner, f.Revision)
	}
	if f.Evicted {
		f.Node, isOwn = o.Node, true
	}
	if len(n.log.facts) >= maxSharedFacts {
		clear(n.log.facts)
	}
	if !isOwn {
		n.log.facts[key] = f
	}
	return f
}

// revisionName returns a name such as "db-7d9f8c". A StatefulSet's revision already starts with its name.
func revisionName(owner, revision string) string {
	return owner + "-" + strings.TrimPrefix(revision, owner+"-")
}

// tokenOf returns the graph's name of an owner such as "ReplicaSet/web-1", and whether that is a key of the workqueue.
// It returns "" if no informer of a chain watches the owner's kind.
func (l *Log) tokenOf(owner, namespace string) (token string, isKey bool) {
	kind, name, _ := strings.Cut(owner, "/")
	if len(l.Informers) == 1 || name == "" {
		return "", false
	}
	for _, n := range l.Informers {
		if !n.Kind.isNamedBy(kind) {
			continue
		}
		if namespace != "" && !n.Kind.ClusterWide {
			name = namespace + "/" + name
		}
		return n.Prefix() + name, n.Index == 0
	}
	return "", false
}

// isNamedBy reports whether a summary means this kind. It has the group only for a custom resource.
func (k Kind) isNamedBy(kind string) bool {
	name, group, isCustom := strings.Cut(kind, ".")
	if isCustom {
		return name == k.Name && group == k.Group
	}
	isBuiltIn := !strings.Contains(k.Group, ".") || strings.HasSuffix(k.Group, ".k8s.io")
	return name == k.Name && isBuiltIn
}

// Find returns the informer and the key of a token of the graph.
func (l *Log) Find(token string) (n *Informer, key string) {
	for _, child := range l.Informers[1:] {
		key, hasPrefix := strings.CutPrefix(token, child.Prefix())
		if hasPrefix && strings.Contains(key, "/") != child.Kind.ClusterWide {
			return child, key
		}
	}
	return l.Informers[0], token
}

// TopOwner returns the key of the first informer that owns an object, by the other informers' caches, or "".
func (l *Log) TopOwner(f *running.Facts) string {
	if f = l.highestOwned(f); f == nil || !f.IsParentKey {
		return ""
	}
	return f.Parent
}

// highestOwned follows an object's owners as far as the children's caches go. It returns nil if an owner is missing.
func (l *Log) highestOwned(f *running.Facts) *running.Facts {
	for range 2 * running.MaxChain { // owners can form a cycle
		if f == nil || f.IsParentKey || f.Parent == "" {
			break
		}
		n, key := l.Find(f.Parent)
		f = n.stored[key]
	}
	return f
}

// Status is what a card says about an object.
type Status struct {
	Phase    string
	Deleting bool
	New      bool // an event added the object in the last minute
	Failure  string
}

// Status returns the status of a version of an object at a time.
func (n *Informer) Status(object trace.ID, now time.Duration) Status {
	v := n.versions[object]
	s := Status{Phase: v.phase, Deleting: v.deleting, New: v.createdAt != 0 && now-v.createdAt < maxBurst}
	if n.Facts(object).State == health.Failing {
		s.Failure = v.facts.Reason
	}
	return s
}
