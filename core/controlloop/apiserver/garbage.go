package apiserver

import "slices"

// Garbage returns the objects that refer to a missing owner and are not being deleted, sorted by
// kind, namespace and name.
func (s *Server) Garbage() []*Object { return s.garbage.List("") }

// NextGarbage returns the first object of Garbage, or nil. It takes constant time.
func (s *Server) NextGarbage() *Object {
	if s.garbage.size == 0 {
		return nil
	}
	return s.garbage.blocks[0][0]
}

// Collect does one step of background garbage collection. It deletes the object if all its owners
// are gone, and otherwise removes the references to missing owners. It changes nothing if the
// object is not in Garbage.
func (s *Server) Collect(kind, key string) Response {
	o := s.Get(kind, key)
	if o != nil {
		if s.garbage.get(o) == nil {
			return Response{Code: 200, Object: o}
		}
		kept := *o
		if kept.Owners = s.existingOwners(o); len(kept.Owners) > 0 {
			return s.Update(&kept)
		}
	}
	return s.Delete(kind, key)
}

func (s *Server) existingOwners(o *Object) (refs []OwnerRef) {
	for _, r := range o.Owners {
		// An owner is in the same namespace or has none.
		for _, namespace := range [...]string{o.Namespace, ""} {
			owner := s.objects.get(&Object{Kind: r.Kind, Namespace: namespace, Name: r.Name})
			if owner != nil && owner.UID == r.UID {
				refs = append(refs, r)
				break
			}
		}
	}
	return refs
}

func (s *Server) classify(o *Object) {
	if !o.Deleting && len(s.existingOwners(o)) < len(o.Owners) {
		s.garbage.Put(o)
	} else {
		s.garbage.Remove(o)
	}
}

func (s *Server) trackOwners(old, o *Object) {
	if s.dependents == nil {
		s.dependents = map[string][]*Object{}
	}
	if old == nil || !slices.Equal(old.Owners, o.Owners) {
		for _, r := range o.Owners {
			s.dependents[r.UID] = append(s.dependents[r.UID], o)
		}
	}
	s.classify(o)
}

func (s *Server) trackRemoval(o *Object) {
	s.garbage.Remove(o)
	for _, dependent := range s.dependents[o.UID] {
		if current := s.objects.get(dependent); current != nil {
			s.classify(current)
		}
	}
	delete(s.dependents, o.UID)
}
