package story

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
)

const (
	maxPaths   = 50  // bytes of two changed fields
	maxOutcome = 100 // characters of a result and its error
	maxCycle   = 4   // the most lines in a cycle that is folded
	minRounds  = 3   // how often such a cycle must repeat
	maxWrites  = 3   // that one line names
)

// Event is one line of a history. It stands for Count similar events from At to Until, and describes the last.
type Event struct {
	Kind          string // change, write, reconcile, process, gap, fault or test
	Title, Detail string
	At, Until     int64
	Count         int
	Bad           bool      // an error, a rejected write or a failed test
	Idle          bool      // reconciles that neither wrote nor failed
	Reconcile     Reconcile // that the event is, or that made it

	like     string // equal for similar events
	first    uint32 // the number of the first reconcile
	describe func(*Event)
}

func (s *telling) history() []Event {
	var events []Event
	add := func(kind string, at int64, like string, describe func(*Event)) {
		if at < s.Since {
			return
		}
		events = append(events, Event{Kind: kind, At: at, Until: at, Count: 1, like: kind + like, describe: describe})
	}
	for i, v := range s.versions {
		s.addVersion(add, v, i > 0 && s.versions[i-1].uid != v.uid)
	}
	for i, p := range s.shares {
		end := s.end(p)
		if i > 0 && end > 0 {
			add("process", p.Offset, p.Label(), func(e *Event) { e.Title = s.say("started", "process", explain.Safe(p.Label())) })
		}
		for _, g := range p.Gaps {
			if g.Seq <= end {
				add("gap", p.at(g.Seq), "", func(e *Event) { e.Title = s.say("gap") })
			}
		}
		s.addWrites(add, p, end)
		for id, f := range p.Faults {
			if s.isOwn(p.Analysis, f.Write) && f.Seq <= end {
				add("fault", p.at(f.Seq), fmt.Sprint(f.Kind, p.Frame(p.Writes[f.Write].Site)), func(e *Event) { e.Title = s.short(p.x.Fault(analysis.FaultID(id))) })
			}
		}
		for _, k := range p.keys {
			for _, id := range p.Keys[k].Reconciles {
				if start := p.Reconciles[id].Start; start <= end && s.includes(p, id) {
					add("reconcile", p.at(start), fmt.Sprint(i, signature(p.Analysis, id)), func(e *Event) { s.describeReconcile(e, p, id) })
					events[len(events)-1].first = p.Reconciles[id].Number
				}
			}
		}
	}
	slices.SortStableFunc(events, func(a, b Event) int { return cmp.Compare(a.At, b.At) })
	for length := 1; length <= maxCycle; length++ {
		events = fold(events, length)
	}
	for i := range events {
		events[i].describe(&events[i])
	}
	return events
}

type adder func(kind string, at int64, like string, describe func(*Event))

// isOwn reports whether one of the object's own reconciles made a write. That reconcile's line names it.
func (s *telling) isOwn(a *analysis.Analysis, id analysis.WriteID) bool {
	_, own := slices.BinarySearch(s.Keys(s.Object, a), a.KeyOfWrite(id))
	return own
}

func (s *telling) addVersion(add adder, v version, reborn bool) {
	write, confidence := v.Writer(v.id)
	by := analysis.PeerWrite{Process: v.Analysis, Write: write}
	if peer, _ := v.PeerWriter(v.id); write == 0 && peer.Process != nil {
		by = peer
	}
	if s.isOwn(by.Process, by.Write) && !v.removed() && !reborn && (write == 0 || confidence != analysis.Unknown) {
		return
	}
	w, at := &by.Process.Writes[by.Write], v.seen
	if v.Observed && v.Initial { // it was there before the first request, and its reconcile
		request := v.Rec.CauseOf(uint64(v.Seq))
		at = v.at(cmp.Or(analysis.Seq(v.Rec.CauseOf(request)), analysis.Seq(request), v.Seq))
	}
	if by.Write != 0 && !v.removed() {
		at = min(at, by.Process.Offset+by.Process.At(w.Sent))
	}
	like := fmt.Sprint(v.Type, v.Initial, reborn, v.meta().Deleting, by.Process.Offset, by.Process.Frame(w.Site), v.Manager(v.id), v.Paths(v.id), transitions(v.Analysis, v.id))
	add("change", at, like, func(e *Event) {
		step := v.x.Writer(v.id, 0)
		e.Title, e.Detail = step.Title, explain.Join(v.x.List(transitions(v.Analysis, v.id), 2), step.Detail)
		if by.Write != 0 && step.Confidence != analysis.Exact {
			e.Title += " [" + v.x.Confidence(step.Confidence) + "]"
		}
		if reborn {
			e.Detail = explain.Join(s.say("reborn"), e.Detail)
		}
		if v.Initial && v.meta().Deleting {
			e.Detail = explain.Join(s.state("deleting"), e.Detail)
		}
		if w.Reconcile != 0 {
			e.Reconcile = Reconcile{by.Process, w.Reconcile}
		}
		for _, k := range v.keys {
			if call := v.DroppedCall(v.id, v.Keys[k].Controller); v.Calls[call].FilteredBy != 0 {
				e.Detail = explain.Join(e.Detail, s.say("filtered", "predicate", explain.Safe(v.Rec.Text(v.Calls[call].FilteredBy))))
				break
			}
		}
	})
}

// addWrites adds other writers' failed writes to the object, and those that no informer saw.
func (s *telling) addWrites(add adder, p *share, end analysis.Seq) {
	name, _ := p.Rec.Lookup(s.Key)
	tests := map[int64]bool{}
	for id := range analysis.WriteID(len(p.Writes)) {
		w := &p.Writes[id]
		if w.Object != name || id == 0 || w.Sent > end || objectOf(p.Analysis, w.Resource, s.Key) != s.Object {
			continue
		}
		test, _ := codepath.TestOf(p.Rec, uint64(w.Sent))
		tests[test] = true
		isUnseenRemoval := id == s.unseenRemoval(p)
		isUnseen := len(s.versions) == 0 || s.Fake != "" && w.ObservedChange() == 0
		if needsLine := w.Failed() || isUnseen || isUnseenRemoval; needsLine && !s.isOwn(p.Analysis, id) {
			add("write", p.at(w.Sent), fmt.Sprint(w.Verb, w.Code, p.Frame(w.Site)), func(e *Event) {
				action := p.x.WriteBy(id)
				e.Title, e.Detail, e.Bad = action.Title, explain.Join(action.Detail, action.Site), action.Bad
				if isUnseenRemoval {
					e.Detail = explain.Join(s.say("deleted.unseen"), e.Detail)
				}
			})
		}
	}
	s.addTests(add, p, tests)
}

// signature is equal for reconciles that did the same.
func signature(a *analysis.Analysis, id analysis.ReconcileID) string {
	r := &a.Reconciles[id]
	like := fmt.Sprint(a.Keys[r.Key].Controller, r.Outcome, Reconcile{a, id}.pathID(), analysis.ErrorClass(a.Rec.Text(r.Error), ""))
	for write := range a.LatestWrites(id) {
		w := &a.Writes[write]
		like += fmt.Sprint(" ", w.Resource, w.Verb, w.Subresource, w.Code, a.IsNoOp(write), changedPaths(a, write, trace.Change.String))
	}
	return like
}

func (s *telling) describeReconcile(e *Event, p *share, id analysis.ReconcileID) {
	r := &p.Reconciles[id]
	e.Reconcile, e.Bad = Reconcile{p.Analysis, id}, r.Errored() || p.FailedWrite(id) != 0
	var wrote []string
	noOps := 0
	for _, write := range p.WritesOf(id) {
		if p.IsNoOp(write) {
			noOps++
		} else if words := s.describeWrite(p, write); !slices.Contains(wrote, words) {
			wrote = append(wrote, words)
		}
	}
	e.Idle = len(wrote) == 0 && !e.Bad
	if noOps > 0 {
		wrote = append(wrote, s.say("wrote.no-op", "n", explain.Count(noOps)))
	}
	e.Title = s.say("wrote.nothing", "who", s.who(e))
	if len(wrote) > 0 {
		e.Title = s.say("wrote", "who", s.who(e), "writes", p.x.List(wrote, maxWrites))
	}
	if r.Outcome != analysis.Succeeded || r.Handled != 0 {
		e.Detail = p.x.Outcome(id)
	}
	if letters := []rune(e.Detail); len(letters) > maxOutcome && !p.x.All {
		e.Detail = string(letters[:maxOutcome]) + "…"
	}
	if call := &p.Calls[p.Causes[p.FirstCause(id)].Call]; call.Kind == analysis.ByEvent && e.Count == 1 {
		if trigger := objectOf(p.Analysis, p.Rec.ComponentOf(call.Listener), p.Rec.Text(call.Object)); trigger != s.Object {
			e.Detail = explain.Join(e.Detail, s.say("after", "object", explain.Safe(s.short(s.Teller.Kind(trigger)+" "+trigger.Key))))
		}
	}
	if reads := p.ReadsOf(id); e.Count == 1 && slices.ContainsFunc(reads, p.Stale) {
		kind := p.ObjectKind(p.Reads[reads[slices.IndexFunc(reads, p.Stale)]].Informer)
		e.Detail = explain.Join(e.Detail, s.say("stale", "kind", explain.Safe(kind)))
	}
	e.Detail = explain.Join(e.Detail, s.returnedAt(e.Reconcile))
}

func (s *telling) describeWrite(p *share, id analysis.WriteID) string {
	w, note := &p.Writes[id], ""
	switch effect, _ := p.Effect(id); {
	case w.Code >= analysis.StatusBadRequest:
		note = number(int64(w.Code))
	case effect != analysis.Changed:
		note = s.say("effect." + effect.String())
	default:
		paths := changedPaths(p.Analysis, id, p.x.Field)
		if note = p.x.List(paths, 2); len(note) > maxPaths {
			note = p.x.List(paths, 1)
		}
	}
	words := s.short(p.x.Write(id).Title)
	if note != "" {
		words += " (" + note + ")"
	}
	return words
}

// changedPaths returns the fields that an update is known to have changed. Transitions come first, and replace
// the paths of the phase and the conditions.
func changedPaths(a *analysis.Analysis, id analysis.WriteID, name func(trace.Change) string) []string {
	for _, change := range a.ChangesOf(id) {
		diff, _ := a.Diff(change)
		if len(diff.Changes) == 0 || analysis.ObjectsAdded(&a.Writes[id]) != 0 {
			continue
		}
		paths := transitions(a, change)
		hasTransitions := len(paths) > 0
		for _, c := range diff.Changes {
			if path := c.String(); !hasTransitions || path != "status.phase" && !strings.HasPrefix(path, "status.conditions") {
				paths = append(paths, name(c))
			}
		}
		return paths
	}
	return nil
}

// transitions returns the phase and the conditions that a change set, as in "phase=Ready → Pending".
func transitions(a *analysis.Analysis, id analysis.ChangeID) (list []string) {
	c := &a.Changes[id]
	if c.Previous == 0 || c.Type == analysis.Deleted || a.UID(id) != a.UID(c.Previous) {
		return nil
	}
	before, _ := codepath.StatusOf(a.Rec, a.Changes[c.Previous].Value)
	after, _ := codepath.StatusOf(a.Rec, c.Value)
	old := map[string]string{"phase": before.Phase}
	for _, condition := range before.Conditions {
		old[condition.Type] = condition.Status
	}
	for _, now := range slices.Insert(after.Conditions, 0, codepath.Condition{Type: "phase", Status: after.Phase}) {
		if was := old[now.Type]; was != now.Status && now.Status != "" {
			list = append(list, now.Type+"="+strings.TrimPrefix(was+" → "+now.Status, " → "))
		}
	}
	return list
}

// who names the reconciles of an event, with as much as tells them from the object's others.
func (s *telling) who(e *Event) string {
	a, its := e.Reconcile.Process, &e.Reconcile.Process.Reconciles[e.Reconcile.ID]
	controller, keys := a.Keys[its.Key].Controller, s.Keys(s.Object, a)
	var extra []string
	if slices.ContainsFunc(keys, func(k analysis.KeyID) bool { return a.Keys[k].Controller != controller }) {
		extra = append(extra, a.Controllers[controller].Name)
	}
	if _, rest := a.KeyObject(its.Key); rest != "" && rest != "…" {
		extra = append(extra, rest)
	}
	if len(s.shares) > 1 {
		extra = append(extra, "pid "+number(int64(a.Rec.Process.PID)))
	}
	who := s.say("reconcile", "number", number(int64(its.Number)))
	if e.first < its.Number {
		who = s.say("reconcile.range", "from", number(int64(e.first)), "to", number(int64(its.Number)))
	}
	if len(extra) > 0 {
		who += " (" + explain.Safe(strings.Join(extra, ", ")) + ")"
	}
	return who
}

// Shown says which events of a history fit in about limit rows. It keeps the first and the last, and then the
// latest. Idle reconciles get only the rows that are left.
func Shown(history []Event, limit int) []bool {
	shown := make([]bool, len(history))
	if len(history) <= limit+1 { // a row about one hidden event saves nothing
		limit = len(history)
	}
	for _, wanted := range []func(int) bool{
		func(i int) bool { return i == 0 || i == len(history)-1 },
		func(i int) bool { return !history[i].Idle },
		func(int) bool { return true },
	} {
		for i := len(history) - 1; i >= 0 && limit > 0; i-- {
			if !shown[i] && wanted(i) {
				shown[i], limit = true, limit-1
			}
		}
	}
	return shown
}

// fold replaces the rounds of each cycle of the given length with one round.
func fold(events []Event, length int) []Event {
	folded := events[:0]
	for i := 0; i < len(events); {
		repeats := 0 // the events after the first round that are like the one a round earlier
		for j := i + length; j < len(events) && events[j].like == events[j-length].like; j++ {
			repeats++
		}
		rounds := 1 + repeats/length
		if rounds < min(length+1, minRounds) {
			folded, i = append(folded, events[i]), i+1
			continue
		}
		for j := i + length; j < i+rounds*length; j++ {
			first := &events[i+(j-i)%length]
			first.Count, first.Until, first.describe = first.Count+events[j].Count, events[j].Until, events[j].describe
		}
		folded, i = append(folded, events[i:i+length]...), i+rounds*length
	}
	return folded
}
