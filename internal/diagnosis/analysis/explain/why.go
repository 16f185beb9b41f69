package explain

import (
	"cmp"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// Stage is the part of the control loop in which a step happens.
type Stage uint8

// The stages.
const (
	StageWrite Stage = 1 + iota
	StageWatch
	StagePredicate
	StageHandler
	StageTimer
	StageQueue
)

// Step is one link in the path from a cause to a reconcile.
type Step struct {
	Stage         Stage
	Title, Detail string
	Confidence    analysis.Confidence
	Seq           analysis.Seq
	Reconcile     analysis.ReconcileID // the earlier reconcile that took this step, or 0
	Informer      trace.ComponentID
	Listener      uint16
}

// Answer says why a key was or will be reconciled.
type Answer struct {
	Title  string
	Causes [][]Step // at most MaxCauses
	More   int      // causes that are left out
	Wait   Step     // the time in the queue; zero if the reconcile has not started, or had no queue
}

// MaxCauses limits Answer.Causes.
const MaxCauses = 20

// Why explains a reconcile.
func (x *Explainer) Why(id analysis.ReconcileID) Answer {
	r, causes := &x.a.Reconciles[id], x.a.CausesOf(id)
	answer := x.answer(x.say("why.ran", "number", number(int64(r.Number))), causes, r.Start)
	if x.a.IsDirect(id) {
		return answer
	}
	answer.Wait = Step{Stage: StageQueue, Title: x.say("wait.none"), Detail: x.count("wait.merged", len(causes)), Confidence: analysis.Exact, Seq: r.Start}
	if wait := x.a.At(r.Start) - x.a.At(r.Ready); wait > 0 {
		answer.Wait.Title = x.say("wait", "time", Duration(wait))
		if paused := x.a.PausedTime(x.a.ControllerOfReconcile(id), r.Ready, r.Start); paused > 0 {
			answer.Wait.Title = x.say("wait.paused", "time", Duration(wait), "paused", Duration(paused))
		}
	}
	return answer
}

// WhyKey explains the requests for a key that are pending just after an event. If there are none, it
// explains the key's last reconcile up to that event.
func (x *Explainer) WhyKey(k analysis.KeyID, at analysis.Seq) Answer {
	pending, title := x.a.Pending(k, at), "why.idle"
	if r := x.a.ReconcileAt(k, at); r != 0 && len(pending) == 0 {
		return x.Why(r)
	}
	for _, id := range pending {
		if c := &x.a.Causes[id]; c.Due == 0 || c.Ready != 0 && c.Ready <= at {
			title = "why.dirty"
			break
		}
		title = "why.delayed"
	}
	return x.answer(x.say(title, "key", x.key(k)), pending, at)
}

func (x *Explainer) answer(title string, causes []analysis.CauseID, at analysis.Seq) Answer {
	answer := Answer{Title: title, More: max(0, len(causes)-MaxCauses)}
	for _, id := range causes[:len(causes)-answer.More] {
		answer.Causes = append(answer.Causes, x.causeAt(id, at))
	}
	return answer
}

// Cause returns the steps that led to a request, oldest first.
func (x *Explainer) Cause(id analysis.CauseID) []Step { return x.causeAt(id, analysis.Latest) }

func (x *Explainer) causeAt(id analysis.CauseID, at analysis.Seq) []Step {
	c := &x.a.Causes[id]
	var steps []Step
	if c.Call != 0 {
		steps = x.call(c.Call, c)
	} else {
		steps = []Step{x.request(c)}
	}
	if wait := c.Due - x.a.At(c.Seq); wait > 0 && c.Kind != analysis.ByUnknown {
		key, seq := "timer.delay", c.Seq
		if c.Backoff {
			key = "timer.backoff"
		}
		if c.Ready != 0 && c.Ready <= at {
			key, seq = key+".ended", c.Ready
		}
		steps = append(steps, Step{Stage: StageTimer, Title: x.say(key, "time", Duration(wait)), Confidence: analysis.Exact, Seq: seq})
	}
	return steps
}

// request describes a call of the queue from outside an event handler.
func (x *Explainer) request(c *analysis.Cause) Step {
	from := &x.a.Reconciles[c.From]
	step := Step{Stage: StageQueue, Confidence: c.Confidence, Seq: c.Seq, Reconcile: c.From}
	key, method := c.Kind.String(), "Add"
	if c.Backoff {
		method = "AddRateLimited"
	} else if c.Due != 0 || c.Kind == analysis.ByRequeueAfter {
		method = "AddAfter"
	}
	switch {
	case c.Kind == analysis.ByUnknown:
		step.Detail = x.say("request.unknown.detail")
	case c.Kind == analysis.ByFault:
	case c.Kind == analysis.ByTestCall, c.Kind == analysis.ByTestRetry:
		step.Detail = x.site(c.Site)
	case c.Kind == analysis.ByAdd, !from.Reported, x.a.Controllers[x.a.Keys[c.Key].Controller].Component == 0:
		key, step.Detail = "add", x.site(c.Site)
		if c.Kind == analysis.ByRetry && from.Handled != 0 {
			step.Detail = Join(x.text(from.Error), step.Detail)
		}
	case from.Outcome == analysis.Requeued:
		key = "requeue"
	default:
		step.Detail = x.text(from.Error)
	}
	step.Title = x.say("request."+key, "who", x.who(c.From, c.Key), "method", method, "key", x.key(c.Key))
	return step
}

// who names a reconcile as the subject of a sentence about the key k.
func (x *Explainer) who(id analysis.ReconcileID, k analysis.KeyID) string {
	r, key := &x.a.Reconciles[id], "who.controller"
	switch {
	case id == 0:
		key = "who.process"
	case r.Key == k:
		key = "who.same"
	case x.a.Keys[r.Key].Controller == x.a.Keys[k].Controller:
		key = "who.key"
	}
	return x.say(key, "number", number(int64(r.Number)), "key", x.key(r.Key), "controller", x.controller(r.Key))
}

// writerOf is who for the maker of a write, which can be a test.
func (x *Explainer) writerOf(w *analysis.Write, k analysis.KeyID) string {
	if x.a.ByHelper(w) {
		function := x.a.Frame(w.Site).Func
		return x.say("who.helper", "function", Safe(function[strings.LastIndexByte(function, '/')+1:]))
	}
	if x.a.ByTest(w) {
		return x.say("who.test")
	}
	return x.who(w.Reconcile, k)
}

// Ignored returns the steps of a handler call that enqueued nothing.
func (x *Explainer) Ignored(id analysis.CallID) []Step { return x.call(id, &analysis.Cause{}) }

// call describes a handler call that made the request c, which is empty if it made none.
func (x *Explainer) call(id analysis.CallID, c *analysis.Cause) (steps []Step) {
	call := &x.a.Calls[id]
	change, informer := &x.a.Changes[call.Change], x.a.Rec.ComponentOf(call.Listener)
	edge := x.a.Edge(call.Listener, x.a.Keys[c.Key].Controller)
	add := func(stage Stage, seq analysis.Seq, title, detail string) {
		steps = append(steps, Step{stage, title, detail, analysis.Exact, seq, 0, informer, call.Listener})
	}
	delivery, detail := call.Kind.String(), versions(0, change.RV)
	if call.Kind == analysis.ByEvent {
		if call.Change != 0 {
			steps = append(steps, x.Writer(call.Change, c.Key))
			steps[0].Listener = call.Listener
		}
		delivery, detail = x.delivery(call)
	}
	add(StageWatch, cmp.Or(change.Seq, call.Start), x.say("watch."+delivery, "kind", x.kind(informer), "object", x.text(call.Object)), detail)

	handler := x.handlerOf(call, edge)
	switch {
	case call.FilteredBy != 0 && c.Key == 0:
		add(StagePredicate, call.End, x.say("predicate.filtered", "predicate", x.text(call.FilteredBy)), Join(handler, x.site(edge.Site)))
		return steps
	case len(edge.Predicates) > 1 && call.Passed != 0:
		add(StagePredicate, call.Start, x.say("predicate.all"), x.list(edge.Predicates))
	case call.Passed != 0:
		add(StagePredicate, call.Start, x.say("predicate.passed", "predicate", x.text(call.Passed)), "")
	case edge.Kind != "":
		add(StagePredicate, call.Start, x.say("predicate.none"), "")
	}
	site := edge.Site
	if c.Site != 0 && analysis.Library(x.a.Frame(c.Site).Func) == "" {
		site = c.Site
	}
	detail = Join(cmp.Or(x.text(call.Mapper), Safe(edge.Mapper)), x.site(site))
	if call.Enqueued > 2 { // a handler can add one key twice, for the old and the new object
		detail = Join(detail, x.count("handler.fanout", int(call.Enqueued)))
	}
	if c.Key == 0 && call.Panicked {
		add(StageHandler, call.End, x.say("handler.panicked", "handler", handler), x.site(cmp.Or(call.Stack, site)))
	} else if c.Key == 0 {
		add(StageHandler, call.End, x.say("handler.nothing", "handler", handler), detail)
	} else {
		add(StageHandler, c.Seq, x.say("handler.added", "handler", handler, "key", x.key(c.Key)), detail)
	}
	return steps
}

// Handler names an event handler, such as "Owns(Pod)".
func (x *Explainer) Handler(listener uint16, edge trace.Edge) string {
	if edge.Kind != "" {
		return Safe(edge.Kind) + "(" + x.kind(x.a.Rec.ComponentOf(listener)) + ")"
	}
	return x.say("handler.named", "name", Safe(x.a.Rec.Parts()[listener].Name))
}

// handlerOf names the handler of a call. Older recordings name a set of functions after its update function.
func (x *Explainer) handlerOf(call *analysis.Call, edge trace.Edge) string {
	name := x.a.Rec.Parts()[call.Listener].Name
	function := strings.ToLower(name[strings.LastIndexByte(name, '.')+1:])
	isOther := call.Type == analysis.Added || call.Type == analysis.Deleted
	isOld := x.a.Rec.Process.Start != "" && x.a.Rec.Process.Hooks == 0
	if edge.Kind == "" && isOld && isOther && strings.Contains(function, "update") {
		return x.say("handler.beside", "event", x.say("handler.event."+call.Type.String()), "name", Safe(name))
	}
	return x.Handler(call.Listener, edge)
}

// delivery returns the message key and the detail for how an event reached the cache.
func (x *Explainer) delivery(call *analysis.Call) (key, detail string) {
	c := &x.a.Changes[call.Change]
	key, detail = call.Type.String(), versions(c.OldRV, c.RV)
	now, before := x.a.Rec.Meta(c.Value).Generation, x.a.Rec.Meta(x.a.Changes[c.Previous].Value).Generation
	switch {
	case x.a.LeftSelector(call.Change):
		key = "selector"
	case c.Relist:
		key, detail = "relist", Join(detail, x.say("watch.skipped"))
	case x.a.EnteredSelector(call.Change):
		key = "entered"
	case c.Type != analysis.Updated || before == 0:
	case now == before:
		detail = Join(detail, x.say("generation.same", "now", number(now)))
	default:
		detail = Join(detail, "generation "+number(before)+" → "+number(now))
	}
	return key, detail
}

// Writer says who made a change. A reconcile of the key k, which can be 0, is named by its number alone.
func (x *Explainer) Writer(id analysis.ChangeID, k analysis.KeyID) Step {
	write, confidence := x.a.Writer(id)
	c, w := &x.a.Changes[id], &x.a.Writes[write]
	step := Step{Stage: StageWrite, Confidence: confidence, Seq: cmp.Or(w.Sent, c.Seq), Informer: c.Informer, Detail: Join(x.changed(id), x.site(w.Site))}
	verb, who := c.Type.String(), x.writerOf(w, k)
	peer, peerConfidence := x.a.PeerWriter(id)
	switch {
	case write != 0 && confidence == analysis.Unknown:
		verb, step.Detail = "maybe", Join(step.Detail, x.say("effect.no-response"))
	case write != 0:
		step.Reconcile, verb = w.Reconcile, x.verb(x.a, write, id)
	case peer.Process != nil:
		who, verb = x.peer(peer, "who.peer"), x.verb(peer.Process, peer.Write, id)
		step.Confidence, step.Detail = peerConfidence, Join(step.Detail, Safe(peer.Process.Site(peer.Process.Writes[peer.Write].Site)))
	case c.Initial && c.Observed:
		verb, step.Confidence = "seen", analysis.Exact
	case c.Initial && x.a.Rec.Process.Start != "":
		verb, step.Confidence = "listed", analysis.Exact
	case confidence == analysis.Unknown:
		who = x.say("who.unknown")
	default:
		actor, simulated := x.a.Actor(id)
		if who = x.say("who.client"); actor == "kubectl" || actor == "gc" {
			who = x.say("who." + actor)
		}
		if manager := x.a.Manager(id); manager != "" {
			step.Detail = Join(step.Detail, x.say("manager", "name", Safe(manager)))
		}
		if x.a.LeftSelector(id) || x.a.EnteredSelector(id) {
			verb = "updated"
		} else if !simulated && c.Type != analysis.Updated && x.a.Rec.Components()[c.Informer].Selector != "" {
			verb += ".selector"
		} else if c.Type == analysis.Updated && x.a.Rec.Meta(c.Value).Deleting && !x.a.Rec.Meta(x.a.Changes[c.Previous].Value).Deleting {
			verb = "deleting"
		}
	}
	step.Title = x.say("wrote."+verb, "who", who, "kind", x.kind(c.Informer), "object", x.text(c.Object))
	return step
}

// verb says how a write of some process made a change.
func (x *Explainer) verb(process *analysis.Analysis, write analysis.WriteID, id analysis.ChangeID) string {
	w := &process.Writes[write]
	switch subresource := process.Rec.Text(w.Subresource); {
	case w.Verb >= trace.VerbDelete, subresource == "eviction":
		return "deleted"
	case subresource == "status":
		return "status"
	case subresource == "" && (w.Verb == trace.VerbCreate || w.Code == 201 || x.a.Changes[id].Observed && x.a.Changes[id].Type == analysis.Added):
		return "added"
	case x.a.Changes[id].Type == analysis.Deleted && !x.a.LeftSelector(id):
		return "finalized"
	}
	return "updated"
}
