package clusterreader

import (
	"cmp"
	"maps"
	"net/url"
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/blocking"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/server/gate"
)

// searchBudget is how many resources one search lists if the number of requests is limited.
const searchBudget = 4

// census is what the metadata of a namespace, or of the cluster, says.
type census struct {
	dependents map[string][]gate.Resource // by the UID of an owner
	inUse      map[gate.Resource]bool
	coverage   blocking.Coverage
}

func newCensus() *census {
	return &census{dependents: map[string][]gate.Resource{}, inUse: map[gate.Resource]bool{}}
}

func (c *census) add(of gate.Resource, o blocking.Object) {
	c.inUse[of] = true
	for _, uid := range o.OwnerUIDs() {
		if !slices.Contains(c.dependents[uid], of) {
			c.dependents[uid] = append(c.dependents[uid], of)
		}
	}
}

// resourcesIn returns the resources of a namespace, or all if it is "".
func (r *Reader) resourcesIn(namespace string) []gate.Resource {
	return slices.DeleteFunc(slices.Clone(r.resources), func(of gate.Resource) bool { return !of.Namespaced && namespace != "" })
}

// scan calls list for every resource in a namespace, or in the cluster if it is "".
func (r *Reader) scan(namespace string, list func(gate.Resource) blocking.Coverage) blocking.Coverage {
	for _, group := range slices.Sorted(maps.Keys(r.failed)) {
		r.note(group, errUnavailable, "")
	}
	coverage := r.noteProxyScan()
	for _, of := range r.resourcesIn(namespace) {
		coverage = max(coverage, list(of))
	}
	return coverage
}

// resourcesOwnedBy returns the resources in which an object of any kind can have dependents.
func (r *Reader) resourcesOwnedBy(owner blocking.Object) ([]gate.Resource, blocking.Coverage) {
	namespace := owner.Ref.Namespace
	if r.isLimited { // a scan would leave no request for anything else
		r.note("", errBudget, "")
		isOthers := func(of gate.Resource) bool {
			return !conventions.SameVendor(of.Group, owner.Ref.Group) || of.Kind == owner.Ref.Kind
		}
		likely := likeliestFirst(slices.DeleteFunc(r.resourcesIn(namespace), isOthers), owner.Ref)
		return likely[:min(len(likely), searchBudget)], blocking.Partial
	}
	found := cmp.Or(r.censuses[namespace], r.censuses[""])
	if found == nil {
		accept := metadataList
		if r.proxy != nil { // it refuses a request for metadata
			accept = wholeObjects
		}
		found = newCensus()
		found.coverage = r.scan(namespace, func(of gate.Resource) blocking.Coverage {
			return r.list(of, namespace, url.Values{}, accept, func(o blocking.Object) { found.add(of, o) })
		})
		r.censuses[namespace] = found
	}
	return found.dependents[owner.UID], found.coverage
}

// resourcesOfHolder returns the custom resources in which a controller can say why it holds back a Job or a Pod.
func (r *Reader) resourcesOfHolder(owner blocking.Object) []gate.Resource {
	domains := owner.HolderDomains()
	if len(domains) == 0 {
		return nil
	}
	likely := slices.DeleteFunc(r.resourcesIn(owner.Ref.Namespace), func(of gate.Resource) bool {
		hasGroup := func(domain string) bool { return conventions.SameVendor(of.Group, domain) }
		return !conventions.IsCustom(of.Group) || !slices.ContainsFunc(domains, hasGroup)
	})
	if r.isLimited && len(likely) > searchBudget {
		r.note("", errBudget, "")
		exact := slices.DeleteFunc(slices.Clone(likely), func(of gate.Resource) bool { return !slices.Contains(domains, of.Group) })
		if len(exact) > 0 {
			likely = exact
		}
		return likely[:min(len(likely), searchBudget)]
	}
	return likely
}

func kindOf(of gate.Resource) conventions.Ref { return conventions.Ref{Group: of.Group, Kind: of.Kind} }

func likeliestFirst(resources []gate.Resource, target changes.Ref) []gate.Resource {
	affinity := map[gate.Resource]int{}
	for _, of := range resources {
		affinity[of] = conventions.Affinity(kindOf(of), conventions.Ref(target))
	}
	slices.SortStableFunc(resources, func(a, b gate.Resource) int { return affinity[b] - affinity[a] })
	return resources
}

// Naming implements blocking.Source. It searches the namespace of the target, if that has one.
func (r *Reader) Naming(target changes.Ref, exists bool, each func(blocking.Object) bool) {
	namespace := target.Namespace
	known := cmp.Or(r.censuses[namespace], r.censuses[""])
	candidates := slices.DeleteFunc(r.resourcesIn(namespace), func(of gate.Resource) bool {
		isEmpty := known != nil && !known.inUse[of]
		isEveryPod := of.String() == "pods" && namespace == ""
		return isEmpty || isEveryPod || !blocking.CanName(kindOf(of), target, exists)
	})
	isLimited := r.limitsSearches && known == nil
	for i, of := range likeliestFirst(candidates, target) {
		if isLimited && i == searchBudget {
			r.addGap(blocking.Gap{Kind: blocking.GapSearch, What: target.String()})
			return
		}
		if !r.cached(of, namespace, url.Values{}).KindNaming(kindOf(of), target.Name, each) {
			return
		}
	}
}

// Overview reads and judges every object in a namespace.
func (r *Reader) Overview(namespace string) *blocking.Overview {
	found := newCensus()
	var lists []*listing
	found.coverage = r.scan(namespace, func(of gate.Resource) blocking.Coverage {
		l := &listing{}
		l.coverage = r.list(of, namespace, url.Values{}, wholeObjects, func(o blocking.Object) {
			l.Add(o)
			found.add(of, o)
		})
		lists = append(lists, l)
		r.lists[listKey(of, namespace, nil)] = l
		return l.coverage
	})
	r.censuses[namespace] = found
	if _, served := r.Resolve(events.Resource); served {
		r.cached(events, namespace, url.Values{})
	}
	objects := func(yield func(blocking.Object) bool) {
		for _, l := range lists {
			for o := range l.All() {
				if r.ctx.Err() != nil || !yield(o) {
					return
				}
			}
		}
	}
	return blocking.NewOverview(r, objects, found.coverage)
}
