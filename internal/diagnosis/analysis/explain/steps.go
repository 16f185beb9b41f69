package explain

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
)

// Steps describes the evidence of one occurrence.
func (x *Explainer) Steps(steps []analysis.Step) []evidence.Step {
	writer := stepWriter{x}
	out := make([]evidence.Step, len(steps))
	for i, s := range steps {
		switch {
		case s.Write != 0:
			out[i] = writer.writeStep(s.Write)
		case s.Read != 0:
			out[i] = writer.readStep(s.Read)
		case s.Writer != 0:
			out[i] = writer.writerStep(s.Writer)
		case s.Change != 0:
			out[i] = writer.changeStep(s.Change)
		case s.Cause != 0:
			out[i] = writer.causeStep(s.Cause)
		case s.Call != 0:
			out[i] = writer.callStep(s.Call)
		case s.Result != 0:
			out[i] = writer.resultStep(s.Result)
		case s.Peer.Process != nil:
			out[i] = writer.peerStep(s.Peer)
		case s.Remark != nil:
			out[i] = writer.remarkStep(s.Remark)
		}
		out[i].Until = max(out[i].Until, out[i].At)
		if s.Fault != "" {
			out[i].Fault = x.say("fault." + s.Fault)
		}
	}
	return out
}

// stepWriter describes the steps of a causal chain.
type stepWriter struct{ *Explainer }

// actor returns an actor whose name needs no argument.
func (x stepWriter) actor(role evidence.Role) evidence.Actor {
	return evidence.Actor{Role: role, Name: x.say("actor." + string(role))}
}

// controllerActor returns a controller, or the rest of the process for 0.
func (x stepWriter) controllerActor(id analysis.ControllerID) evidence.Actor {
	if id == 0 {
		return evidence.Actor{Role: evidence.Controller, Name: cmp.Or(Safe(x.a.Rec.Process.Program), x.say("actor.process"))}
	}
	return evidence.Actor{Role: evidence.Controller, Name: x.say("actor.controller", "name", x.controllerName(id))}
}

func (x stepWriter) cacheActor(informer trace.ComponentID) evidence.Actor {
	return evidence.Actor{Role: evidence.Cache, Name: x.say("actor.cache", "kind", x.kind(informer))}
}

// during returns a step that a reconcile takes.
func (x stepWriter) during(id analysis.ReconcileID, action evidence.Action, seq analysis.Seq) evidence.Step {
	r := &x.a.Reconciles[id]
	return evidence.Step{Actor: x.controllerActor(x.a.Keys[r.Key].Controller), Action: action, Object: x.key(r.Key),
		At: x.a.At(seq), Reconcile: int(r.Number)}
}

// stack returns a site from its first frame in the user's code, or nil if it has none.
func (x stepWriter) stack(site trace.ID) []trace.Frame {
	frames := slices.Clone(x.a.UserFrames(site))
	for i := range frames {
		frames[i].Func, frames[i].File = Safe(frames[i].Func), Safe(frames[i].File)
	}
	return frames
}

func (x stepWriter) writeStep(id analysis.WriteID) evidence.Step {
	w, action := &x.a.Writes[id], x.Write(id)
	s := x.during(w.Reconcile, evidence.Request, w.Sent)
	s.Target, s.Object, s.Label, s.Result = x.actor(evidence.Server), x.text(w.Object), action.Title, action.Detail
	s.Until, s.Stack = x.a.At(w.Answered), x.stack(w.Site)
	if x.a.IsFake(w.Resource) {
		s.Target.Name = x.say("actor.fake")
	}
	if w.Injected {
		s.Target, s.Result = x.actor(evidence.Injector), Count(int(w.Code))
	}
	return s
}

func (x stepWriter) readStep(id analysis.ReadID) evidence.Step {
	read, action := &x.a.Reads[id], x.read(id)
	s := x.during(read.Reconcile, evidence.Read, read.Seq)
	s.Target, s.Object, s.Label, s.Result, s.Stack = x.cacheActor(read.Informer), x.text(read.Object), action.Title, action.Detail, x.stack(read.Site)
	if read.Live {
		s.Action, s.Target = evidence.Request, x.actor(evidence.Server)
	}
	if missed := &x.a.Writes[read.Missed]; x.a.Stale(id) && read.List && missed.Verb == trace.VerbCreate {
		s.Result = x.say("step.without", "items", x.count("did.items", int(read.Count)), "object", x.text(missed.Object))
	}
	return s
}

func (x stepWriter) writerStep(id analysis.ChangeID) evidence.Step {
	if w, confidence := x.a.Writer(id); w != 0 && confidence != analysis.Unknown {
		return x.writeStep(w)
	}
	if w, _ := x.a.PeerWriter(id); w.Process != nil {
		return x.peerStep(w)
	}
	c := &x.a.Changes[id]
	if c.Initial && x.a.Recorded() { // the object is older than the recording, so its writer is unknown
		return evidence.Step{Actor: x.actor(evidence.Server), Action: evidence.Local, Object: x.text(c.Object), At: x.a.At(c.Seq),
			Label: x.say("wrote.listed", "kind", x.kind(c.Informer), "object", x.text(c.Object)), Result: versions(0, c.RV)}
	}
	name, _ := x.a.Actor(id)
	client := evidence.Actor{Role: evidence.Client, Name: cmp.Or(Safe(x.a.Manager(id)), Safe(name), x.say("actor.client"))}
	return evidence.Step{Actor: client, Target: x.actor(evidence.Server), Action: evidence.Request, Object: x.text(c.Object), At: x.a.At(c.Seq),
		Label: x.say("step.wrote."+c.Type.String(), "kind", x.kind(c.Informer), "object", x.text(c.Object)), Result: versions(c.OldRV, c.RV)}
}

func (x stepWriter) changeStep(id analysis.ChangeID) evidence.Step {
	c := &x.a.Changes[id]
	s := evidence.Step{Actor: x.actor(evidence.Server), Target: x.cacheActor(c.Informer), Action: evidence.Event, Object: x.text(c.Object),
		At: x.a.At(c.Seq), Until: x.a.At(c.Seq), Result: x.changed(id)}
	s.Label = [...]string{"", "ADDED ", "MODIFIED ", "DELETED "}[c.Type] + s.Object
	if c.Initial && x.a.Recorded() {
		s.Label = x.say("step.listed", "object", s.Object)
	} else if c.Relist {
		s.Label = x.say("step.relist."+c.Type.String(), "object", s.Object)
	}
	if w, _ := x.a.Writer(id); w != 0 && x.a.Writes[w].Answered != 0 {
		s.At = min(s.At, x.a.At(x.a.Writes[w].Answered))
	}
	if s.Result == "" && s.Until > s.At {
		s.Result = x.say("step.late", "time", Duration(s.Until-s.At))
	}
	return s
}

// causeStep draws a request from a handler as an arrow from the handler's cache to the controller, so
// that a diagram needs few lanes.
func (x stepWriter) causeStep(id analysis.CauseID) evidence.Step {
	c := &x.a.Causes[id]
	controller := x.a.Keys[c.Key].Controller
	s := x.during(c.From, evidence.Enqueue, c.Seq)
	s.Target, s.Object, s.Stack = x.controllerActor(controller), x.key(c.Key), x.stack(c.Site)
	if call := &x.a.Calls[c.Call]; c.Call != 0 {
		edge := x.a.Edge(call.Listener, controller)
		s.Actor = x.cacheActor(x.a.Rec.ComponentOf(call.Listener))
		s.Label = x.say("handler.added", "handler", x.Handler(call.Listener, edge), "key", s.Object)
		if c.Kind != analysis.ByEvent {
			s.Result = x.say("trigger." + c.Kind.String())
		}
		if len(s.Stack) == 0 {
			s.Stack = x.stack(edge.Site)
		}
		return s
	}
	s.Label = x.request(c).Title
	if c.Kind == analysis.ByFault || c.Kind == analysis.ByTestRetry {
		s.Actor, s.Reconcile = x.actor(evidence.Injector), 0
	}
	if wait := c.Due - s.At; wait > 0 {
		s.Result = x.say("step.delayed", "time", Duration(wait))
	}
	if s.Actor == s.Target {
		s.Action, s.Target = evidence.Local, evidence.Actor{}
	}
	return s
}

func (x stepWriter) callStep(id analysis.CallID) evidence.Step {
	call := &x.a.Calls[id]
	edge := x.a.Edge(call.Listener, 0)
	s := evidence.Step{Actor: x.cacheActor(x.a.Rec.ComponentOf(call.Listener)), Action: evidence.Local, Object: x.text(call.Object),
		Label: x.say("handler.nothing", "handler", x.Handler(call.Listener, edge)), At: x.a.At(call.Start), Stack: x.stack(edge.Site)}
	if call.Panicked {
		s.Label, s.Stack = x.say("handler.panicked", "handler", x.Handler(call.Listener, edge)), x.stack(cmp.Or(call.Stack, edge.Site))
	} else if call.FilteredBy != 0 {
		s.Result = x.say("predicate.filtered", "predicate", x.text(call.FilteredBy))
	}
	return s
}

func (x stepWriter) resultStep(id analysis.ReconcileID) evidence.Step {
	r := &x.a.Reconciles[id]
	s := x.during(id, evidence.Local, r.Start)
	s.At = x.a.Until(cmp.Or(r.Returned, r.End))
	s.Label = x.say("step.result", "outcome", x.Outcome(id))
	if wait := r.RetryAt - s.At; wait > 0 {
		s.Result = x.say("step.retry", "time", Duration(wait))
	}
	if r.Outcome == analysis.Panicked {
		s.Stack = x.stack(r.Stack)
	} else if r.Handled != 0 {
		s.Stack = x.stack(x.a.Rec.SiteOf(uint64(r.Handled)))
	}
	return s
}

func (x stepWriter) remarkStep(m *analysis.Remark) evidence.Step {
	s := x.during(m.Reconcile, evidence.Local, m.Seq)
	controller := cmp.Or(m.Controller, x.a.Keys[x.a.Reconciles[m.Reconcile].Key].Controller)
	actor := func(role evidence.Role) evidence.Actor {
		switch role {
		case evidence.Controller:
			return x.controllerActor(controller)
		case evidence.Server:
			if x.a.IsFake(x.a.Rec.ComponentOf(x.a.Event(m.Seq).Part)) {
				return evidence.Actor{Role: role, Name: x.say("actor.fake")}
			}
		case evidence.Cache:
			return x.cacheActor(m.Informer)
		case evidence.Handler:
			return evidence.Actor{Role: role, Name: x.Handler(m.Listener, x.a.Edge(m.Listener, controller))}
		}
		return x.actor(role)
	}
	s.Actor, s.Until, s.Result, s.Stack = actor(m.Actor), s.At+m.Duration, oneLine(m.Result), x.stack(m.Site)
	s.Label = x.say("step."+m.Message, append(safeArgs(m.Args), "key", s.Object, "kind", x.kind(m.Informer))...)
	if m.Line.File != "" {
		s.Stack = []trace.Frame{{Func: Safe(m.Line.Func), File: Safe(m.Line.File), Line: m.Line.Line}}
	}
	if m.Actor != evidence.Controller {
		s.Reconcile = 0
	}
	if m.Target == "" {
		return s
	}
	s.Target = actor(m.Target)
	switch {
	case m.Target == evidence.Server, m.Target == evidence.Limiter:
		s.Action = evidence.Request
	case m.Actor == evidence.Controller && m.Target == evidence.Cache:
		s.Action = evidence.Read
	case m.Actor == evidence.Queue, m.Target == evidence.Queue:
		s.Action = evidence.Enqueue
	default:
		s.Action = evidence.Event
	}
	return s
}
