package engine

import (
	"fmt"
	"time"

	"github.com/informerscope/informerscope/core/controlloop/script"
)

// frame is a block that is running.
type frame struct {
	body []*script.Stmt
	next int

	loop     *script.Stmt // nil unless the block is the body of a loop
	i, count int
	items    []object

	misled     bool // the block runs only because of a stale read; see audit
	freshCount int  // the count without stale reads
}

// variable holds an object or a list.
type variable struct {
	name     string
	object   object
	base     object // as last read or written, for patches
	items    []object
	fresh    object // if object is stale, the controller's own newer version; see audit
	freshLen int
	derived  bool // object has a change that was computed from a stale value
}

func (w *worker) variable(name string) *variable {
	for _, v := range w.variables {
		if v.name == name {
			return v
		}
	}
	v := &variable{name: name}
	w.variables = append(w.variables, v)
	return v
}

func (w *worker) bind(name string, o object) *variable {
	v := w.variable(name)
	*v = variable{name: name, object: o, base: o}
	return v
}

func isLocal(s *script.Stmt) bool {
	switch s.Op {
	case script.Set, script.AddFinalizer, script.RemoveFinalizer, script.If, script.Repeat, script.ForEach:
		return true
	}
	return false
}

func (w *worker) top() *frame { return &w.stack[len(w.stack)-1] }

// advance runs local statements until it reaches the next action.
func (w *worker) advance() {
	for {
		w.e.work++
		w.statements++
		f := w.top()
		if f.next == len(f.body) {
			w.iterate(f)
			continue
		}
		s := f.body[f.next]
		f.next++
		switch {
		case w.statements > MaxStatements:
			w.abort(s, fmt.Sprintf("the simulator runs at most %d statements in a reconcile", MaxStatements))
			return
		case !isLocal(s) || s.Contains(func(x *script.Expr) bool { return x.Op == "expecting" }):
			if w.at, w.since = s, w.e.now(); s.Op == script.Sleep {
				w.e.rec.Site = w.c.site("Reconcile", s.Line)
				annotate(w.c.tap, w.key.name, "sleep", int64(s.Duration), 0)
			}
			return
		case !w.execute(s):
			return
		}
	}
}

func (w *worker) abort(s *script.Stmt, reason string) {
	w.returnFrom(s, script.Result{Error: reason, Terminal: true})
}

// iterate starts the next iteration of a finished block, or leaves it.
func (w *worker) iterate(f *frame) {
	if f.i++; f.i >= f.count || len(f.body) == 0 {
		w.stack = w.stack[:len(w.stack)-1]
		return
	}
	f.next, f.misled = 0, f.misled || f.i >= f.freshCount
	if f.items != nil {
		w.bind(f.loop.Var, f.items[f.i]).fresh = w.ownVersion(f.items[f.i])
	}
}

// execute runs a local statement and reports whether the reconcile continues.
func (w *worker) execute(s *script.Stmt) bool {
	value, fresh := "", ""
	if s.X != nil {
		value, fresh = w.evalBoth(s.X)
	}
	loop := frame{body: s.Body, next: len(s.Body), loop: s, i: -1, misled: w.top().misled}
	switch s.Op {
	case script.If:
		taken, other := s.Body, s.Else
		if value == "" {
			taken, other = other, taken
		}
		w.auditBranch(other, value != fresh)
		w.stack = append(w.stack, frame{body: taken, misled: loop.misled || value != fresh})
	case script.Repeat:
		loop.count, loop.freshCount = script.ToInt(value), script.ToInt(fresh)
		w.stack = append(w.stack, loop)
	case script.ForEach:
		loop.items = w.variable(s.Text).items
		loop.count, loop.freshCount = len(loop.items), len(loop.items)
		w.stack = append(w.stack, loop)
	case script.AddFinalizer:
		v := w.variable(s.Var)
		v.object = v.object.WithFinalizer(s.Text)
	case script.RemoveFinalizer:
		v := w.variable(s.Var)
		v.object = v.object.WithoutFinalizer(s.Text)
	default:
		if !w.fits(s, value) {
			return false
		}
		v := w.variable(s.Var)
		if v.object = withField(v.object, s.Path, value); v.fresh != nil {
			v.fresh = withField(v.fresh, s.Path, fresh)
			v.derived = v.derived || value != fresh && s.Contains(func(x *script.Expr) bool { return x.Var == s.Var && x.Text == s.Path })
		}
	}
	return true
}

// fits aborts the reconcile if a field value is too long.
func (w *worker) fits(s *script.Stmt, value string) bool {
	if len(value) > maxValue {
		w.abort(s, fmt.Sprintf("a simulated field holds at most %d bytes", maxValue))
	}
	return len(value) <= maxValue
}

func (w *worker) eval(x *script.Expr) string { return x.Eval(w.operand) }

func (w *worker) operand(x *script.Expr) string {
	e := w.e
	switch x.Op {
	case "field", "deleting", "hasFinalizer":
		return objectOperand(x, w.variable(x.Var).object)
	case "len":
		return script.FromInt(len(w.variable(x.Var).items))
	case "name":
		return w.key.name
	case "attempt":
		return script.FromInt(w.key.reconciles)
	case "i":
		n := len(w.stack) - 1
		for w.stack[n].loop == nil {
			n--
		}
		return script.FromInt(w.stack[n].i)
	case "now":
		// Statements take no simulated time, but on a real machine no two calls see the same microsecond.
		e.stamp = max(e.stamp+1, e.now()/int64(time.Microsecond))
		return fmt.Sprintf("%s.%06d", clock(e.stamp/1e6), e.stamp%1e6)
	case "nowSeconds":
		return clock(e.now() / int64(time.Second))
	case "expecting":
		if w.key.creates+w.key.deletes == 0 {
			w.key.traceExpectation("satisfied")
			return ""
		}
		w.key.traceExpectation("unsatisfied")
		return script.FromBool(true)
	}
	return errorOperand(x, w.err.Reason)
}

func objectOperand(x *script.Expr, o object) string {
	switch x.Op {
	case "deleting":
		return script.FromBool(o.Deleting)
	case "hasFinalizer":
		return script.FromBool(o.HasFinalizer(x.Text))
	}
	return field(o, x.Text)
}

func errorOperand(x *script.Expr, reason string) string {
	return script.FromBool(x.Op == reason || x.Op == "err" && reason != "")
}

func clock(seconds int64) string {
	return fmt.Sprintf("%02d:%02d:%02d", seconds/3600, seconds/60%60, seconds%60)
}
