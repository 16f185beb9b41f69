package story

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
)

const (
	briefly   = 1e9 // a reconcile that began earlier before a shutdown may be stuck, in ns
	minPolls  = 3   // reconciles without a write that count as polling
	maxMissed = 3   // facts about the objects that changed after one reconcile read them
)

// worker is the keys of an object in the latest instance of one controller.
type worker struct {
	*share
	controller  analysis.ControllerID
	keys        []analysis.KeyID
	end         analysis.Seq // the last event that counts: of the story, or the controller's shutdown
	last        analysis.ReconcileID
	interrupted bool // the shutdown cut the reconcile after last short
}

func (w *worker) name() string { return w.Rec.Components()[w.Controllers[w.controller].Component].Name }

func (w *worker) isDirect() bool { return w.Controllers[w.controller].Direct }

// workers returns the controllers that have a key for the object. The last one ran most recently.
func (s *telling) workers() (list []*worker) {
	for _, p := range s.shares {
		end := s.end(p)
		for _, k := range p.keys {
			key := &p.Keys[k]
			if len(key.Causes) == 0 || p.Causes[key.Causes[0]].Seq > end {
				continue
			}
			w := &worker{share: p, controller: key.Controller, end: min(end, cmp.Or(p.Controllers[key.Controller].ShutDown(), end))}
			last := p.ReconcileAt(k, w.end)
			ran := last != 0
			for last != 0 && !s.includes(p, last) {
				last = p.Before(last)
			}
			if ran && last == 0 && len(p.Pending(k, w.end)) == 0 { // only in other tests
				continue
			}
			i := slices.IndexFunc(list, func(other *worker) bool { return other.share == p && other.controller == key.Controller })
			if i < 0 {
				// A controller that started after another with its name had stopped replaces it.
				first := p.at(p.Causes[key.Causes[0]].Seq)
				list = slices.DeleteFunc(list, func(old *worker) bool { return old.name() == w.name() && (old.isDirect() || old.at(old.end) < first) })
				i, list = len(list), append(list, w)
			}
			list[i].keys, list[i].last = append(list[i].keys, k), max(list[i].last, last)
		}
	}
	for _, w := range list {
		r, shut := &w.Reconciles[w.last], w.Controllers[w.controller].ShutDown()
		if shut == w.end && r.End != 0 && w.Inconclusive(w.last) && w.At(shut)-w.At(r.Start) < briefly && w.Before(w.last) != 0 {
			w.last, w.interrupted = w.Before(w.last), true
		}
	}
	slices.SortStableFunc(list, func(a, b *worker) int {
		return cmp.Compare(a.at(a.Reconciles[a.last].Start), b.at(b.Reconciles[b.last].Start))
	})
	return list
}

// isUnreconciledKind reports whether every recorded controller is known to reconcile another kind.
func (s *telling) isUnreconciledKind() bool {
	hasControllers := false
	for _, p := range s.processes {
		for _, c := range p.Controllers[1:] {
			kind := p.Rec.Components()[c.Component].ObjectKind
			if !c.Hidden && (kind == "" || strings.EqualFold(kind, s.Story.Kind)) {
				return false
			}
			hasControllers = hasControllers || !c.Hidden
		}
	}
	return hasControllers && s.Story.Kind != ""
}

// workFacts adds what each controller will do next and what it missed. It returns a sentence about the last.
func (s *telling) workFacts() (activity string) {
	workers := s.workers()
	if len(workers) == 0 {
		never := s.say("never")
		if s.Fake != "" || len(s.versions) > 0 && s.versions[0].Observed {
			if s.Until != End { // a test need not reconcile the objects that it uses
				return ""
			}
			never = s.say("never.direct")
		} else if s.isUnreconciledKind() {
			never = s.say("never.kind")
		}
		s.add("next", "never", never)
		s.filteredFacts()
		return never
	}
	for _, w := range workers {
		kind, words := s.next(w)
		if len(workers) > 1 {
			words = explain.Join(s.actor(w.share, w.controller), words)
		}
		s.add("next", kind, words)
		_, exists := s.current()
		if kind == "running" {
			s.markUnfinished(w.at(w.Reconciles[w.last].Start))
		} else if kind != "unknown" && (exists || kind != "idle") {
			for id := w.last; w.Reconciles[id].Errored() && !w.Inconclusive(w.last); id = w.Before(id) {
				s.markUnfinished(w.at(w.Reconciles[id].Start))
			}
		}
		asked := s.Focus == nil || s.Focus(w.Analysis, w.controller)
		if asked || activity == "" {
			activity = words
		}
		if asked && w.last != 0 {
			s.Last = Reconcile{w.Analysis, w.last}
			s.Lasts = slices.Insert(s.Lasts, 0, s.Last)
		}
	}
	for _, w := range workers {
		s.missedFacts(w)
	}
	return activity
}

// actor names a controller, with its process if the object has several.
func (s *telling) actor(p *share, c analysis.ControllerID) string {
	name := p.Controllers[c].Name
	if len(s.shares) > 1 {
		name += ", " + p.Label()
	}
	return explain.Safe(name)
}

// next says how a controller's last reconcile ended and whether another will follow.
func (s *telling) next(w *worker) (kind, words string) {
	r, now := &w.Reconciles[w.last], w.at(w.end)
	hasStopped := w.Controllers[w.controller].ShutDown() == w.end
	if !hasStopped {
		now = min(s.Until, w.Offset+w.End())
	}
	switch gap := slices.IndexFunc(w.Gaps, func(g analysis.Gap) bool { return g.Seq > r.Start && g.Seq <= w.end }); {
	case gap >= 0:
		return "unknown", s.say("next.unknown")
	case r.End > w.end && r.End <= s.end(w.share) && now-w.at(r.Start) < briefly:
		return "interrupted", s.say("next.stopped")
	case w.last != 0 && (r.End == 0 || r.End > w.end):
		return "running", s.say("next.running", "t", explain.Duration(now-w.at(r.Start)))
	}
	kind, due := "idle", End
	for _, k := range w.keys {
		for _, id := range w.Pending(k, w.end) {
			if c := &w.Causes[id]; c.Due == 0 || c.Ready != 0 && c.Ready <= w.end {
				kind = "queued"
			} else if due = min(due, w.Offset+c.Due); kind == "idle" {
				kind = "delayed"
			}
		}
	}
	if w.interrupted {
		kind = "interrupted"
	}
	wait := due - now
	if kind == "idle" {
		wait = now - w.at(r.End)
	}
	words = s.say("next."+kind, "t", explain.Duration(wait))
	isPaused := w.PausedAt(w.controller, w.end)
	switch {
	case w.isDirect():
		words = s.say("next.direct")
	case kind == "queued" && hasStopped:
		words = s.say("next.queued.stopped")
	case kind == "queued" && isPaused:
		words = s.say("next.queued.paused")
	case kind == "delayed" && isPaused:
		words = s.say("next.delayed.paused", "t", explain.Duration(wait))
	}
	if w.last == 0 {
		isUnread := len(w.Controllers[w.controller].Reconciles) == 0 && !isPaused
		if isUnread && kind != "idle" && !w.Rec.Process.Cut {
			added := w.x.Cause(w.Keys[w.keys[0]].Causes[0])[0]
			words = explain.Join(s.say("next.unread"), added.Title, added.Detail)
		}
		return kind, words
	}
	did := s.say("last.wrote")
	switch polls, generation := s.polls(w); {
	case r.Errored():
		did = s.say("last.failed")
	case r.Handled != 0:
		did = s.say("last.handled")
	case polls >= minPolls && generation > 1:
		kind, did = "polling", s.say("last.polled.since", "n", explain.Count(polls), "number", number(generation))
	case polls >= minPolls:
		kind, did = "polling", s.say("last.polled", "n", explain.Count(polls))
	case w.FinalWrite(w.last) == 0 && w.IsTest() && w.Rec.Process.Hooks < 4 && len(w.Writes)+len(w.Requests) == 2:
		did = s.say("last.unrecorded") // an older recorder did not see a fake
	case w.FinalWrite(w.last) == 0:
		did = s.say("last.nothing")
	case ignoredFailure(w.Analysis, w.last):
		did = s.say("last.ignored")
	case !slices.ContainsFunc(w.WritesOf(w.last), func(id analysis.WriteID) bool { return !w.IsNoOp(id) }):
		did = s.say("last.no-op")
	}
	return kind, w.x.Sentences(did, words)
}

// Earlier returns the latest reconcile, up to r, that changed something or handled an outside change to its
// object. It is the zero Reconcile if there is none.
func (t *Teller) Earlier(r Reconcile) Reconcile {
	a := r.Process
	object := t.ObjectOfKey(a, a.Reconciles[r.ID].Key)
	outside := func(id analysis.CauseID) bool {
		call := &a.Calls[a.Causes[id].Call]
		return call.Kind == analysis.ByEvent && a.Link(id).From == 0 && objectOf(a, a.Rec.ComponentOf(call.Listener), a.Rec.Text(call.Object)) == object
	}
	for ; r.ID != 0; r.ID = a.Before(r.ID) {
		if r.wrote() || slices.ContainsFunc(a.CausesOf(r.ID), outside) {
			return r
		}
	}
	return Reconcile{}
}

// ignoredFailure reports whether a write failed with more than NotFound or AlreadyExists, which are routine.
func ignoredFailure(a *analysis.Analysis, id analysis.ReconcileID) bool {
	return slices.ContainsFunc(a.WritesOf(id), func(write analysis.WriteID) bool {
		w := &a.Writes[write]
		return w.Failed() && w.Code != analysis.StatusNotFound && (w.Code != analysis.StatusConflict || analysis.ObjectsAdded(w) <= 0)
	})
}

// polls counts the last reconciles that asked to run again and wrote nothing, since the spec last changed. If
// those are all since that change, it also returns the generation.
func (s *telling) polls(w *worker) (n int, generation int64) {
	var changed int64
	if v, exists := s.current(); exists {
		generation = v.meta().Generation
		changed = s.since(func(old version) bool { return old.meta().Generation == generation }).seen
	}
	id := w.last
	for ; id != 0 && w.at(w.Reconciles[id].Start) >= changed; id = w.Before(id) {
		if w.Reconciles[id].Outcome != analysis.RequeueAfter || w.FinalWrite(id) != 0 {
			return n, 0
		}
		n++
	}
	if id == 0 || len(w.keys) > 1 { // another process or key may have written
		return n, 0
	}
	return n, generation
}

// missedFacts adds the objects that changed in the cache after the last reconcile read them, if that
// enqueued none of the keys. The keys' own writes count only if the read was stale.
func (s *telling) missedFacts(w *worker) {
	type cached struct {
		resource string
		key      string
	}
	told, missed := map[cached]bool{}, 0
	for id := range w.LatestReads(w.last) {
		read := &w.Reads[id]
		what := cached{w.Rec.Components()[read.Informer].Resource, w.Rec.Text(read.Object)}
		if read.List || read.Live || told[what] {
			continue
		}
		told[what] = true
		change := w.Cached(read.Informer, read.Object)
		for w.Changes[change].Seq > w.end {
			change = w.Changes[change].Previous
		}
		c := &w.Changes[change]
		write, _ := w.Writer(change)
		stale := w.Stale(id) && read.Missed == write
		if c.Seq < read.Seq || !stale && slices.Contains(w.keys, w.KeyOfWrite(write)) || read.Count == 0 && c.Type == analysis.Deleted {
			continue
		}
		kind := "changed"
		if read.Count == 0 {
			kind = "created"
		} else if stale {
			kind = "stale"
		}
		if reason := s.whyUnseen(w, change); reason != "" && missed < maxMissed {
			words := s.say("missed."+kind, "object", explain.Safe(w.ObjectKind(c.Informer)+" "+what.key), "change", w.x.Writer(change, 0).Title, "at", Clock(w.at(c.Seq)))
			s.add("missed", kind, w.x.Sentences(words, reason))
			missed++
		}
	}
}

// whyUnseen says why a change enqueued none of a worker's keys, or "" if it did or still can.
func (s *telling) whyUnseen(w *worker, change analysis.ChangeID) string {
	c := &w.Changes[change]
	for _, k := range w.keys {
		for _, id := range slices.Backward(w.Keys[k].Causes) {
			if cause := &w.Causes[id]; cause.Seq < c.Seq {
				break
			} else if cause.Due == 0 && cause.Seq <= w.end {
				return ""
			}
		}
	}
	watchesKind := slices.Contains(w.WatchedKinds(w.controller), w.ObjectKind(c.Informer))
	if call := w.DroppedCall(change, w.controller); call != 0 {
		return s.dropped(w.share, call)
	} else if !watchesKind {
		return s.say("missed.unwatched", "kind", explain.Safe(w.ObjectKind(c.Informer)))
	} else if _, idle := w.IdleSince(w.keys[0], c.Seq); idle {
		return s.say("missed.unmapped")
	}
	return ""
}

// dropped says which predicate or handler dropped an event.
func (s *telling) dropped(p *share, call analysis.CallID) string {
	steps := p.x.Ignored(call)
	last := steps[len(steps)-1]
	if p.Calls[call].FilteredBy != 0 { // a name such as Or cannot start a sentence
		last.Title = s.say("predicate", "fact", last.Title)
	}
	return explain.Join(last.Title, last.Detail)
}

// filteredFacts adds the last event of an object without a key that a predicate filtered.
func (s *telling) filteredFacts() {
	if v, exists := s.current(); exists {
		if call := v.DroppedCall(v.id, 0); v.Calls[call].FilteredBy != 0 {
			s.add("missed", "filtered", s.dropped(v.share, call))
		}
	}
}
