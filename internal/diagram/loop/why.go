package loop

import (
	"slices"
	"sort"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
)

// Why explains the key that the view selects, or else the key that was active last.
type Why struct {
	explain.Answer
	Controller trace.ComponentID
	Key        trace.ID // 0 if there is no key to explain
	Subject    string   // names the key and its controller, unless there is only one of each
	Numbered   int      // the index in Causes of the chain that has badges, or -1

	// Ignored explains a handler call of this step that enqueued nothing. If set, it has the badges.
	IgnoredTitle string
	Ignored      []explain.Step
}

// chain returns the steps that have badges.
func (w *Why) chain() []explain.Step {
	if w.Numbered >= 0 {
		return w.Causes[w.Numbered]
	}
	return w.Ignored
}

// drawnChain returns the steps that the diagram numbers, which it does only if the user asks why.
func (f *frame) drawnChain() []explain.Step {
	if !f.asked {
		return nil
	}
	return f.why.chain()
}

func (f frameBuilder) explain() Why {
	a := f.Analysis
	x := explain.New(a, f.view.Lang)
	w := Why{Controller: f.view.Controller}
	key := f.explainedKey()
	if key != 0 {
		w.Answer = x.WhyKey(key, analysis.Seq(f.To))
		w.Controller, w.Key = a.Controllers[a.Keys[key].Controller].Component, a.Keys[key].Name
		if len(a.Controllers[a.Keys[key].Controller].Keys) > 1 || len(f.roster.Controllers) > 1 {
			w.Subject = f.say("why.subject", "key", f.label(w.Key), "name", label(f.rec, w.Controller))
		}
	}
	w.Numbered = len(w.Causes) - 1
	if f.view.Steps != nil {
		w.Causes, w.Numbered = [][]explain.Step{f.view.Steps}, 0
	} else if n := f.view.Cause; n > 0 && n <= len(w.Causes) {
		w.Numbered = n - 1
	} else if call := f.ignoredCall(); call != 0 && f.view.Key == "" {
		w.IgnoredTitle = f.say("why.ignored", "key", f.label(a.Calls[call].Object))
		w.Ignored, w.Numbered = x.Ignored(call), -1
		if w.Ignored[0].Stage == explain.StageWrite { // name the writer as the causes below do
			w.Ignored[0].Title = x.Writer(a.Calls[call].Change, key).Title
		}
	} else if end := uint64(f.reconcileOf(w.Controller, w.Key).End); end != 0 && end <= f.From && f.view.Key == "" && len(a.Pending(key, analysis.Seq(f.To))) == 0 {
		w.Numbered = -1 // the chain ended before this step, and must not look like its effect
	}
	return w
}

// ignoredCall returns the step's last handler call if it has finished and enqueued nothing.
func (f frameBuilder) ignoredCall() analysis.CallID {
	id := f.callsUpTo(f.To) - 1
	c := &f.Analysis.Calls[id]
	if uint64(c.End) <= f.From || uint64(c.End) > f.To || c.Enqueued > 0 {
		return 0
	}
	for _, e := range f.rec.Edges() {
		if e.Listener == c.Listener && f.selects(e.To) {
			return analysis.CallID(id)
		}
	}
	return 0
}

// callsUpTo returns the index of the first handler call that starts after the event seq.
func (m *Moment) callsUpTo(seq uint64) int {
	calls := m.Analysis.Calls
	return sort.Search(len(calls), func(i int) bool { return uint64(calls[i].Start) > seq })
}

// writesUpTo returns the index of the first write that is sent after the event seq.
func (m *Moment) writesUpTo(seq uint64) int {
	writes := m.Analysis.Writes
	return sort.Search(len(writes), func(i int) bool { return uint64(writes[i].Sent) > seq })
}

func (f frameBuilder) selects(controller trace.ComponentID) bool {
	return f.view.Controller == controller || f.view.Controller == 0 && slices.Contains(f.roster.Controllers, controller)
}

// explainedKey returns the key to explain, or 0.
func (f frameBuilder) explainedKey() analysis.KeyID {
	a := f.Analysis
	if f.view.Key != "" {
		return f.namedKey()
	}
	for seq := f.To; seq >= f.first; seq-- {
		e := f.rec.Event(seq)
		switch e.Op {
		case trace.Restart:
			return 0
		case trace.CacheGet, trace.CacheList, trace.CacheWait, trace.WriteSend:
			e = scopeOf(f.rec, seq)
		case trace.Enqueue, trace.QueueAdd, trace.QueueGet, trace.QueueDone, trace.HeapAdd:
		default:
			continue
		}
		if c := f.rec.ComponentOf(e.Part); f.selects(c) {
			if key := a.KeyOf(a.ControllerOf(c), e.Key); key != 0 {
				return key
			}
		}
	}
	return 0
}

// namedKey returns the key that the view names. It prefers an exact match to one without the namespace.
func (f frameBuilder) namedKey() (found analysis.KeyID) {
	suffix := "/" + f.view.Key
	for _, c := range f.Analysis.Controllers {
		if !f.selects(c.Component) {
			continue
		}
		for _, key := range c.Keys {
			if name := f.rec.Text(f.Analysis.Keys[key].Name); name == f.view.Key {
				return key
			} else if found == 0 && strings.HasSuffix(name, suffix) {
				found = key
			}
		}
	}
	return found
}

// scopeOf returns the event that caused the event seq, or the zero Event.
func scopeOf(rec *trace.Recorder, seq uint64) trace.Event {
	if cause := rec.CauseOf(seq); cause != 0 {
		return rec.Event(cause)
	}
	return trace.Event{}
}

// controllerOf returns the controller that ran a reconcile, or 0.
func controllerOf(a *analysis.Analysis, r analysis.ReconcileID) trace.ComponentID {
	return a.Controllers[a.Keys[a.Reconciles[r].Key].Controller].Component
}

// causingWrite returns the reconciler's write that starts the numbered chain, or 0.
func (f *frame) causingWrite() (write analysis.WriteID) {
	for _, step := range f.drawnChain() {
		if step.Stage != explain.StageWrite || step.Reconcile == 0 {
			continue
		}
		for _, id := range f.Analysis.WritesOf(step.Reconcile) {
			if w := &f.Analysis.Writes[id]; w.Sent == step.Seq && uint64(w.Sent) <= f.To {
				write = id
			}
		}
	}
	return write
}
