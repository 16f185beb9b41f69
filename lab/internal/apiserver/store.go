package apiserver

import (
	"encoding/json"
	"errors"
	"slices"
	"strconv"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
)

// Objects returns the stored objects, sorted by kind, namespace and name. Do not modify them.
func (s *Server) Objects() []*object {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.sorted()
}

// commit stores a change, wakes the watches and deletes the objects whose owners are all gone.
func (s *Server) commit(change watch.EventType, o *object) {
	s.events = append(s.events, Event{Type: change, Object: o, due: s.heldUntil[o.GetKind()]})
	o.SetResourceVersion(strconv.Itoa(len(s.events) + 1))
	s.objects[keyOf(o)] = o
	if change == watch.Deleted {
		delete(s.objects, keyOf(o))
	}
	close(s.changed)
	s.changed = make(chan struct{})

	for _, child := range s.sorted() {
		owners := child.GetOwnerReferences()
		hasOwner := slices.ContainsFunc(owners, func(ref metav1.OwnerReference) bool {
			owner := s.objects[key(ref.Kind, child.GetNamespace(), ref.Name)]
			return owner != nil && owner.GetUID() == ref.UID
		})
		if len(owners) > 0 && !hasOwner && child.GetDeletionTimestamp() == nil {
			s.remove(child) // its commit collects the next one
			return
		}
	}
}

func (s *Server) handleDelete(r *Request, old *object) error {
	var options metav1.DeleteOptions
	if err := json.Unmarshal(r.body, &options); err != nil && len(r.body) > 0 {
		return apierrors.NewBadRequest(err.Error())
	}
	background := options.PropagationPolicy == nil || *options.PropagationPolicy == metav1.DeletePropagationBackground
	if !background || len(options.DryRun) > 0 {
		return unsupported("foreground, orphan or dry-run deletion")
	}
	if p := options.Preconditions; p != nil {
		otherUID := p.UID != nil && *p.UID != old.GetUID()
		otherVersion := p.ResourceVersion != nil && *p.ResourceVersion != old.GetResourceVersion()
		if otherUID || otherVersion {
			return apierrors.NewConflict(r.resource, r.Name, errors.New("the precondition does not match"))
		}
	}
	s.remove(old)
	return nil
}

// remove deletes an object, or marks it if it has finalizers. Pods have no node, and so no grace period.
func (s *Server) remove(old *object) {
	o := old.DeepCopy()
	if len(o.GetFinalizers()) == 0 {
		s.commit(watch.Deleted, o)
	} else if o.GetDeletionTimestamp() == nil {
		o.SetDeletionTimestamp(new(metav1.Now()))
		o.SetGeneration(o.GetGeneration() + 1)
		s.commit(watch.Modified, o)
	}
}
