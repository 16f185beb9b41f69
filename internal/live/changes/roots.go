package changes

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
)

// deletedOwner returns the top owner of re-created objects that was being deleted for at least the second half of
// the loop, or the zero Ref. An owner that is itself replaced in each round does not count.
func (t *Tracker) deletedOwner(f *Finding) (owner Ref) {
	for _, ref := range t.ancestors(f.at()) {
		for _, ref := range []Ref{ref, {ref.Group, ref.Kind, "", ref.Name}} {
			if d, ok := t.deleting[ref]; ok && f.Kind == KindRecreate && !d.due.After(f.First.Add(f.Last.Sub(f.First)/2)) {
				owner = ref
			}
		}
	}
	return owner
}

// joinDeleted leaves one finding for each owner whose dependents a program re-creates during its deletion.
func (t *Tracker) joinDeleted(hits []Finding) {
	roots := map[Ref]*Finding{}
	for i := range hits {
		f := &hits[i]
		if owner := t.deletedOwner(f); owner.Name != "" && roots[owner] == nil && isProgram(f.Writers[0]) {
			f.Variant, f.Severity, f.Unwatched, f.Paths = variantDeleting, evidence.Warning, nil, t.deleting[owner].finalizers
			roots[owner], f.Object, f.Harmed, f.ObjectID, f.Owner = f, owner, f.Object, 0, Ref{}
		}
	}
	for i := range hits {
		if f, root := &hits[i], roots[cmp.Or(t.deletedOwner(&hits[i]), hits[i].Object)]; root != nil && root != f && f.Kind != KindFight {
			root.adopt(f)
		}
	}
}

// addSharers adds the objects that name o in one field and change in step with it, if there are several.
func (c *chain) addSharers(o *object) (all []*object) {
	names, field := []string{}, ""
	for _, s := range c.series {
		if s.path == "" || s.object == o || s.ref.Namespace != o.ref.Namespace {
			continue
		}
		via := mention(s.state.json, o.ref.Name, "", 0)
		n, _ := follow(c.times, s.writes.times(), minLag, minLag) // each of two objects can cause every other change
		onlyReads := strings.Contains(via, ".template.")
		if isReference(via) && !onlyReads && via == cmp.Or(field, via) && n > 1 && 3*n >= len(c.times) && len(all) < maxPaths {
			all, names, field = append(all, s.object), append(names, s.ref.String()), via
		}
	}
	if len(all) < 2 || !c.addGroup(all, Link{Relation: RelationNames, Via: field}) {
		return []*object{o}
	}
	c.f.NamedBy = slices.Sorted(slices.Values(names))
	return all
}

// addSuspects notes that a client without a name takes part in a finding, and which programs it can be.
func (t *Tracker) addSuspects(f *Finding) {
	if o := t.objects[f.Object]; o != nil && unnamedRemovals(f.path(), o.samplesOf(f.path())) > 1 {
		if f.Kind == KindLoop && f.Writers[0] == "" { // a loop of removals also has someone who sets the field
			f.Writers = o.writesOf(f.path(), f.First, f.Last).writers()
		}
		f.Removed, f.Suspects = true, suspects(o, f.Writers)
	}
	// Kubernetes only replaces what someone else deletes, often the operator of the workload.
	if f.Kind == KindRecreate && f.Variant != variantEvicted && isBuiltIn(f.Writers[0]) {
		for _, ref := range t.ancestors(f.at()) {
			if o := t.find(ref); o != nil && o.deleted > 1 { // the garbage collector deletes its dependents
				f.Suspects = nil
				return
			} else if o != nil {
				f.Suspects = suspects(o, []string{"helm"}) // like kubectl, it only installs a manifest
			}
		}
	}
}

// suspects returns the other programs that manage an object, or only the one that set its owner. To replace an
// object with its desired state removes the fields of others, and renews no entry of managedFields.
func suspects(o *object, writers []string) (names []string) {
	for _, e := range entries(o.state.meta) {
		switch {
		case isBuiltIn(e.manager) || isKubectl(e.manager) || slices.Contains(writers, e.manager):
		case e.owns([]segment{{name: "metadata"}, {name: "ownerReferences"}}) > 0:
			return []string{e.manager}
		case len(names) < maxPaths && !slices.Contains(names, e.manager):
			names = append(names, e.manager)
		}
	}
	return names
}
