// Package apiserver simulates how kube-apiserver handles writes: resource versions, generations,
// the status subresource, conflicts, finalizers, owner references and label selectors.
//
// A Server is a deterministic state machine with no clock and no goroutines. Each write returns
// the watch events that it causes, and the caller decides when to deliver them. The caller also
// decides when the garbage collector runs. There are no schemas, defaults or admission plugins.
package apiserver

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/kube/labelselector"
)

// Server stores objects of any number of kinds. The zero value is an empty server.
type Server struct {
	objects    ObjectSet
	garbage    ObjectSet            // the objects that Collect would change
	dependents map[string][]*Object // by owner UID; may list objects that dropped the reference
	managers   map[string]managers  // by UID; only for objects that have been applied
	rv         int64
	created    int // number of UIDs assigned
	generated  int // number of names generated
}

// RV returns the resourceVersion of the latest write, or 0 before the first.
func (s *Server) RV() int64 { return s.rv }

// Len returns the number of stored objects.
func (s *Server) Len() int { return s.objects.size }

// Get returns the stored object, or nil.
func (s *Server) Get(kind, key string) *Object {
	namespace, name := SplitKey(key)
	return s.objects.get(&Object{Kind: kind, Namespace: namespace, Name: name})
}

// List returns the objects of a kind that match selector, sorted by namespace and name. An empty
// kind lists all kinds.
func (s *Server) List(kind string, selector labelselector.Selector) []*Object {
	var list []*Object
	for _, o := range s.objects.List(kind) {
		if selector.Matches(o.label) {
			list = append(list, o)
		}
	}
	return list
}

// AppendFingerprint appends everything that affects later responses, except resource versions.
// See Object.AppendFingerprint.
func (s *Server) AppendFingerprint(b []byte) []byte {
	b = appendStrings(b, strconv.Itoa(s.created), strconv.Itoa(s.generated), strconv.Itoa(s.objects.size))
	for _, o := range s.objects.List("") {
		b = s.appendManagers(o.AppendFingerprint(b), o)
	}
	return b
}

// store saves o, which the server must own, as the version after old. old is nil for a new object.
func (s *Server) store(old, o *Object) Event {
	s.rv++
	o.RV = s.rv
	s.objects.Put(o)
	s.trackOwners(old, o)
	if old == nil {
		return Event{Type: Added, Object: o}
	}
	s.trackManagers(old, o)
	return Event{Type: Modified, Object: o, Old: old}
}

func (s *Server) remove(old *Object) Event {
	s.rv++
	s.objects.Remove(old)
	s.trackRemoval(old)
	delete(s.managers, old.UID)
	return deleted(old, s.rv)
}
