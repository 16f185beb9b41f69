package apiserver

import (
	"slices"
	"strconv"
)

// Reasons for a rejected write, as in metav1.StatusReason.
const (
	NotFound      = "NotFound"
	AlreadyExists = "AlreadyExists"
	Conflict      = "Conflict"
	Invalid       = "Invalid"
)

// Response is the outcome of a write.
type Response struct {
	Code    int     // HTTP status code
	Reason  string  // empty on success
	Message string  // empty on success
	Object  *Object // the object after the write; nil on failure
	Events  []Event // none if the write failed or changed nothing
}

// OK reports whether the server accepted the write.
func (r Response) OK() bool { return r.Code < 300 }

// NoOp reports whether the server accepted the write and stored nothing.
func (r Response) NoOp() bool { return r.OK() && len(r.Events) == 0 }

func describe(o *Object) string { return KindOf(o.Kind).Resource() + " " + strconv.Quote(o.Name) }

func notFound(o *Object) Response {
	return Response{Code: 404, Reason: NotFound, Message: describe(o) + " not found"}
}

func conflict(o *Object, cause string) Response {
	return Response{Code: 409, Reason: Conflict, Message: describe(o) + ": " + cause}
}

func invalid(o *Object, cause string) Response {
	return Response{Code: 422, Reason: Invalid, Message: describe(o) + " is invalid: " + cause}
}

// Create stores a new object without its status. If o has no name, the name is GenerateName
// followed by a number that counts up from 1.
func (s *Server) Create(o *Object) Response {
	if o.Name == "" && o.GenerateName == "" {
		return invalid(o, "name or generateName is required")
	}
	if cause := validateOwners(o); cause != "" {
		return invalid(o, cause)
	}
	if o.RV != 0 {
		return Response{Code: 500, Message: describe(o) + ": a new object must not have a resourceVersion"}
	}
	if s.objects.get(o) != nil {
		return Response{Code: 409, Reason: AlreadyExists, Message: describe(o) + " already exists"}
	}
	o = o.splice(o.span(StatusPrefix))
	for o.Name == "" || s.objects.get(o) != nil {
		s.generated++
		o.Name = o.GenerateName + strconv.Itoa(s.generated)
	}
	s.created++
	o.UID, o.Generation, o.Deleting = "u"+strconv.Itoa(s.created), 0, false
	if KindOf(o.Kind).Generation {
		o.Generation = 1
	}
	return Response{Code: 201, Object: o, Events: []Event{s.store(nil, o)}}
}

// Update replaces everything but the status. o.RV and o.UID are preconditions if they are set.
func (s *Server) Update(o *Object) Response { return s.update(o, false) }

// UpdateStatus replaces the status, with the same preconditions as Update. For built-in kinds it
// also replaces most metadata.
func (s *Server) UpdateStatus(o *Object) Response { return s.update(o, true) }

// Patch applies the difference between base and modified to the stored object, as a merge patch
// from controller-runtime's client.MergeFrom(base) does. Finalizers and owner references are
// replaced as whole lists. If lock is set, base.RV is a precondition.
func (s *Server) Patch(base, modified *Object, lock bool) Response {
	return s.patch(base, modified, lock, false)
}

// PatchStatus is Patch for the status subresource.
func (s *Server) PatchStatus(base, modified *Object, lock bool) Response {
	return s.patch(base, modified, lock, true)
}

func (s *Server) patch(base, modified *Object, lock, status bool) Response {
	old := s.objects.get(modified)
	if old == nil {
		return notFound(modified)
	}
	o := *old
	for _, path := range changedFields(base, modified) {
		if value, ok := modified.Field(path); ok {
			o = *o.With(path, value)
		} else {
			o = *o.Without(path)
		}
	}
	// An empty map is omitted from JSON, so removing its last key patches the whole map to null.
	for _, prefix := range [...]string{LabelPrefix, AnnotationPrefix, "data."} {
		if len(base.Under(prefix)) > 0 && len(modified.Under(prefix)) == 0 {
			o = *o.splice(o.span(prefix))
		}
	}
	if !slices.Equal(base.Finalizers, modified.Finalizers) {
		o.Finalizers = modified.Finalizers
	}
	if !slices.Equal(base.Owners, modified.Owners) {
		o.Owners = modified.Owners
	}
	if lock {
		o.RV = base.RV
	}
	return s.update(&o, status)
}

func (s *Server) update(sent *Object, status bool) Response {
	kind, old := KindOf(sent.Kind), s.objects.get(sent)
	switch {
	case old == nil && kind.Name == "Service" && sent.UID != "":
		// An update can create a Service, so a missing Service fails the UID precondition instead.
		return conflict(sent, "the object has been deleted")
	case old == nil && kind.Name == "Service":
		fresh := *sent
		fresh.RV = 0
		return s.Create(&fresh)
	case old == nil, status && !kind.Status:
		return notFound(sent)
	case sent.UID != "" && sent.UID != old.UID:
		return conflict(sent, "the object has been deleted and created again")
	case sent.RV == 0 && kind.Custom():
		return invalid(sent, "an update needs a resourceVersion")
	case sent.RV != 0 && sent.RV != old.RV:
		return conflict(sent, "the object has been modified")
	}

	var o *Object
	if status {
		o = kind.statusUpdate(old, sent)
	} else {
		o = sent.withSection(StatusPrefix, old)
	}
	o.UID, o.RV, o.Generation, o.Deleting = old.UID, old.RV, old.Generation, old.Deleting
	if cause := validateOwners(o); cause != "" {
		return invalid(o, cause)
	}
	for _, f := range o.Finalizers {
		if old.Deleting && !old.HasFinalizer(f) {
			return invalid(o, "a finalizer cannot be added while the object is being deleted")
		}
	}
	changed := Changed(old, o)
	if len(changed) == 0 && o.GenerateName == old.GenerateName {
		return Response{Code: 200, Object: old}
	}
	if !status && slices.ContainsFunc(changed, kind.changesGeneration) {
		o.Generation++
	}
	if o.Deleting && len(o.Finalizers) == 0 {
		// The update is never stored, so watchers see the object with its finalizer.
		removal := s.remove(old)
		o.RV = removal.Object.RV // up to Kubernetes 1.37, the response has the old version
		return Response{Code: 200, Object: o, Events: []Event{removal}}
	}
	return Response{Code: 200, Object: o, Events: []Event{s.store(old, o)}}
}

func validateOwners(o *Object) (cause string) {
	controllers := 0
	for _, r := range o.Owners {
		if r.UID == "" {
			return "an owner reference needs a UID"
		}
		if r.Controller {
			controllers++
		}
	}
	if controllers > 1 {
		return "only one owner reference can be the controller"
	}
	return ""
}

// Delete removes an object, or sets Deleting if the object has finalizers. Its dependents stay
// until you call Collect. A Pod is deleted as an unscheduled Pod is: it is marked first and then
// removed, in the same request.
func (s *Server) Delete(kind, key string) Response {
	o := s.Get(kind, key)
	if o == nil {
		_, name := SplitKey(key)
		return notFound(&Object{Kind: kind, Name: name})
	}
	var events []Event
	if !o.Deleting && (len(o.Finalizers) > 0 || kind == "Pod") {
		marked := *o
		marked.Deleting = true
		if marked.Generation > 0 {
			marked.Generation++
		}
		events = append(events, s.store(o, &marked))
		o = &marked
	}
	if len(o.Finalizers) == 0 {
		events = append(events, s.remove(o))
	}
	return Response{Code: 200, Object: o, Events: events}
}
