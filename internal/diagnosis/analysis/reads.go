package analysis

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
)

// childSlot is where a controller keeps a key's last create, or last other write, of a resource.
func childSlot(k KeyID, resource trace.ComponentID, create bool) uint64 {
	slot := pair(uint32(k), uint32(resource)<<1)
	if create {
		slot++
	}
	return slot
}

// rememberWrite notes a completed write, which later reads are expected to see.
func (a *Analysis) rememberWrite(id WriteID) {
	w := &a.Writes[id]
	k := a.Reconciles[w.Reconcile].Key
	c := &a.Controllers[a.Keys[k].Controller]
	if c.written == nil {
		c.written, c.children = map[uint64]uint32{}, map[uint64]uint32{}
	}
	c.written[pair(uint32(w.Resource), uint32(w.Object))] = uint32(id)
	// Parallel writes can be answered out of order.
	if slot := childSlot(k, w.Resource, w.Verb == trace.VerbCreate); w.RV == 0 || w.RV >= a.Writes[c.children[slot]].RV {
		c.children[slot] = uint32(id)
	}
}

func (a *Analysis) read(e *trace.Event) {
	id := a.scopeReconcile(e)
	if id == 0 {
		return
	}
	r, inf := &a.Reconciles[id], a.informer(e.Part)
	c, resource := &a.Controllers[a.Keys[r.Key].Controller], a.ResourceOf(inf.id)
	read := Read{Seq: a.seq, Reconcile: id, Informer: inf.id, Object: e.Key, Site: a.Rec.SiteOf(e.Seq), RV: e.A, next: r.read}
	if !slices.Contains(c.Caches, inf.id) {
		c.Caches = append(c.Caches, inf.id)
	}
	storeRV := cmp.Or(e.B, inf.rv)
	if e.Op == trace.CacheList {
		read.List, read.Object, read.Count, read.RV = true, e.Val, int32(e.A), storeRV
		for _, create := range [...]bool{false, true} {
			if w := WriteID(c.children[childSlot(r.Key, resource, create)]); a.lacks(inf, storeRV, w) && a.inNamespace(w, a.Rec.Text(e.Key)) {
				read.Missed = w
			}
		}
	} else {
		w := WriteID(c.written[pair(uint32(resource), uint32(e.Key))])
		if e.A != 0 || e.Val != 0 {
			read.Count = 1
		}
		if e.A != 0 && e.A < a.Writes[w].RV || a.lacks(inf, max(storeRV, e.A), w) {
			read.Missed = w
		}
	}
	r.read = ReadID(len(a.Reads))
	a.Reads = append(withRoom(a.Reads), read)
}

func (a *Analysis) liveRead(e *trace.Event, list bool) {
	id := a.scopeReconcile(e)
	if id == 0 {
		return
	}
	r := &a.Reconciles[id]
	read := Read{Seq: a.seq, Reconcile: id, Informer: a.Rec.ComponentOf(e.Part), List: list, Live: true, Object: e.Key, Site: a.Rec.SiteOf(e.Seq),
		Count: int32(e.A), next: r.read}
	if !list {
		read.Count, read.RV = int32(min(e.A, 1)), e.A
	}
	r.read, a.Reads = ReadID(len(a.Reads)), append(withRoom(a.Reads), read)
}

// lacks reports whether an informer's cache does not reflect a write yet.
func (a *Analysis) lacks(inf *informer, storeRV int64, id WriteID) bool {
	if id == 0 {
		return false
	}
	w := &a.Writes[id]
	cached := &a.Changes[inf.latest[w.Object]]
	if a.objects[w.object].remover == (claim{id, Exact}) {
		return cached.object == w.object && cached.Type != Deleted
	}
	return max(storeRV, cached.RV) < w.RV && (cached.object != w.object || cached.Type != Deleted) &&
		a.inNamespace(id, a.Rec.Components()[inf.id].Namespace)
}

func (a *Analysis) inNamespace(w WriteID, namespace string) bool {
	its, _, _ := strings.Cut(a.Rec.Text(a.Writes[w].Object), "/")
	return namespace == "" || its == namespace
}

// Stale reports whether a read returned data older than the controller's own completed write. A write
// that an informer's selector excludes does not count.
func (a *Analysis) Stale(id ReadID) bool {
	read := &a.Reads[id]
	if read.Missed == 0 || a.Rec.Components()[read.Informer].Selector == "" || !read.List && read.Count > 0 {
		return read.Missed != 0
	}
	return slices.ContainsFunc(a.ChangesOf(read.Missed), func(c ChangeID) bool { return a.Changes[c].Informer == read.Informer })
}
