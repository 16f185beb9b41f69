package apiserver

import (
	"maps"
	"slices"
)

// managers lists, sorted, the field managers that own each field of an object.
type managers map[string][]string

// updater stands for the managers of all writes other than Apply. They never conflict with each other.
const updater = ""

// Apply is server-side apply for the fields of a ConfigMap. It creates a missing object. Otherwise it
// sets the fields of sent, and removes those that only this manager applied before and sent lacks.
// Changing a field that another manager owns is a conflict, unless force is set.
func (s *Server) Apply(sent *Object, manager string, force bool) Response {
	old := s.objects.get(sent)
	if old == nil {
		r := s.Create(sent)
		if r.OK() {
			s.setManagers(r.Object, ownedBy(r.Object, manager))
		}
		return r
	}
	before, after, o := s.managers[old.UID], managers{}, *old
	if before == nil {
		before = ownedBy(old, updater)
	}
	for _, f := range old.Fields {
		others := slices.DeleteFunc(slices.Clone(before[f.Path]), func(m string) bool { return m == manager })
		value, applied := sent.Field(f.Path)
		changes := applied && value != f.Value
		switch {
		case changes && len(others) > 0 && !force:
			return conflict(sent, "another manager owns "+f.Path)
		case !changes && len(others) > 0:
			after[f.Path] = others
		case !applied:
			o = *o.Without(f.Path)
		}
	}
	for _, f := range sent.Fields {
		o = *o.With(f.Path, f.Value)
		after[f.Path] = append(after[f.Path], manager)
		slices.Sort(after[f.Path])
	}
	// The managers are part of the stored object, so a change of ownership alone is a new version.
	if len(changedFields(old, &o)) == 0 && maps.EqualFunc(before, after, slices.Equal) {
		return Response{Code: 200, Object: old}
	}
	event := s.store(old, &o)
	s.setManagers(&o, after)
	return Response{Code: 200, Object: &o, Events: []Event{event}}
}

func ownedBy(o *Object, manager string) managers {
	all := managers{}
	for _, f := range o.Fields {
		all[f.Path] = []string{manager}
	}
	return all
}

func (s *Server) setManagers(o *Object, m managers) {
	if s.managers == nil {
		s.managers = map[string]managers{}
	}
	s.managers[o.UID] = m
}

// trackManagers gives the fields that a write changed to the updater.
func (s *Server) trackManagers(old, o *Object) {
	m := s.managers[o.UID]
	if m == nil {
		return
	}
	for _, path := range changedFields(old, o) {
		delete(m, path)
		if _, set := o.Field(path); set {
			m[path] = []string{updater}
		}
	}
}

func (s *Server) appendManagers(b []byte, o *Object) []byte {
	if m := s.managers[o.UID]; m != nil {
		for _, f := range o.Fields {
			b = appendStrings(append(b, 'm'), m[f.Path]...)
		}
	}
	return b
}
