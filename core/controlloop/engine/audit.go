package engine

import (
	"slices"

	"github.com/informerscope/informerscope/core/controlloop/apiserver"
	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/core/machine"
)

// Almost every controller can read a cache that lacks its own last write, and usually nothing comes of
// it. To find the reads that do harm, an audit evaluates each expression twice: with the values that
// the reconciler read, and with "fresh" values that include the controller's undelivered writes.

// Problem is a kind of Finding.
type Problem int

// The problems.
const (
	StaleRead Problem = iota + 1 // Detail is an error reason, or "a lost update"
	Duplicate                    // Detail is the child's kind
	Loop                         // Detail is "retry" for a key that is retried forever
	Stuck                        // Detail is where
)

// Finding is a problem that an audit found.
type Finding struct {
	Problem                    Problem
	Controller, Object, Detail string
}

// Limits of an audit.
const (
	// MaxRequeues is how many expired delays of a key count as progress. Later ones are periodic.
	MaxRequeues = 3
	// MaxFailures is how many failures in a row count as failing forever.
	MaxFailures = 20
)

// audit is the part of a reconcile's state that only audits use.
type audit struct {
	freshReason string // the error of the last try, with fresh values
	culprit     string // the object whose stale version caused err
	checked     bool   // the reconciler has listed objects or branched
	unchecked   object // a child that it created before that
}

func (e *simulation) find(f Finding) {
	if e.cfg.Audit {
		e.findings = append(e.findings, f)
	}
}

// Findings returns the problems found since the last call.
func (e *simulation) Findings() []Finding {
	found := e.findings
	e.findings = nil
	return found
}

// Chain returns the longest run of reconciles that triggered each other since the user's last write.
func (e *simulation) Chain() int { return e.deepest }

// Unsettled returns the loops, endless retries and blocked workers in the current state.
func (e *simulation) Unsettled() (found []Finding) {
	if k := e.looping; k != nil {
		return []Finding{{Problem: Loop, Controller: k.controller.Name, Object: k.name}}
	}
	for _, c := range e.controllers {
		for _, key := range c.keyNames() {
			if c.limiter.NumRequeues(key) >= MaxFailures {
				found = append(found, Finding{Loop, c.Name, key, "retry"})
			}
		}
		for _, w := range c.workers {
			if f := w.blockedOn; f != nil && !f.watching && f.forbids("list") && w.deadline == 0 {
				found = append(found, Finding{Stuck, c.Name, w.key.name, "processing"})
			}
		}
	}
	return found
}

// Retrying reports whether a key is in backoff and has failed fewer than MaxFailures times in a row.
func (e *simulation) Retrying() bool {
	for _, c := range e.controllers {
		for _, d := range c.delayed() {
			if n := c.limiter.NumRequeues(d.Key); n > 0 && n < MaxFailures {
				return true
			}
		}
	}
	return false
}

func (c *controller) onlyRepeats() bool {
	for _, d := range c.delayed() {
		if c.key(d.Key).requeues < MaxRequeues {
			return false
		}
	}
	return true
}

// ownWrites calls visit, oldest first, for the controller's writes that have not reached the cache.
func (w *worker) ownWrites(f *informer, visit func(o object, deleted bool)) {
	if f == nil || !w.e.cfg.Audit {
		return
	}
	own := func(o object, deleted bool) {
		if o != nil && w.e.versions[o.RV].author == w.c.Name {
			visit(o, deleted)
		}
	}
	f.fifo.Items(func(_ string, d machine.Delta[object]) {
		if d.Type != machine.Sync {
			own(d.Obj, d.Type == machine.Deleted)
		}
	})
	for _, event := range f.pending {
		own(event.Object, event.Type == apiserver.Deleted)
	}
}

// ownVersion returns the controller's own undelivered version of read, if that is newer.
func (w *worker) ownVersion(read object) (fresh object) {
	w.ownWrites(w.e.findInformer(read.Kind), func(o object, _ bool) {
		if o.Name == read.Name && o.RV > read.RV {
			fresh = o
		}
	})
	return fresh
}

func (w *worker) auditRead(s *script.Stmt, f *informer, name string, r apiserver.Response) {
	reason := r.Reason
	w.ownWrites(f, func(o object, deleted bool) {
		if o.Name != name {
			return
		}
		if w.variable(s.Var).fresh, reason = o, ""; deleted {
			reason = apiserver.NotFound
		}
	})
	w.auditError(s, name, r.Reason, reason, r.Reason != "" && reason == "")
}

func (w *worker) auditError(s *script.Stmt, name, reason, freshReason string, stale bool) {
	if !s.Try && reason == "" {
		return
	}
	if w.freshReason, w.culprit = freshReason, ""; stale {
		w.culprit = s.Kind + "/" + name
	}
}

func (w *worker) auditList(f *informer, v *variable, match func(object) bool) {
	if !w.e.cfg.Audit {
		return
	}
	listed := names(v.items)
	w.ownWrites(f, func(o object, deleted bool) {
		listed = slices.DeleteFunc(listed, func(name string) bool { return name == o.Name })
		if !deleted && match(o) {
			listed = append(listed, o.Name)
		}
	})
	v.freshLen, w.checked = len(listed), true
}

// evalBoth returns the value of x, and its value with fresh reads.
func (w *worker) evalBoth(x *script.Expr) (value, fresh string) {
	before := w.e.stamp
	if value = w.eval(x); !w.e.cfg.Audit {
		return value, value
	}
	after := w.e.stamp
	w.e.stamp = before
	fresh = x.Eval(func(x *script.Expr) string {
		switch {
		case x.Op == "len":
			return script.FromInt(w.variable(x.Var).freshLen)
		case x.Var != "" && w.variable(x.Var).fresh != nil:
			return objectOperand(x, w.variable(x.Var).fresh)
		case slices.Contains(script.ErrorTests, x.Op):
			return errorOperand(x, w.freshReason)
		}
		return w.operand(x)
	})
	w.e.stamp = after
	return value, fresh
}

// auditBranch notes a branch. If a stale read made it skip a return, the rest of the reconcile is misled.
func (w *worker) auditBranch(skipped []*script.Stmt, misled bool) {
	w.checked = true
	if n := len(skipped); misled && n > 0 && skipped[n-1].Op == script.Return {
		for i := range w.stack {
			w.stack[i].misled = true
		}
	}
}

func (w *worker) auditWrite(s *script.Stmt, v *variable, r apiserver.Response) {
	misled, stale := w.top().misled, false
	switch earlier := w.key.unchecked; {
	case r.Reason == apiserver.AlreadyExists:
		stale = misled
	case r.Reason != "":
		stale = v.fresh != nil && (r.Reason == apiserver.Conflict || r.Reason == apiserver.NotFound && w.e.versions[v.fresh.RV].deleted)
	case v.derived:
		w.e.find(Finding{StaleRead, w.c.Name, s.Kind + "/" + v.object.Name, "a lost update"})
	case !s.Generate:
	case misled, !w.checked && earlier != nil && earlier.GenerateName == r.Object.GenerateName && w.e.server.Get(s.Kind, earlier.Name) != nil:
		w.e.find(Finding{Duplicate, w.c.Name, w.key.name, s.Kind})
	case !w.checked:
		w.unchecked = r.Object
	}
	w.auditError(s, v.object.Name, r.Reason, r.Reason, stale)
}

func (w *worker) auditReturn(returnsErr bool) {
	if returnsErr && w.culprit != "" {
		w.e.find(Finding{StaleRead, w.c.Name, w.culprit, w.err.Reason})
	}
	if w.unchecked != nil {
		w.key.unchecked = w.unchecked
	}
}
