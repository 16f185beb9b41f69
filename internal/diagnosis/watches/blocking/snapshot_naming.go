package blocking

import (
	"maps"
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// CanName reports whether it is worth searching the objects of a kind for the name of a target. Workloads name
// only what their Pods name too, and Pods name only built-in objects that exist.
func CanName(kind conventions.Ref, target changes.Ref, exists bool) bool {
	switch {
	case conventions.IsCustom(kind.Group):
		return true
	case !exists, kind.Kind == "Event":
		return false
	case kind.Group == "":
		isStorage := kind.Kind == "PersistentVolumeClaim" || kind.Kind == "PersistentVolume"
		return isStorage || kind.Kind == "Pod" && !conventions.IsCustom(target.Group)
	}
	return !slices.Contains([]string{"apps", "batch", "policy", "discovery.k8s.io", "coordination.k8s.io", "apiextensions.k8s.io"}, kind.Group)
}

// Naming implements Source.
func (s *Snapshot) Naming(target changes.Ref, exists bool, each func(Object) bool) {
	for _, name := range slices.Sorted(maps.Keys(s.kinds)) {
		for _, kind := range s.kinds[name] {
			if CanName(kind, target, exists) && !s.KindNaming(kind, target.Name, each) {
				return
			}
		}
	}
}

// KindNaming is like Naming for the objects of one kind. It returns false if each did.
func (s *Snapshot) KindNaming(kind conventions.Ref, name string, each func(Object) bool) bool {
	for _, entry := range withKey(s.namesIn(kind), key{name}) {
		if at := s.spans[entry&idMask]; at != (span{}) && !each(s.load(at)) {
			return false
		}
	}
	return true
}

// namesIn returns an index of the names in the objects of a kind. Few answers need it, so it is built on first use.
func (s *Snapshot) namesIn(kind conventions.Ref) []uint64 {
	index, isBuilt := s.names[kind]
	if isBuilt || s.Len() == 0 {
		return index
	}
	s.search(key{"kind", kind.Kind}, func(o Object) bool { return o.is(kind.Group, kind.Kind) }, func(o Object) {
		id := uint64(s.Position(o.Ref) - 1)
		index = append(index, key{o.Ref.Name}.hash()|id)
		for _, r := range conventions.References(o.JSON()) {
			index = append(index, key{r.Name}.hash()|id)
		}
		if kind.Group != "" {
			for field := range conventions.NameFields(o.JSON()) {
				index = append(index, key{field.Name}.hash()|id)
			}
		}
	})
	slices.Sort(index)
	s.names[kind] = slices.Compact(index)
	return s.names[kind]
}
