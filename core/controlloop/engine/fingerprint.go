package engine

import (
	"strconv"

	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/trace"
)

// Fingerprint encodes everything that affects the rest of a run, including all that a predicate or a
// reconciler can read. Times are relative unless a reconciler reads the clock. Scripts cannot read a
// resourceVersion, so each is replaced by its position among the versions of its object.
func (e *simulation) Fingerprint() []byte {
	p := &printer{e: e, b: e.server.AppendFingerprint(make([]byte, 0, 2048))}
	p.texts(e.variant.Name)
	p.flags(e.running, e.looping != nil)
	if e.readsClock {
		p.numbers(e.now(), e.stamp)
	}
	if e.running && !e.Synced() {
		p.time(e.startedAt + cacheSyncTimeout)
	}
	if e.terminating {
		p.texts("terminating")
		p.time(e.terminatedAt + gracefulShutdownTimeout)
	}
	for _, b := range e.buckets {
		p.texts(b.kind)
		p.flags(b.list, b.live)
		p.time(b.fullAt)
	}
	for _, o := range e.server.List("", nil) {
		p.numbers(int64(e.versions[o.RV].revision))
	}
	for _, r := range e.resources {
		p.texts(r.kind)
		p.numbers(r.lag, int64(r.forbidden))
	}
	for _, f := range e.informers {
		p.informer(f)
	}
	for _, c := range e.controllers {
		p.controller(c)
	}
	return p.b
}

type printer struct {
	e *simulation
	b []byte
}

func (p *printer) texts(texts ...string) {
	for _, s := range texts {
		p.b = append(append(p.b, s...), 0)
	}
	p.b = append(p.b, '\n')
}

func (p *printer) numbers(numbers ...int64) {
	for _, n := range numbers {
		p.b = append(strconv.AppendInt(p.b, n, 10), ' ')
	}
}

func (p *printer) flags(flags ...bool) {
	for _, f := range flags {
		p.b = strconv.AppendBool(p.b, f)
	}
}

func (p *printer) time(at int64) { p.numbers(max(at-p.e.now(), 0)) }

func (p *printer) objects(objects ...object) {
	for _, o := range objects {
		if p.b = o.AppendFingerprint(p.b); o != nil {
			p.numbers(int64(p.e.versions[o.RV].revision))
		}
	}
	p.texts()
}

func (p *printer) informer(f *informer) {
	p.texts(f.kind)
	p.flags(f.watching, f.shared.Synced())
	p.time(f.retryAt)
	p.time(f.resyncAt)
	if f.reflector != nil && !f.watching {
		p.texts(f.reflector.Rest(p.e.now()))
	}
	for _, event := range f.pending {
		v := p.e.versions[event.Object.RV]
		p.texts(string(event.Type), v.author)
		p.time(v.at + f.lag)
		p.objects(event.Object)
	}
	f.fifo.Items(func(_ string, d machine.Delta[object]) {
		if p.texts(d.Type.String()); d.Obj != nil {
			p.texts(p.e.versions[d.Obj.RV].author)
		}
		p.objects(d.Obj)
		p.objects(d.List...)
	})
	p.objects(f.store.List()...)
	for _, h := range f.handlers {
		p.texts("handler")
		h.listener.Each(func(n *machine.Note[object]) {
			p.flags(n.Initial)
			p.objects(n.Old, n.New)
		})
	}
}

func (p *printer) controller(c *controller) {
	p.texts(c.entries(trace.Queued)...)
	p.texts(c.entries(trace.Dirty)...)
	for _, d := range c.delayed() {
		p.texts(trace.Ranked(d.Key, int64(d.Priority)))
		p.time(d.Due)
	}
	if c.bucket != nil {
		p.numbers(c.bucket.Token() - p.e.now())
	}
	counts := script.Uses(c.Body, "attempt")
	for _, name := range c.keyNames() {
		k := c.keys[name]
		p.texts(name)
		p.numbers(int64(c.limiter.NumRequeues(name)), int64(k.creates), int64(k.deletes), int64(min(k.requeues, MaxRequeues)))
		if p.objects(k.unchecked); counts {
			p.numbers(int64(k.reconciles))
		}
	}
	for _, w := range c.workers {
		if p.texts(w.name); w.key != nil {
			p.worker(w)
		}
	}
}

func (p *printer) worker(w *worker) {
	at, what, _ := w.next()
	p.texts(w.key.name, what, w.err.Reason, w.freshReason, w.culprit, w.at.Result.Error)
	p.numbers(int64(w.priority), int64(w.at.Line))
	p.flags(w.at.Result.Err, w.checked, w.sendAt != 0)
	p.objects(w.unchecked)
	if w.at.Op == script.Return {
		return // variables no longer matter
	}
	p.time(at)
	p.time(w.deadline)
	if w.blockedOn != nil {
		p.numbers((p.e.now() - w.since) % syncPoll)
	}
	for _, f := range w.stack {
		p.numbers(int64(f.next), int64(f.i), int64(f.count), int64(f.freshCount))
		p.flags(f.misled)
		p.objects(f.items...)
	}
	for _, v := range w.variables {
		p.texts(v.name)
		p.objects(v.object, v.base, v.fresh)
		p.objects(v.items...)
		p.numbers(int64(v.freshLen))
		p.flags(v.derived)
	}
}
