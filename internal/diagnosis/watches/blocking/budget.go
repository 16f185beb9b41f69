package blocking

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/internal/kube/labelselector"
)

// factOverlap says that Pod Name matches all the PodDisruptionBudgets in Value.
const factOverlap = "budgets-overlap"

// budget is a PodDisruptionBudget with the Pods that it selects.
type budget struct {
	Object
	selector labelselector.Selector
}

// budgetsIn returns the PodDisruptionBudgets of a namespace, or of all namespaces if it is "".
func (f *follower) budgetsIn(namespace string) []budget {
	if all, isListed := f.budgets[namespace]; isListed {
		return all
	}
	var all []budget
	f.List(Query{Group: "policy", Kind: "PodDisruptionBudget", Namespace: namespace}, func(o Object) {
		if selector, ok := conventions.PodSelector(o.JSON()); ok {
			all = append(all, budget{o, selector})
		}
	})
	f.budgets[namespace] = all
	return all
}

// evictee is a Pod that a drain has to evict.
type evictee struct {
	name, labels string
	isChecked    bool // the Eviction API looks at its budgets
}

// evictees holds one Pod for each set of labels in a namespace.
type evictees []evictee

func (all evictees) with(pod Object) evictees {
	next := evictee{pod.Ref.Name, string(pod.field("metadata", "labels")), pod.text("status", "phase") != "Pending" && !pod.deleting()}
	isAlike := func(e evictee) bool { return e.labels == next.labels && e.isChecked == next.isChecked }
	if slices.ContainsFunc(all, isAlike) {
		return all
	}
	return append(all, next)
}

func (b budget) selects(pod evictee) bool { return conventions.Selects(b.selector, []byte(pod.labels)) }

// overlap returns a fact about the first of some Pods that b shares with another budget. The API server refuses to
// evict such a Pod, whatever the budgets allow.
func (b budget) overlap(pods evictees, all []budget) (Fact, bool) {
	for _, pod := range pods {
		if !pod.isChecked || !b.selects(pod) {
			continue
		}
		var names []string
		for _, other := range all {
			if other.Ref.Namespace == b.Ref.Namespace && other.selects(pod) {
				names = append(names, other.Ref.Name)
			}
		}
		if len(names) > 1 {
			slices.Sort(names)
			return Fact{Kind: factOverlap, Name: pod.name, Value: strings.Join(names, ", "), Signal: conventions.Bad, Strength: conventions.Failure}, true
		}
	}
	return Fact{}, false
}

// gatherBudgets adds the PodDisruptionBudgets that stop the eviction of some Pods, which are listed by namespace.
func (m *family) gatherBudgets(pods map[string]evictees) {
	all := m.budgetsIn("")
	for _, b := range all {
		own := pods[b.Ref.Namespace]
		overlap, overlaps := b.overlap(own, all)
		allowsNone := b.text("status", "disruptionsAllowed") == "0" && slices.ContainsFunc(own, b.selects)
		switch role := roleIf(m.parent.deleting(), obstacle); {
		case overlaps:
			m.add(b.Object, protecting, role, overlap)
		case allowsNone:
			m.add(b.Object, protecting, role)
		}
	}
}

// checkOverlap adds a fact if the parent is a PodDisruptionBudget that shares one of its Pods with another.
func (m *family) checkOverlap(selector labelselector.Selector, pods evictees) {
	if len(pods) == 0 || m.node.hasFact(factOverlap) {
		return
	}
	// A drain has listed the budgets of all namespaces already.
	all, isListed := m.budgets[""]
	if !isListed {
		all = m.budgetsIn(m.parent.Ref.Namespace)
	}
	if overlap, overlaps := (budget{m.parent, selector}).overlap(pods, all); overlaps {
		m.node.add(overlap)
	}
}
