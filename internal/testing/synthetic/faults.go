package synthetic

import "github.com/informerscope/informerscope/core/trace"

// Provoke records the plan of run --provoke with both faults.
func (p *Process) Provoke(command, server string) {
	p.Emit(trace.Event{Op: trace.FaultPlan, A: 2, Val: p.Rec.Intern(server)}, 0, 0)
	p.Emit(trace.Event{Op: trace.FaultPlan, A: 1, Val: p.Rec.Intern(command), After: trace.FaultStale | trace.FaultErrors}, 0, 0)
}

// InjectError records a write that gets an injected 500.
func (r *Reconcile) InjectError(inf *Informer, q Request) {
	respond := r.Send(inf, q)
	r.c.p.Emit(trace.Event{Op: trace.FaultInject, Part: r.c.Queue, Key: r.key, After: trace.FaultErrors}, r.c.p.Rec.Len(), r.c.writeSite)
	respond(500, Version{}, 0)
}

// Hold makes the reconcile's next write start a hold, which runs its key again. The caller keeps the events
// back, and calls release before it delivers them.
func (r *Reconcile) Hold() (release func()) {
	p, inject := r.c.p, uint64(0)
	r.onSend = func(sent uint64) {
		inject, r.onSend = p.Emit(trace.Event{Op: trace.FaultInject, Part: r.c.Queue, Key: r.key, After: trace.FaultStale}, sent, r.c.writeSite), nil
		r.c.enqueue(p.Rec.Text(r.key), inject, 0)
	}
	return func() { p.Emit(trace.Event{Op: trace.FaultRelease, A: 1}, inject, 0) }
}
