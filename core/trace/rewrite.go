package trace

import "slices"

// Rewrite returns an unbounded copy of the trace in which replace has mapped every non-empty string
// that can come from a user's program or cluster. The role of a string is "key", "uid", "owner", "node",
// "body", "name" (of a component or part), "namespace", "selector", "cluster", "mapper", "predicate",
// "path", "value", "manager", "func", "file", "program", "resource", "kind", "actor", "rv", "error",
// "module", "finalizers", "status", "hash" or "call", or else Info.Val of the event's op.
func (r *Recorder) Rewrite(replace func(role, text string) string) *Recorder {
	w := rewriter{from: r, to: New(0), replace: replace, texts: map[string]map[ID]ID{}, objects: map[ID]ID{0: 0}, diffs: map[ID]ID{0: 0}}
	w.tables()
	for e := range r.Range(1, r.Len()) {
		l := r.linkOf(e.Seq)
		seq := w.to.Append(w.event(e))
		w.to.Link(seq, seq-uint64(l.back), l.site)
	}
	return w.to
}

type rewriter struct {
	from, to       *Recorder
	replace        func(role, text string) string
	texts          map[string]map[ID]ID // by role
	objects, diffs map[ID]ID
}

func (w *rewriter) str(role, s string) string {
	if s == "" {
		return ""
	}
	return w.replace(role, s)
}

func (w *rewriter) strs(role string, list []string) []string {
	list = slices.Clone(list)
	for i, s := range list {
		list[i] = w.str(role, s)
	}
	return list
}

func (w *rewriter) tables() {
	from, to := w.from, w.to
	to.Process, to.actors = from.Process, w.strs("actor", from.actors)
	to.Process.Program, to.Process.Module = w.str("program", from.Process.Program), w.str("module", from.Process.Module)
	for _, site := range from.sites {
		var frames []Frame
		for _, f := range site {
			frames = append(frames, Frame{w.str("func", f.Func), w.str("file", f.File), f.Line})
		}
		if id := to.AddSite(frames...); from.Code(id) != nil {
			to.SetCode(id, w.code(*from.Code(id)))
		}
	}
	for _, c := range from.Components()[1:] {
		c.Name, c.Cluster = w.str("name", c.Name), w.str("cluster", c.Cluster)
		c.Namespace, c.Selector = w.str("namespace", c.Namespace), w.str("selector", c.Selector)
		c.Resource, c.ObjectKind = w.str("resource", c.Resource), w.str("kind", c.ObjectKind)
		to.AddComponent(c)
	}
	for i, p := range from.parts[1:] {
		to.AddPartTo(from.ComponentOf(uint16(i+1)), w.str("name", p.Name), p.Kind)
	}
	for _, e := range from.edges {
		e.Mapper, e.Predicates = w.str("mapper", e.Mapper), w.strs("predicate", e.Predicates)
		to.AddEdge(e)
	}
}

func (w *rewriter) text(role string, id ID) ID {
	copied, ok := w.texts[role][id]
	if ok || id == 0 {
		return copied
	}
	if text := w.from.Text(id); w.from.ids[text] == id {
		copied = w.to.Intern(w.str(role, text))
	} else {
		copied = w.to.Fresh(w.str(role, text))
	}
	if w.texts[role] == nil {
		w.texts[role] = map[ID]ID{}
	}
	w.texts[role][id] = copied
	return copied
}

func (w *rewriter) object(id ID) ID {
	if copied, ok := w.objects[id]; ok {
		return copied
	}
	o := w.from.Object(id)
	copied := w.to.AddObject(Object{w.str("key", o.Key), w.str("uid", o.UID), w.str("rv", o.RV), w.str("node", o.Node), w.str("body", o.Body)})
	owner := w.from.Owner(id)
	w.to.SetOwner(copied, Owner{w.str("kind", owner.Kind), w.str("owner", owner.Name)})
	if m := w.from.Meta(id); m != (Meta{}) {
		m.OwnerKind, m.OwnerName, m.OwnerUID = w.text("kind", m.OwnerKind), w.text("owner", m.OwnerName), w.text("uid", m.OwnerUID)
		m.Finalizers, m.Status = w.text("finalizers", m.Finalizers), w.text("status", m.Status)
		w.to.SetMeta(copied, m)
	}
	w.objects[id] = copied
	return copied
}

func (w *rewriter) diff(n int64) int64 {
	if _, ok := w.diffs[ID(n)]; !ok {
		old := w.from.Diff(n)
		d := Diff{Incomplete: w.str("reason", old.Incomplete)}
		for _, c := range old.Changes {
			c.Path, c.Old, c.New, c.Manager = w.strs("path", c.Path), w.str("value", c.Old), w.str("value", c.New), w.str("manager", c.Manager)
			d.Changes = append(d.Changes, c)
		}
		w.diffs[ID(n)] = ID(w.to.AddDiff(d))
	}
	return int64(w.diffs[ID(n)])
}

func (w *rewriter) event(e Event) Event {
	e.Key = w.text("key", e.Key)
	switch info := e.Op.info(); {
	case info.Object:
		e.Val = w.object(e.Val)
	case e.Op == ReflListed && e.Code() != 0:
		e.Val = w.text("error", e.Val)
	default:
		e.Val = w.text(info.Val, e.Val)
	}
	switch {
	case e.Op == WriteDone:
		e.B = int64(w.text("error", ID(e.B)))
	case e.Op.hasDiff():
		e.A = w.diff(e.A)
	case e.Op.Lists():
		var refs []Ref
		for _, ref := range w.from.Refs(&e) {
			refs = append(refs, Ref{w.text("key", ref.Key), w.object(ref.Object)})
		}
		e.A = w.to.AddList(refs)
	}
	return e
}
