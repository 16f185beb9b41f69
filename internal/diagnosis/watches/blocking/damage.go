package blocking

import "slices"

// Damage is a file that could not be read whole, and what its lost objects can be. A nil set allows any value.
type Damage struct {
	File       string
	Kinds      map[string]bool
	Namespaces map[string]bool
	UIDs       map[string]bool // of the objects and their owners
}

func allows(set map[string]bool, value string) bool { return set == nil || value == "" || set[value] }

// canHold reports whether a lost object can match a query.
func (d Damage) canHold(q Query) bool {
	return allows(d.Kinds, q.Kind) && allows(d.Namespaces, q.Namespace)
}

// canHoldDependent reports whether a lost object can block an owner.
func (d Damage) canHoldDependent(owner Object) bool {
	onlyEvents := len(d.Kinds) == 1 && d.Kinds["Event"]
	if owner.isLeaf() || onlyEvents || !allows(d.UIDs, owner.UID) {
		return false
	}
	owned, _ := OwnedKind(owner.Ref.Group, owner.Ref.Kind)
	return d.canHold(Query{Kind: owned.Kind, Namespace: owner.Ref.Namespace})
}

// coverage is Partial if a damaged file can have held the objects that were asked for.
func (s *Snapshot) coverage(canHold func(Damage) bool) Coverage {
	if slices.ContainsFunc(s.Damaged, canHold) {
		return Partial
	}
	return InFile
}

// DamagedFiles returns the names of the files that could not be read whole.
func (s *Snapshot) DamagedFiles() (names []string) {
	for _, d := range s.Damaged {
		names = append(names, d.File)
	}
	return names
}

// replicaCount compares the replicas that a workload reports with those of the dependents that were found.
type replicaCount struct{ found int64 }

func (c *replicaCount) add(dependent Object) {
	phase := dependent.text("status", "phase")
	hasEnded := phase == "Failed" || phase == "Succeeded"
	if dependent.is("", "Pod") && !hasEnded && !dependent.deleting() {
		c.found++
	}
	c.found += dependent.number("status", "replicas")
}

// accountsFor reports whether no replica of an owner can be lost.
func (c *replicaCount) accountsFor(owner Object) bool {
	reported := max(owner.number("status", "replicas"), owner.number("spec", "replicas"), owner.number("status", "desiredNumberScheduled"))
	return owner.Ref.Group == "apps" && c.found >= reported
}
