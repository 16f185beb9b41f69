package synthetic

import (
	"strings"

	"github.com/informerscope/informerscope/core/trace"
)

// Fetch reads count objects from the API server. A key that ends with a slash lists a namespace.
func (r *Reconcile) Fetch(inf *Informer, key string, count int64) {
	e := trace.Event{Op: trace.ReadSend, Part: inf.server, Key: r.c.p.Rec.Intern(key)}
	if strings.HasSuffix(key, "/") {
		e.After = trace.ReadList
	}
	r.c.p.Emit(trace.Event{Op: trace.ReadDone, Part: inf.server, A: 200, B: count}, r.Emit(e, r.c.readSite), 0)
}

// Write records a successful write from outside any reconcile that sends rv and returns v.
func (inf *Informer) Write(verb uint8, rv int64, v Version) {
	p, key := inf.p, inf.p.Rec.Intern(v.Key)
	sent := p.Emit(trace.Event{Op: trace.WriteSend, Part: inf.server, Key: key, Before: verb, A: rv}, 0, inf.Site)
	p.Emit(trace.Event{Op: trace.WriteDone, Part: inf.server, Key: key, Val: p.Object(v), A: 200}, sent, 0)
}

// StartInformer adds an informer that the reconcile's read created.
func (r *Reconcile) StartInformer(kind string) *Informer {
	return r.c.p.InformerLike(trace.Component{ObjectKind: kind, Site: r.c.readSite})
}
