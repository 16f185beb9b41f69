package loop

//lint:file-ignore SA1019 scripts can set the deprecated Result.Requeue

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/controlloop/apiserver"
	"github.com/informerscope/informerscope/core/controlloop/engine"
	"github.com/informerscope/informerscope/core/controlloop/script"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// reconciliation interprets a script with controller-runtime's client. It waits at its gate before
// each action and then reports what it did.
type reconciliation struct {
	c    *realController
	ctx  context.Context
	key  string
	gate *gate
	did  engine.Record

	objects, bases map[string]*object
	lists          map[string][]object
	i              int
	tried          error

	called time.Time // when the current client call began
	before int64     // the server's version when its request arrived
}

type reconciliationKey struct{}

// gateThrottled holds a request that has waited in the client's rate limiter until the replay releases it.
func gateThrottled(next roundTripper) roundTripper {
	return func(req *http.Request) (*http.Response, error) {
		if r, ok := req.Context().Value(reconciliationKey{}).(*reconciliation); ok {
			if time.Since(r.called) > 0 {
				r.await("throttle")
			}
			r.before = r.c.m.server.RV()
		}
		return next(req)
	}
}

// exit holds what a reconciler returns.
type exit struct {
	result reconcile.Result
	err    error
}

func (c *realController) Reconcile(ctx context.Context, req request) (reconcile.Result, error) {
	r := &reconciliation{
		c: c, key: req.Name, gate: c.m.newGate(),
		objects: map[string]*object{}, bases: map[string]*object{}, lists: map[string][]object{},
	}
	r.ctx = context.WithValue(ctx, reconciliationKey{}, r)
	c.started = r
	c.attempts[r.key]++
	end := r.block(c.Body)
	r.await("return")
	switch {
	case errors.Is(end.err, reconcile.TerminalError(nil)):
		r.did.Outcome = "TerminalError"
	case end.err != nil:
		r.did.Outcome = "error"
	case end.result.RequeueAfter > 0:
		r.did.Outcome = "RequeueAfter"
	case end.result.Requeue:
		r.did.Outcome = "Requeue"
	default:
		r.did.Outcome = "ok"
	}
	return end.result, end.err
}

func (r *reconciliation) await(action string) {
	if !r.gate.wait() {
		panic("the manager has stopped") // controller-runtime recovers
	}
	r.did, r.called = engine.Record{Type: action}, time.Now()
}

// block returns nil if the reconcile continues after body.
func (r *reconciliation) block(body []*script.Stmt) *exit {
	for _, s := range body {
		if end := r.statement(s); end != nil {
			return end
		}
	}
	return nil
}

func (r *reconciliation) statement(s *script.Stmt) *exit {
	switch s.Op {
	case script.Get, script.List:
		return r.handle(s, r.read(s))
	case script.Create, script.Update, script.UpdateStatus, script.Patch, script.PatchStatus, script.Apply, script.Delete:
		return r.handle(s, r.write(s))
	}
	if s.Contains(func(x *script.Expr) bool { return x.Op == "expecting" }) {
		r.await("check")
	}
	switch o := r.objects[s.Var]; s.Op {
	case script.Set:
		assign(o, s.Path, r.eval(s.X))
	case script.AddFinalizer:
		controllerutil.AddFinalizer(o, s.Text)
	case script.RemoveFinalizer:
		if controllerutil.RemoveFinalizer(o, s.Text); len(o.GetFinalizers()) == 0 {
			o.SetFinalizers(nil) // omitempty
		}
	case script.If:
		if r.eval(s.X) != "" {
			return r.block(s.Body)
		}
		return r.block(s.Else)
	case script.Repeat:
		return r.loop(s, script.ToInt(r.eval(s.X)), nil)
	case script.ForEach:
		return r.loop(s, len(r.lists[s.Text]), r.lists[s.Text])
	case script.Sleep:
		select {
		case <-time.After(s.Duration):
		case <-r.gate.stop:
		}
		r.await("wake")
	case script.Return:
		return r.exit(s.Result)
	case script.Panic:
		r.await("return")
		r.did.Outcome = "panic"
		panic("bug")
	default:
		r.await("unknown statement " + string(s.Op))
	}
	return nil
}

func (r *reconciliation) loop(s *script.Stmt, n int, items []object) *exit {
	defer func(outer int) { r.i = outer }(r.i)
	for r.i = range n {
		if items != nil {
			r.bind(s.Var, items[r.i].DeepCopy())
		}
		if end := r.block(s.Body); end != nil {
			return end
		}
	}
	return nil
}

func (r *reconciliation) exit(result script.Result) *exit {
	end := &exit{result: reconcile.Result{Requeue: result.Requeue, RequeueAfter: result.RequeueAfter, Priority: result.Priority}}
	switch {
	case result.Err:
		end.err = r.tried
	case result.Terminal:
		end.err = reconcile.TerminalError(errors.New(result.Error))
	case result.Error != "":
		end.err = errors.New(result.Error)
	}
	return end
}

// handle deals with the error of a client call.
func (r *reconciliation) handle(s *script.Stmt, err error) *exit {
	if err != nil {
		r.did.Outcome, r.did.Object = reason(err), nil
	}
	switch {
	case s.Try:
		r.tried = err
	case err != nil && s.Op == script.Get && s.X == nil:
		return &exit{err: client.IgnoreNotFound(err)}
	case err != nil:
		return &exit{err: err}
	}
	return nil
}

// reason returns the simulator's name for an error.
func reason(err error) string {
	switch {
	case errors.Is(err, context.DeadlineExceeded), strings.Contains(err.Error(), "would exceed context deadline"):
		return "Timeout"
	case errors.Is(err, context.Canceled):
		return "Canceled"
	case strings.Contains(err.Error(), "resource name may not be empty"):
		return apiserver.Invalid
	case err.Error() == "the cache is not started, can not read objects":
		return engine.CacheNotStarted
	case strings.HasPrefix(err.Error(), "Index with name field:"):
		return engine.NoIndex
	}
	return cmp.Or(string(apierrors.ReasonForError(err)), err.Error())
}

func (r *reconciliation) bind(name string, o *object) {
	r.objects[name], r.bases[name] = o, o.DeepCopy()
}

func (r *reconciliation) read(s *script.Stmt) error {
	r.await("wait")
	reader, name := client.Reader(r.c.m.GetClient()), ""
	if s.Live {
		reader = r.c.m.GetAPIReader()
	}
	if s.Op == script.Get {
		if name = r.key; s.X != nil {
			name = r.eval(s.X)
		}
	}
	r.did.Verb, r.did.Kind, r.did.Name = string(s.Op), s.Kind, name
	o, did, begun := newObject(s.Kind), r.did, time.Now()
	call := func() (err error) {
		if o = newObject(s.Kind); s.Op == script.Get {
			return reader.Get(r.ctx, client.ObjectKey{Name: name}, o)
		}
		var options []client.ListOption
		if s.Indexed {
			options = append(options, client.MatchingFields{s.Path: r.eval(s.X)})
		}
		r.lists[s.Var], err = sortedList(r.ctx, reader, s.Kind, options...)
		return err
	}
	cached := !s.Live && !r.c.m.variant.Cache(s.Kind).Disabled
	if !cached {
		r.did = engine.Record{Type: "throttle"} // unless the call returns at once
	}
	err := call()
	if cached && (time.Since(begun) > 0 || apierrors.IsTimeout(err)) {
		// The call waited for its informer. Other actors can run between that wait and the lookup.
		if r.await("read"); !apierrors.IsTimeout(err) {
			err = call()
		}
	}
	r.did, r.did.Type = did, "read"
	if s.Op == script.List {
		r.lists[s.Var] = slices.DeleteFunc(r.lists[s.Var], func(o object) bool {
			return s.Owner != "" && !metav1.IsControlledBy(&o, r.objects[s.Owner]) || s.X != nil && !s.Indexed && value(&o, s.Path) != r.eval(s.X)
		})
		r.did.Outcome = fmt.Sprint(len(r.lists[s.Var]))
		return err
	}
	r.bind(s.Var, o)
	r.did.Object, r.did.Outcome = toSimulated(o), "ok"
	if stored := r.c.m.server.Get(s.Kind, name); stored == nil || stored.RV != r.did.Object.RV {
		r.did.Outcome = "stale"
	}
	return err
}

func sortedList(ctx context.Context, reader client.Reader, kind string, options ...client.ListOption) ([]object, error) {
	list := newList(kind)
	err := reader.List(ctx, list, options...)
	slices.SortFunc(list.Items, func(a, b object) int { return strings.Compare(a.GetName(), b.GetName()) })
	return list.Items, err
}

func (r *reconciliation) write(s *script.Stmt) (err error) {
	r.await("throttle") // unless the call returns at once
	c, o := r.c.m.GetClient(), r.objects[s.Var]
	switch s.Op {
	case script.Create:
		o = r.newChild(s)
		err = c.Create(r.ctx, o)
	case script.Apply:
		o = r.newChild(s)
		options := []client.ApplyOption{client.FieldOwner(r.c.Name)}
		if s.Force {
			options = append(options, client.ForceOwnership)
		}
		err = c.Apply(r.ctx, client.ApplyConfigurationFromUnstructured(o), options...)
	case script.Update:
		err = c.Update(r.ctx, o)
	case script.UpdateStatus:
		err = c.Status().Update(r.ctx, o)
	case script.Patch:
		err = c.Patch(r.ctx, o, client.MergeFrom(r.bases[s.Var]))
	case script.PatchStatus:
		err = c.Status().Patch(r.ctx, o, client.MergeFrom(r.bases[s.Var]))
	case script.Delete:
		err = c.Delete(r.ctx, o.DeepCopy()) // only the unstructured client overwrites its argument
	}
	r.did.Type = "write"
	r.did.Verb, r.did.Kind, r.did.Name, r.did.Outcome = string(s.Op), s.Kind, cmp.Or(o.GetName(), o.GetGenerateName()), "ok"
	if err != nil {
		return err
	}
	if r.c.m.server.RV() == r.before {
		r.did.Outcome = "noop"
	}
	if s.Expect {
		r.c.expect(s.Op, r.key, 1)
	}
	if s.Op != script.Delete {
		r.did.Object = toSimulated(o)
		r.bind(s.Var, o)
	}
	return nil
}

func (r *reconciliation) newChild(s *script.Stmt) *object {
	o := newObject(s.Kind)
	if s.Generate {
		o.SetGenerateName(r.eval(s.X))
	} else {
		o.SetName(r.eval(s.X))
	}
	for _, f := range s.Fields {
		assign(o, f.Path, r.eval(f.X))
	}
	if s.PlainOwner {
		check(controllerutil.SetOwnerReference(r.objects[s.Owner], o, r.c.m.GetScheme()))
	} else if s.Owner != "" {
		check(controllerutil.SetControllerReference(r.objects[s.Owner], o, r.c.m.GetScheme()))
	}
	return o
}

func (r *reconciliation) eval(x *script.Expr) string { return x.Eval(r.operand) }

func (r *reconciliation) operand(x *script.Expr) string {
	switch o := r.objects[x.Var]; x.Op {
	case "field":
		return value(o, x.Text)
	case "deleting":
		return script.FromBool(o.GetDeletionTimestamp() != nil)
	case "hasFinalizer":
		return script.FromBool(controllerutil.ContainsFinalizer(o, x.Text))
	case "len":
		return script.FromInt(len(r.lists[x.Var]))
	case "name":
		return r.key
	case "i":
		return script.FromInt(r.i)
	case "attempt":
		return script.FromInt(r.c.attempts[r.key])
	case "now":
		return r.c.m.clock.uniqueStamp()
	case "nowSeconds":
		return timeOfDay(r.c.m.clock.now())
	case "expecting":
		return script.FromBool(r.c.expected[expectation{script.Create, r.key}]+r.c.expected[expectation{script.Delete, r.key}] > 0)
	case "err":
		return script.FromBool(r.tried != nil)
	}
	return script.FromBool(string(apierrors.ReasonForError(r.tried)) == x.Op)
}

func fullPath(path string) string {
	if section, _, _ := strings.Cut(path, "."); section == "name" || section == "labels" || section == "annotations" {
		return "metadata." + path
	}
	return path
}

func value(o *object, path string) string {
	if path == "generation" {
		return script.FromInt(int(o.GetGeneration()))
	}
	text, _, _ := unstructured.NestedString(o.Object, splitPath(fullPath(path))...)
	return text
}

func assign(o *object, path, text string) {
	if text == "" {
		removeField(o, fullPath(path))
	} else {
		setField(o, fullPath(path), text)
	}
}

// clock reads the synctest bubble's time as a scenario counts it.
type clock struct {
	start time.Time
	stamp time.Duration
}

func (c *clock) now() time.Duration { return time.Since(c.start) }

func (c *clock) uniqueStamp() string {
	c.stamp = max(c.stamp+time.Microsecond, c.now().Truncate(time.Microsecond))
	return fmt.Sprintf("%s.%06d", timeOfDay(c.stamp), (c.stamp % time.Second).Microseconds())
}

func timeOfDay(d time.Duration) string {
	return fmt.Sprintf("%02d:%02d:%02d", d/time.Hour, d/time.Minute%60, d/time.Second%60)
}
