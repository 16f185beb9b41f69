package engine

import (
	"fmt"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/controlloop/apiserver"
	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/text/suggest"
)

// resource holds the settings of one kind on the API server. They survive a restart of the manager.
type resource struct {
	kind      string
	tap       trace.Tap
	lag       int64
	forbidden uint8 // a bit for each of script.Requests
}

// version describes the write that produced a resourceVersion.
type version struct {
	at       int64
	author   string    // a controller, or "" for the user and the garbage collector
	chain    int       // reconciles in a row that led to the write
	origin   *keyState // of the last of those reconciles
	revision int       // writes to the same object before it
	deleted  bool
}

func (e *simulation) resource(kind string) *resource {
	for _, r := range e.resources {
		if r.kind == kind {
			return r
		}
	}
	id := e.addComponent(trace.Component{Kind: trace.ResourceComponent, Name: kind, ObjectKind: kind})
	r := &resource{kind: kind, tap: e.addPart(id, kind+"-server", "server")}
	e.resources = append(e.resources, r)
	return r
}

func requestBit(request string) uint8 { return 1 << slices.Index(script.Requests, request) }

func (r *resource) forbids(request string) bool { return r.forbidden&requestBit(request) != 0 }

func (r *resource) denial(request string) apiserver.Response {
	return apiserver.Response{Code: 403, Reason: "Forbidden", Message: apiserver.KindOf(r.kind).Resource() + " is forbidden: the manager has no " + request + " permission"}
}

func serverPath(path string) string {
	if strings.HasPrefix(path, "labels.") || strings.HasPrefix(path, "annotations.") {
		return "metadata." + path
	}
	return path
}

// field returns the value at a path, in the representation of script.Type.
func field(o object, path string) string {
	switch path {
	case "name":
		return o.Name
	case "generation":
		return script.FromInt(int(o.Generation))
	case "resourceVersion":
		return rvText(o)
	case "deleting", "deletionTimestamp":
		return script.FromBool(o.Deleting)
	case "finalizers":
		return strings.Join(o.Finalizers, ",")
	case "owner", "ownerReferences":
		var owners []string
		for _, r := range o.Owners {
			owners = append(owners, r.Kind+"/"+r.Name)
		}
		return strings.Join(owners, ",")
	}
	value, _ := o.Field(serverPath(path))
	return value
}

func withField(o object, path, value string) object {
	if value == "" {
		return o.Without(serverPath(path))
	}
	return o.With(serverPath(path), value)
}

// publish records the changes of a write and sends them to the open watch.
func (e *simulation) publish(r apiserver.Response, cause version) {
	for _, change := range r.Events {
		v := cause
		v.at, v.deleted = e.now(), change.Type == apiserver.Deleted
		if change.Old != nil {
			v.revision = e.versions[change.Old.RV].revision + 1
		}
		e.versions = append(e.versions, v)
		e.traceChange(change)
		if f := e.findInformer(change.Object.Kind); f != nil && f.watching {
			if seen, ok := change.Filter(f.selector); ok {
				f.pending = append(f.pending, seen)
				annotate(f.reflectorTap, seen.Object.Name, "pending", seen.Object.RV, 0)
			}
		}
	}
}

func (e *simulation) chainOf(o object) int {
	if o.RV <= e.editedRV {
		return 0
	}
	return e.versions[o.RV].chain
}

func (e *simulation) collect() {
	o := e.server.NextGarbage()
	for _, owner := range o.Owners {
		e.rec.Cause = max(e.rec.Cause, e.deletions[owner.UID])
	}
	annotate(e.resource(o.Kind).tap, o.Name, "garbage collected", 0, 0)
	e.rec.Cause = e.rec.Len()
	e.log(Record{Type: "gc", Verb: "Collect", Kind: o.Kind, Name: o.Name, Object: o})
	e.publish(e.server.Collect(o.Kind, o.Name), version{chain: e.chainOf(o), origin: e.versions[o.RV].origin})
}

func names(objects []object) (all []string) {
	for _, o := range objects {
		all = append(all, o.Name)
	}
	return all
}

func (e *simulation) targets(edit script.Edit) []string {
	if edit.Names != nil {
		return edit.Names
	}
	return names(e.server.List(edit.Kind, nil))
}

func (e *simulation) missing(kind, name string) error {
	return fmt.Errorf("%s %q does not exist%s", kind, name, suggest.Near(name, names(e.server.List(kind, nil))))
}

// edited returns the object that an edit sends for one name.
func (e *simulation) edited(edit script.Edit, name string) (object, error) {
	old := e.server.Get(edit.Kind, name)
	o := &apiserver.Object{Kind: edit.Kind, Name: name}
	switch create := edit.Verb == "create"; {
	case create && old != nil:
		return nil, fmt.Errorf("%s %q already exists: choose another name, or use kubectl patch", edit.Kind, name)
	case !create && old == nil:
		return nil, e.missing(edit.Kind, name)
	case !create:
		*o = *old
	}
	for _, v := range edit.Values {
		switch v.Path {
		case "finalizers":
			o.Finalizers = nil
			for _, f := range strings.Fields(strings.ReplaceAll(v.Text, ",", " ")) {
				if o = o.WithFinalizer(f); o.Deleting && !old.HasFinalizer(f) {
					return nil, fmt.Errorf("%s %q is being deleted, so you cannot add a finalizer", edit.Kind, name)
				}
			}
		case "owner", "plainOwner":
			o.Owners = nil
			if kind, ownerName, ok := strings.Cut(v.Text, "/"); ok {
				owner := e.server.Get(kind, ownerName)
				if owner == nil {
					return nil, fmt.Errorf("the owner %w", e.missing(kind, ownerName))
				}
				o = o.WithOwner(owner, v.Path == "owner")
			}
		default:
			o = withField(o, v.Path, v.Text)
		}
	}
	return o, nil
}

func (e *simulation) checkEdit(edit script.Edit) error {
	if edit.Verb == "create" && e.server.Len()+len(edit.Names) > script.MaxObjects {
		return fmt.Errorf("the simulated API server holds at most %d objects", script.MaxObjects)
	}
	if e.edits >= MaxEdits {
		return fmt.Errorf("kubectl can make at most %d writes in a scenario", MaxEdits)
	}
	for _, name := range e.targets(edit) {
		if _, err := e.edited(edit, name); err != nil {
			return err
		}
	}
	return nil
}

// edit applies an edit that checkEdit has accepted.
func (e *simulation) edit(edit script.Edit) {
	for _, name := range e.targets(edit) {
		o, err := e.edited(edit, name)
		switch {
		case err != nil: // an earlier name in this edit was the owner, and is gone
			continue
		case edit.Verb == "delete":
			e.userWrite(script.Delete, o)
		case edit.Verb == "create":
			e.userWrite(script.Create, o)
		default:
			e.userWrite(script.Update, o)
		}
		if stored := e.server.Get(o.Kind, name); stored != nil && differs(stored, o, apiserver.StatusPrefix) {
			status := *stored
			status.Fields = o.Fields
			e.userWrite(script.UpdateStatus, &status)
		}
	}
	e.resetChains()
}

func differs(a, b object, prefix string) bool { return !slices.Equal(a.Under(prefix), b.Under(prefix)) }

func (e *simulation) userWrite(op script.Op, o object) {
	e.edits++
	e.log(Record{Type: "edit", Verb: string(op), Kind: o.Kind, Name: o.Name, Object: o})
	e.publish(e.send(op, nil, o), version{})
}

func (e *simulation) send(op script.Op, base, o object) apiserver.Response {
	switch op {
	case script.Create:
		return e.server.Create(o)
	case script.Update:
		return e.server.Update(o)
	case script.UpdateStatus:
		return e.server.UpdateStatus(o)
	case script.Patch:
		return e.server.Patch(base, o, false)
	case script.PatchStatus:
		return e.server.PatchStatus(base, o, false)
	}
	return e.server.Delete(o.Kind, o.Name)
}
