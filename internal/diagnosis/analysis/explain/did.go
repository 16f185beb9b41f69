package explain

import (
	"cmp"
	"math"
	"sort"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// Action is one thing that a reconcile did.
type Action struct {
	Title, Detail, Site string
	Seq                 analysis.Seq
	Bad                 bool // a stale read, a rejected write or an error
}

func (a Action) String() string { return Join(a.Title, a.Detail, a.Site) }

// maxActions limits each of the cache reads, the uncached reads and the writes that Did lists.
const maxActions = 50

// Did returns the reads and writes of a reconcile in order, and then its outcome.
func (x *Explainer) Did(id analysis.ReconcileID) (actions []Action) {
	r, reads, writes := &x.a.Reconciles[id], x.a.ReadsOf(id), x.a.WritesOf(id)
	limit := maxActions
	if x.All {
		limit = math.MaxInt
	}
	for _, read := range reads[:min(len(reads), limit)] {
		actions = append(actions, x.read(read))
	}
	requests := x.a.RequestsOf(id)
	for _, q := range requests[:min(len(requests), limit)] {
		actions = append(actions, x.Request(q))
	}
	for _, w := range writes[:min(len(writes), limit)] {
		actions = append(actions, x.Write(w))
		if id := x.a.FaultAt(w); id != 0 && !x.a.Writes[w].Injected {
			span := x.a.HoldSpan(id)
			actions[len(actions)-1].Detail += " · " + x.say("step.injected.stale", "time", Duration(span.To-span.From))
		}
	}
	sort.Slice(actions, func(i, j int) bool { return actions[i].Seq < actions[j].Seq })
	if more := len(reads) + len(requests) + len(writes) - len(actions); more > 0 {
		actions = append(actions, Action{Title: x.count("did.more", more), Seq: actions[len(actions)-1].Seq})
	}
	return append(actions, Action{Title: x.say("did.result"), Detail: x.Outcome(id), Site: x.site(x.a.Rec.SiteOf(uint64(r.Handled))),
		Seq: cmp.Or(r.End, r.Start), Bad: r.Errored() || r.Handled != 0})
}

func (x *Explainer) read(id analysis.ReadID) Action {
	read := &x.a.Reads[id]
	method, detail := "Get ", versions(0, read.RV)
	if read.List && !read.Live && read.Selector != 0 {
		method, detail = "List ", x.say("did.selected", "n", Count(int(read.Count)), "total", Count(int(x.a.Rec.Event(uint64(read.Seq)).A)), "selector", x.text(read.Selector))
	} else if read.List && x.a.Rec.Process.Start != "" && x.a.Rec.Process.Hooks == 0 { // a label selector was not recorded
		method, detail = "List ", x.count("did.unfiltered", int(read.Count))
	} else if read.List {
		method, detail = "List ", x.count("did.items", int(read.Count))
	} else if read.Count == 0 {
		detail = "NotFound"
	}
	if read.Live {
		if method = "APIReader." + method; x.a.Rec.Event(uint64(read.Seq)).B == 403 {
			detail = "Forbidden"
		}
	}
	action := Action{strings.TrimSpace(method + x.kind(read.Informer) + " " + x.text(read.Object)), detail, x.site(read.Site), read.Seq, x.a.Stale(id)}
	if action.Bad {
		action.Detail = Join(detail, x.say("did.stale"))
	}
	return action
}

// Request describes a read that went to the API server or to a fake.
func (x *Explainer) Request(q *analysis.Request) Action {
	var code, items, took string
	if q.Code != 0 {
		code = number(int64(q.Code))
	}
	if q.List && q.Code == 200 {
		items = x.count("did.items", int(q.Count))
	}
	if q.Answered != 0 {
		took = Duration(x.a.At(q.Answered) - x.a.At(q.Sent))
	}
	title := strings.Join(strings.Fields(q.Method()+" "+x.kind(q.Resource)+" "+x.text(q.Object)+" "+x.text(q.Query)), " ")
	failed := q.Code >= 400 && q.Code != 404 || q.Answered != 0 && q.Code == 0
	uncached := ""
	if q.Reconcile != 0 && !x.a.IsDirect(q.Reconcile) {
		uncached = x.say("did.uncached")
	}
	return Action{title, Join(uncached, code, items, x.text(q.Error), took), x.site(q.Site), q.Sent, failed}
}

// WriteBy is like Write, but it also says who made the request.
func (x *Explainer) WriteBy(id analysis.WriteID) Action {
	action := x.Write(id)
	action.Title = x.say("did.by", "who", x.writerOf(&x.a.Writes[id], 0), "write", action.Title)
	return action
}

// Write describes a write and its response.
func (x *Explainer) Write(id analysis.WriteID) Action {
	w := &x.a.Writes[id]
	effect, confidence := x.a.Effect(id)
	var code, detail, took string
	reason := x.text(w.Error)
	if w.Code != 0 {
		code = number(int64(w.Code))
	}
	if d := x.a.At(w.Answered) - x.a.At(w.Sent); d > 0 {
		took = Duration(d)
	}
	switch {
	case w.Injected:
		detail, reason, took = x.say("step.injected.errors"), "", ""
	case effect == analysis.Changed:
		detail = Join(versions(w.SentRV, w.RV), x.changed(w.ObservedChange()))
	case effect == analysis.NoOp && confidence != analysis.Exact:
		detail = x.say("effect.no-op.probable")
	case effect == analysis.NoResponse && w.Code != 0:
		detail = x.say("effect.unknown")
	case effect != analysis.Rejected:
		detail = x.say("effect." + effect.String())
	}
	title := w.Method() + " " + x.kind(w.Resource) + " " + x.text(w.Object) + " " + x.text(w.Subresource)
	return Action{strings.TrimSpace(title), Join(code, detail, reason, took), x.site(w.Site), w.Sent,
		effect == analysis.Rejected || effect == analysis.NoResponse}
}

// Outcome says how a reconcile ended.
func (x *Explainer) Outcome(id analysis.ReconcileID) string {
	r := &x.a.Reconciles[id]
	key := "outcome." + r.Outcome.String()
	if !r.Reported && r.Outcome != analysis.Running && r.Outcome != analysis.Lost {
		key += ".inferred"
	}
	reason := x.text(r.Error)
	if r.Outcome == analysis.Panicked {
		reason = strings.TrimPrefix(reason, "panic: ") // the outcome already says so
	}
	return Join(x.say(key, "time", Duration(r.After)), reason)
}
