package engine

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/controlloop/apiserver"
	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/core/lookup"
	"github.com/informerscope/informerscope/core/trace"
)

// complete continues after a client call. A response without a Reason is a success.
func (w *worker) complete(s *script.Stmt, r apiserver.Response) {
	w.throttling = throttling{}
	switch {
	case s.Try:
		w.err = r
		w.advance()
	case r.Reason == "":
		w.advance()
	case s.Op == script.Get && s.X == nil && r.Reason == apiserver.NotFound:
		w.returnFrom(s, script.Result{})
	default:
		w.err = r
		w.returnFrom(s, script.Result{Err: true})
	}
}

// admit returns the failure of a request that does not reach the server's storage.
func (w *worker) admit(request, kind, name string) apiserver.Response {
	if name == "" && request != "list" && request != "create" {
		return apiserver.Response{Reason: apiserver.Invalid, Message: "resource name may not be empty"}
	}
	if w.e.terminating {
		return apiserver.Response{Reason: "Canceled", Message: "context canceled"}
	}
	if w.tooLate || w.deadline != 0 && w.e.now() >= w.deadline {
		return apiserver.Response{Reason: "Timeout", Message: "context deadline exceeded"}
	}
	if r := w.e.resource(kind); r.forbids(request) {
		return r.denial(request)
	}
	return apiserver.Response{}
}

// awaitSync blocks the worker if the informer has not synced. It returns the failure of a wait that timed out.
func (w *worker) awaitSync(f *informer, name string) (r apiserver.Response) {
	switch {
	case w.blockedOn != nil:
		if w.unblocks() == 0 {
			r = apiserver.Response{Reason: "Timeout", Message: "Timeout: failed waiting for *v1." + f.kind + " Informer to sync"}
		}
		w.blockedOn = nil
		note(f.storeTap, trace.CacheWait, name, r.Message, 1, 0)
	case !f.shared.Synced():
		w.blockedOn, w.since = f, w.e.now()
		note(f.storeTap, trace.CacheWait, name, "", 0, 0)
		w.log(Record{Type: "wait", Verb: string(w.at.Op), Kind: f.kind, Name: name})
	}
	return r
}

func (w *worker) read(s *script.Stmt) {
	e := w.e
	record := Record{Type: "read", Verb: string(s.Op), Kind: s.Kind}
	if s.Op == script.Get {
		if record.Name = w.key.name; s.X != nil {
			record.Name = w.eval(s.X)
		}
	}
	var f *informer // nil for a read from the API server
	var r apiserver.Response
	if s.Live || e.variant.Cache(s.Kind).Disabled {
		r = w.admit(strings.ToLower(record.Verb), s.Kind, record.Name)
	} else {
		f = e.informer(s.Kind)
		if r = w.awaitSync(f, record.Name); w.blockedOn != nil {
			return
		}
	}
	v := w.bind(s.Var, &apiserver.Object{Kind: s.Kind})
	switch {
	case r.Reason != "":
	case s.Indexed && e.variant.Cache(s.Kind).Index != s.Path:
		r = apiserver.Response{Reason: NoIndex, Message: "Index with name " + fieldIndex(s.Path) + " does not exist"}
		lookup.Record(f.storeTap, lookup.Query{Index: fieldIndex(s.Path), Value: w.eval(s.X)}, lookup.Result{NoIndex: true})
	case s.Op == script.List:
		w.list(s, f, v)
		record.Outcome = strconv.Itoa(len(v.items))
	default:
		if r = w.get(s.Kind, record.Name, f); r.Object != nil {
			w.bind(s.Var, r.Object)
		}
		if record.Outcome = "ok"; r.Object != e.server.Get(s.Kind, record.Name) {
			record.Outcome = "stale"
		}
	}
	if f == nil {
		if r.Reason == "" {
			r.Code = 200
		}
		annotate(e.resource(s.Kind).tap, record.Name, "APIReader."+record.Verb, v.object.RV+int64(len(v.items)), int64(r.Code))
	}
	record.Outcome, record.Object = cmp.Or(r.Reason, record.Outcome), r.Object
	w.log(record)
	w.auditRead(s, f, record.Name, r)
	w.complete(s, r)
}

func (w *worker) get(kind, name string, f *informer) apiserver.Response {
	o := w.e.server.Get(kind, name)
	if f != nil {
		event := w.e.emit(f.storeTap, trace.CacheGet, name)
		event.B = trace.Number(f.store.RV())
		if o, _ = f.store.Get(name); o != nil {
			event.A, event.Val = o.RV, w.e.ref(o)
		}
	}
	if o == nil {
		return apiserver.Response{Code: 404, Reason: apiserver.NotFound, Message: kind + " " + strconv.Quote(name) + " not found"}
	}
	return apiserver.Response{Object: o}
}

func (w *worker) list(s *script.Stmt, f *informer, v *variable) {
	match, selector, want := func(object) bool { return true }, "", ""
	if s.Owner != "" {
		owner := w.variable(s.Owner).object
		want, selector = owner.UID, "owner="+owner.Name
		match = func(o object) bool { return want != "" && ownerUID(o) == want }
	} else if s.X != nil {
		want = w.eval(s.X)
		match, selector = func(o object) bool { return field(o, s.Path) == want }, strings.TrimPrefix(s.Path, "labels.")+"="+want
	}
	switch {
	case f == nil:
		v.items = w.e.server.List(s.Kind, nil)
	case s.Indexed:
		cache := w.e.variant.Cache(s.Kind)
		match = func(o object) bool { return slices.Contains(cache.IndexValues(field(o, s.Path)), want) }
		v.items = f.store.AppendUnder(nil, fieldIndex(s.Path), want)
	case s.Owner == "":
		v.items = f.store.List()
	default:
		for _, child := range f.children[want].List("") {
			o, _ := f.store.Get(child.Name)
			v.items = append(v.items, o)
		}
	}
	v.items = w.e.matching(v.items, match)
	w.auditList(f, v, match)
	if f != nil {
		note(f.storeTap, trace.CacheList, "", selector, int64(len(v.items)), trace.Number(f.store.RV()))
		f.recordList(s, want, selector, v.items)
	}
}

// newObject returns the object of a Create or Apply statement, or nil if the reconcile was aborted.
func (w *worker) newObject(s *script.Stmt) object {
	o := &apiserver.Object{Kind: s.Kind, Name: w.eval(s.X)}
	if s.Generate {
		o.Name, o.GenerateName = "", o.Name
	}
	for _, f := range s.Fields {
		value := w.eval(f.X)
		if !w.fits(s, value) {
			return nil
		}
		o = withField(o, f.Path, value)
	}
	if s.Owner != "" {
		o = o.WithOwner(w.variable(s.Owner).object, !s.PlainOwner)
	}
	return o
}

func (w *worker) write(s *script.Stmt) {
	v := &variable{}
	if !s.Builds() {
		v = w.variable(s.Var)
	} else if v.object = w.newObject(s); v.object == nil {
		return
	}
	if s.Expect {
		w.key.expect(s.Op, 1)
	}
	name, r := w.request(s, v)
	if s.Expect && r.Reason != "" {
		w.key.expect(s.Op, -1)
	}
	outcome := cmp.Or(r.Reason, "ok")
	if outcome == "ok" && r.NoOp() {
		outcome = "noop"
	} else if outcome == apiserver.Conflict {
		w.c.conflicts++
	}
	w.log(Record{Type: "write", Verb: string(s.Op), Kind: s.Kind, Name: name, Outcome: outcome, Object: r.Object})
	w.auditWrite(s, v, r)
	if r.Reason == "" && !s.Builds() && s.Op != script.Delete {
		w.bind(s.Var, r.Object)
	}
	w.complete(s, r)
}

// request sends a write and returns the object's final name and the response.
func (w *worker) request(s *script.Stmt, v *variable) (string, apiserver.Response) {
	e, o := w.e, v.object
	tap, name := e.resource(s.Kind).tap, cmp.Or(o.Name, o.GenerateName)
	send := e.emit(tap, trace.WriteSend, name)
	switch s.Op {
	case script.Create:
		send.Before = trace.VerbCreate
	case script.Update, script.UpdateStatus:
		send.Before, send.A = trace.VerbUpdate, o.RV
	case script.Apply:
		send.Before = trace.VerbApply
	case script.Delete:
		send.Before = trace.VerbDelete
	default:
		send.Before = trace.VerbPatch
	}
	verb, status := strings.CutPrefix(string(s.Op), "Status.")
	if status {
		send.Val = tap.Intern("status")
	}
	valid := script.ValidName(name)
	if s.Generate {
		send.After, valid = trace.WriteGenerateName, script.ValidName(name+"00000")
	}
	e.rec.Cause = e.rec.Len()
	w.traceWait(tap)

	if s.Op == script.Apply {
		verb = "patch"
	}
	r := w.admit(strings.ToLower(verb), s.Kind, name)
	switch {
	case r.Reason != "":
	case s.Builds() && !valid:
		r = apiserver.Response{Code: 422, Reason: apiserver.Invalid, Message: strconv.Quote(name) + " is not a valid name"}
	case s.Builds() && e.server.Len() >= script.MaxObjects:
		r = apiserver.Response{Code: 403, Reason: "Forbidden", Message: "exceeded quota: the simulated API server is full"}
	default:
		if s.Op == script.Apply {
			r = e.server.Apply(o, w.c.Name, s.Force)
		} else {
			r = e.send(s.Op, v.base, o)
		}
		e.publish(r, version{author: w.c.Name, chain: w.chain + 1, origin: w.key})
	}
	if r.Object != nil {
		name = r.Object.Name
	}
	done := e.emit(tap, trace.WriteDone, name)
	done.A, done.Val, done.B = int64(r.Code), e.ref(r.Object), int64(tap.Intern(r.Message))
	if r.Object != nil && r.Object.Deleting && len(r.Object.Finalizers) == 0 {
		done.After = trace.WriteFinalized
	}
	e.rec.Cause = w.scope
	return name, r
}
