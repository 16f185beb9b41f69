package analysis

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
)

type objectID uint32

// object is what is known about one UID.
type object struct {
	uid      string
	versions []version // in order of rv
	remover  claim     // the write that removed the object
	deleter  WriteID   // the first delete that returned the object
	removals []ChangeID
}

// claim attributes a change to a write. An exact claim without a write means another client.
type claim struct {
	write      WriteID
	confidence Confidence
}

// offer keeps the stronger claim, or the earlier of two equal claims.
func (c *claim) offer(w WriteID, confidence Confidence) {
	if confidence > c.confidence {
		*c = claim{w, confidence}
	}
}

type version struct {
	rv int64
	claim
	seen   Seq      // when the trace first mentioned it
	change ChangeID // the list of informers' changes, through Change.sibling
	diff   Seq      // by a simulated server
}

// server holds the writes to one resource that cannot be joined by UID and version.
type server struct {
	inFlight []WriteID
	// unidentified holds writes in order of response, by key, generateName prefix or "namespace/".
	unidentified map[string][]WriteID
	objects      map[trace.ID]objectID // by key, for a simulated server
}

// maxInFlight bounds the search among the unanswered writes to one resource.
const maxInFlight = 1024

func (a *Analysis) server(id trace.ComponentID) *server {
	c := &a.components[id]
	if c.server == nil {
		c.server = &server{unidentified: map[string][]WriteID{}, objects: map[trace.ID]objectID{}}
	}
	return c.server
}

// object returns the identity of a trace object, or 0 if it has no UID. It tries likely first.
func (a *Analysis) object(value trace.ID, likely objectID) objectID {
	uid := a.Rec.Object(value).UID
	if uid == a.objects[likely].uid {
		return likely
	}
	id := a.objectOf[uid]
	if id == 0 && uid != "" {
		id = objectID(len(a.objects))
		a.objects, a.objectOf[uid] = append(a.objects, object{uid: uid}), id
	}
	return id
}

func (o *object) search(rv int64) (i int, found bool) {
	switch i = len(o.versions); {
	case i == 0 || o.versions[i-1].rv < rv:
		return i, false
	case o.versions[i-1].rv == rv:
		return i - 1, true
	}
	i = sort.Search(i, func(i int) bool { return o.versions[i].rv >= rv })
	return i, o.versions[i].rv == rv
}

func (a *Analysis) version(id objectID, rv int64) version {
	if i, found := a.objects[id].search(rv); found && rv != 0 {
		return a.objects[id].versions[i]
	}
	return version{}
}

func (a *Analysis) addVersion(id objectID, rv int64) *version {
	o := &a.objects[id]
	i, found := o.search(rv)
	if !found {
		o.versions = append(o.versions, version{})
		copy(o.versions[i+1:], o.versions[i:])
		o.versions[i] = version{rv: rv, seen: a.seq}
	}
	return &o.versions[i]
}

func (a *Analysis) send(e *trace.Event) {
	id := WriteID(len(a.Writes))
	w := Write{Sent: a.seq, Reconcile: a.scopeReconcile(e), Object: e.Key, Site: a.Rec.SiteOf(e.Seq),
		Resource: a.Rec.ComponentOf(e.Part), Verb: e.Before, Subresource: e.Val, SentRV: e.A, flags: e.After}
	if r := &a.Reconciles[w.Reconcile]; w.Reconcile != 0 {
		w.next, r.write = r.write, id
	}
	a.Writes = append(withRoom(a.Writes), w)
	a.setRow(uint32(id))
	if s := a.server(w.Resource); w.flags&trace.WriteDryRun == 0 {
		s.inFlight = append(s.inFlight[max(0, len(s.inFlight)+1-maxInFlight):], id)
	}
}

// commit reads a change on a simulated server, which names its writer.
func (a *Analysis) commit(e *trace.Event) {
	s, id := a.server(a.Rec.ComponentOf(e.Part)), WriteID(a.row(a.cause(), trace.WriteSend))
	if e.Op == trace.ServerPut {
		s.objects[e.Key] = a.object(e.Val, s.objects[e.Key])
	}
	o := s.objects[e.Key]
	if o == 0 {
		return
	}
	a.addVersion(o, e.A).offer(id, Exact)
	if e.Op == trace.ServerDel {
		a.objects[o].remover.offer(id, Exact)
	}
	if w := &a.Writes[id]; id != 0 {
		w.effect, w.confidence, w.object = Changed, Exact, o
	}
}

func (a *Analysis) answer(e *trace.Event) {
	id := WriteID(a.row(a.cause(), trace.WriteSend))
	w := &a.Writes[id]
	if id == 0 || w.Answered != 0 {
		return
	}
	s := a.server(w.Resource)
	if i := slices.Index(s.inFlight, id); i >= 0 {
		s.inFlight = append(s.inFlight[:i], s.inFlight[i+1:]...)
	}
	w.Answered, w.Code, w.Error, w.Object = a.seq, int32(e.A), trace.ID(e.B), cmp.Or(e.Key, w.Object)
	w.RV = trace.Number(a.Rec.Object(e.Val).RV)
	// A write can be stored although the server reports an error of its own. If client-go then repeats
	// the request, the rejection can be that of a write that has already happened.
	unknown := (w.Code >= 500 || w.RetriedCode >= 500) && !w.Injected
	switch {
	case w.effect == Changed: // see commit
	case a.IsFake(w.Resource):
		w.effect, w.confidence = fakeEffect(w, e)
	case w.Code >= 300 && !unknown:
		w.effect, w.confidence = Rejected, Exact
	case w.flags&trace.WriteDryRun != 0:
		w.effect, w.confidence = DryRun, Exact
	case w.Code < 200 || w.Code >= 300:
		w.effect = NoResponse
		a.addUnidentified(id)
	default:
		w.object = a.object(e.Val, 0)
		w.effect, w.confidence = a.accept(id, e)
	}
	if w.effect == Changed && w.object != 0 && w.Reconcile != 0 {
		a.rememberWrite(id)
	}
}

// accept decides what a successful write did, and claims the version or the removal that it produced.
func (a *Analysis) accept(id WriteID, e *trace.Event) (Effect, Confidence) {
	w := &a.Writes[id]
	o, deletes := &a.objects[w.object], w.Verb == trace.VerbDelete
	finalized := !deletes && e.After&trace.WriteFinalized != 0
	switch {
	case w.object == 0, w.Verb == trace.VerbDeleteCollection, w.RV == 0 && !deletes, w.Verb == trace.VerbCreate && w.Subresource != 0:
		w.object = 0
		a.addUnidentified(id)
		return Changed, Probable
	case deletes && w.RV == 0, finalized && !a.outlivesFinalizers(w.Resource):
		// The response does not carry the version of the DELETED event.
		o.remover.offer(id, Exact)
		return Changed, Exact
	}
	v := a.addVersion(w.object, w.RV)
	unchanged := v.seen < w.Sent || w.RV == w.SentRV
	if deletes {
		o.deleter = cmp.Or(o.deleter, id)
	}
	if finalized && (unchanged || w.SentRV == 0) || deletes && !a.Rec.Meta(e.Val).Deleting {
		if o.remover.confidence < Exact {
			o.remover = claim{id, Probable}
		}
		if unchanged {
			return NoOp, Probable
		}
	}
	switch {
	case unchanged:
		return NoOp, Exact
	case w.Verb == trace.VerbCreate, w.Code == 201, w.SentRV != 0 && !deletes:
		v.offer(id, Exact)
		return Changed, Exact
	}
	// A write without a precondition that changes nothing returns the current version. That can be
	// another client's version which the cache has not seen yet.
	v.offer(id, Probable)
	return Changed, Probable
}

// Revealed returns the version in the response to a write, or 0. If the write removed the object, it returns the
// object's last version.
func (a *Analysis) Revealed(id WriteID) (rv int64, removed bool) {
	w := &a.Writes[id]
	o := &a.objects[w.object]
	if w.object == 0 || w.Answered == 0 || len(o.versions) == 0 {
		return 0, false
	}
	isOnlyDelete := o.deleter == id && o.remover.write == id // a later one would show that the object survived
	deletedAtOnce := isOnlyDelete && !a.Rec.Meta(a.Event(w.Answered).Val).Deleting
	if deletedAtOnce || o.remover == (claim{id, Exact}) {
		return o.versions[len(o.versions)-1].rv, true
	}
	return w.RV, false
}

// Remover returns the write whose response showed that the object of a change was removed, or 0.
func (a *Analysis) Remover(id ChangeID) WriteID {
	write := a.objects[a.Changes[id].object].remover.write
	if _, removed := a.Revealed(write); removed {
		return write
	}
	return 0
}

// outlivesFinalizers reports whether an object can be terminating without metadata.finalizers.
func (a *Analysis) outlivesFinalizers(resource trace.ComponentID) bool {
	name := a.Rec.Components()[resource].Resource
	return name == "pods" || name == "namespaces"
}

func (a *Analysis) addUnidentified(id WriteID) {
	w := &a.Writes[id]
	if s := a.server(w.Resource); a.Rec.Text(w.Subresource) != "token" { // changes no object
		name := a.target(w)
		s.unidentified[name] = append(s.unidentified[name], id)
	}
}

// target returns the key that a write addresses, or the prefix of the keys.
func (a *Analysis) target(w *Write) string {
	name := a.Rec.Text(w.Object)
	if w.Verb == trace.VerbDeleteCollection && name != "" && !strings.HasSuffix(name, "/") {
		return name + "/"
	}
	return name
}
