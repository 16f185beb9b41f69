package engine

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/controlloop/apiserver"
	"github.com/informerscope/informerscope/core/trace"
)

func (e *simulation) addComponent(c trace.Component) trace.ComponentID {
	if e.cfg.Audit {
		return 0
	}
	kind := apiserver.KindOf(c.ObjectKind)
	c.Resource = kind.Resource()
	if group, _, ok := strings.Cut(kind.APIVersion, "/"); ok {
		c.Resource += "." + group
	}
	if declared := e.Program().Kind(c.ObjectKind); declared != nil && declared.External {
		c.Cluster = "external"
	}
	return e.rec.AddComponent(c)
}

func (e *simulation) addPart(c trace.ComponentID, name, kind string) trace.Tap {
	if e.cfg.Audit {
		return trace.Tap{}
	}
	return e.rec.AddPartTo(c, name, kind)
}

// emit records a transition of one event. The result is never nil, and is valid until the next event.
func (e *simulation) emit(tap trace.Tap, op trace.Op, key string) *trace.Event {
	if !tap.On() {
		return &e.discarded
	}
	tap.Begin()
	return tap.Emit(op, tap.Intern(key))
}

func note(tap trace.Tap, op trace.Op, key, text string, a, b int64) {
	tap.Begin()
	tap.Note(op, tap.Intern(key), text, a, b)
}

func annotate(tap trace.Tap, key, text string, a, b int64) {
	note(tap, trace.Annotation, key, text, a, b)
}

func rvText(o object) string { return strconv.FormatInt(o.RV, 10) }

// ref returns the object's ID in the trace.
func (e *simulation) ref(o object) trace.ID {
	if o == nil || e.cfg.Audit {
		return 0
	}
	if id, ok := e.refs[o]; ok && e.rec.Knows(id) {
		return id
	}
	var body strings.Builder
	for _, owner := range o.Owners {
		if !owner.Controller { // Meta has the controlling owner
			body.WriteString("ownerReferences: " + owner.Name + "\n")
		}
	}
	for _, f := range o.Fields {
		body.WriteString(strings.TrimPrefix(f.Path, "metadata.") + ": " + f.Value + "\n")
	}
	if len(o.Finalizers) > 0 {
		body.WriteString("finalizers: " + field(o, "finalizers") + "\n")
	}
	id := e.rec.AddObject(trace.Object{Key: o.Name, UID: o.UID, RV: rvText(o), Node: field(o, "spec.nodeName"), Body: body.String()})
	owner, _ := o.Controller()
	e.rec.SetMeta(id, trace.Meta{Generation: o.Generation, Deleting: o.Deleting,
		OwnerKind: e.rec.Intern(owner.Kind), OwnerName: e.rec.Intern(owner.Name), OwnerUID: e.rec.Intern(owner.UID)})
	e.refs[o] = id
	return id
}

// traceChange records a change on the API server.
func (e *simulation) traceChange(change apiserver.Event) {
	o, old := change.Object, change.Old
	tap := e.resource(o.Kind).tap
	if !tap.On() {
		return
	}
	e.countChange(old, o)
	if change.Type == apiserver.Deleted {
		e.changes++
		e.emit(tap, trace.ServerDel, o.Name).A = o.RV
		e.deletions[o.UID] = e.rec.Len()
		return
	}
	put := e.emit(tap, trace.ServerPut, o.Name)
	if put.A, put.Val = o.RV, e.ref(o); old == nil {
		return
	}
	put.B = old.RV
	var diff trace.Diff
	for _, path := range apiserver.Changed(old, o) {
		short, meta := strings.CutPrefix(path, "metadata.")
		c := trace.Change{Path: strings.SplitN(short, ".", 2), Old: field(old, short), New: field(o, short)}
		if meta {
			c.Path = append([]string{"metadata"}, c.Path...)
		}
		if c.Old == "" {
			c.Kind = "added"
		} else if c.New == "" {
			c.Kind = "removed"
		}
		diff.Changes = append(diff.Changes, c)
	}
	event := e.emit(tap, trace.ObjectDiff, o.Name)
	event.Val, event.A, event.B = e.ref(o), e.rec.AddDiff(diff), old.RV
	e.rec.Link(event.Seq, event.Seq-1, 0)
}

// site returns the place in the controller's Go listing that corresponds to a line of the scenario.
func (c *controller) site(function string, line int) trace.ID {
	if c.listing == nil {
		return 0
	}
	if c.sites[line] == 0 {
		c.sites[line] = c.rec.AddSite(trace.Frame{Func: "(*" + c.listing.Type + ")." + function, File: c.listing.Name, Line: max(c.listing.LineOf(line), 1)})
	}
	return c.sites[line]
}
