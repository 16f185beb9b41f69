// Package watchcut makes a smaller watch file from a part of a larger one, or of kubectl's output. A cut
// says if it leaves events out, and lists the findings of the original, so that the rules report no others.
package watchcut

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
)

// Watch is a whole watch in memory. Use New, and Add its entries in order.
type Watch struct {
	Tracker *changes.Tracker
	Entries []watchfile.Entry

	times []time.Time // of each entry; for kubectl's output, the latest time in the objects so far
}

// New returns an empty Watch.
func New() *Watch { return &Watch{Tracker: changes.New()} }

// Add appends an entry.
func (w *Watch) Add(e watchfile.Entry) {
	e.Apply(w.Tracker)
	w.Entries, w.times = append(w.Entries, e), append(w.times, w.Tracker.Now())
}

// Objects is a set of objects. The nil set stands for all objects.
type Objects map[changes.Ref]bool

func (o Objects) has(e *watchfile.Entry) bool { return e.Mark == nil && (o == nil || o[e.Object.Ref]) }

// WithDependents adds the objects that a set owns, directly or not.
func (w *Watch) WithDependents(objects Objects) Objects {
	for size := 0; size < len(objects); {
		size = len(objects)
		for i := range w.Entries {
			object := &w.Entries[i].Object
			owner := object.Owner()
			if objects[owner] || objects[clusterScoped(owner)] {
				objects[object.Ref] = true
			}
		}
	}
	return objects
}

func clusterScoped(ref changes.Ref) changes.Ref {
	ref.Namespace = ""
	return ref
}

// Between returns the entries of some objects from since to until, or nil if it has no event of them. A zero
// time sets no limit.
func (w *Watch) Between(objects Objects, since, until time.Time) []watchfile.Entry {
	p := part{objects: objects, to: len(w.Entries), since: since, until: until}
	for i, at := range w.times {
		if at.Before(since) {
			p.from = i + 1
		}
		if !until.IsZero() && at.After(until) {
			p.to = min(p.to, i)
		}
	}
	for i := p.from; i < p.to; i++ {
		if objects.has(&w.Entries[i]) {
			return w.cut(p, w.findingsIn(p))
		}
	}
	return nil
}

// findingsIn returns the findings of the watch that a part shows. A cut must name no others, because it
// reports them as missing. Findings that the watch itself already misses stay.
func (w *Watch) findingsIn(p part) []changes.Genuine {
	t := replay(w.cut(p, w.Tracker.Genuine("")))
	outside, inherited := t.Summary(0).Missing, w.Tracker.Summary(0).Missing
	return slices.DeleteFunc(t.Genuine(""), func(g changes.Genuine) bool {
		return slices.Contains(outside, g) && !slices.Contains(inherited, g)
	})
}

func replay(list []watchfile.Entry) *changes.Tracker {
	t := changes.New()
	for _, e := range list {
		e.Apply(t)
	}
	return t
}

// part selects the entries of some objects with an index from from up to, but not including, to.
type part struct {
	objects      Objects
	from, to     int
	since, until time.Time // if they are zero, the times of the first and last entry
}

// cut returns a valid watch file with a part, and with the earlier state of the objects that it needs.
func (w *Watch) cut(p part, found []changes.Genuine) []watchfile.Entry {
	needed, kinds, baseline := Objects{}, Objects{}, map[changes.Ref]int{}
	found = slices.DeleteFunc(slices.Clone(found), func(g changes.Genuine) bool {
		return p.objects != nil && !p.objects[g.Object] && (g.Object.Name != "" || !p.objects.hasKindIn(g.Object))
	})
	for _, g := range found {
		needed[g.Object] = true // a stuck deletion has no later event
	}
	for i := range w.Entries[:p.to] {
		e := &w.Entries[i]
		if !p.objects.has(e) {
			continue
		}
		kinds[kindOf(e.Object.Ref)], kinds[kindOf(e.Object.Owner())] = true, true
		if i < p.from {
			baseline[e.Object.Ref] = i
			if namespace := (changes.Ref{Kind: "Namespace", Name: e.Object.Ref.Namespace}); needed[namespace] {
				needed[e.Object.Ref] = true // it can block the deletion of the Namespace
			}
		} else {
			needed[e.Object.Ref] = true
		}
	}
	// Some rules depend on objects that did not change, so the cut must say that they were watched.
	for _, g := range found {
		if g.Kind == changes.KindRollout || g.Kind == changes.KindRecreate && g.Object.Kind == "Pod" {
			kinds[changes.Ref{Kind: "ConfigMap"}], kinds[changes.Ref{Kind: "Secret"}], kinds[changes.Ref{Kind: "Node"}] = true, true, true
		}
	}
	start, end := w.period(p)
	limits := watchfile.Mark{Findings: found}
	if w.leavesOut(p) {
		limits.Notice = &changes.Notice{Reason: changes.NoticeCut}
	}
	list := []watchfile.Entry{watchfile.Marked(start, watchfile.Mark{Version: watchfile.Version}), watchfile.Marked(start, limits)}
	for i, e := range w.Entries[:p.to] {
		if i < p.from && !e.At.IsZero() {
			e.At = start
		}
		switch ref := e.Object.Ref; {
		case e.Mark != nil:
			if concerns(e.Mark, kinds) {
				list = append(list, e)
			}
		case !p.objects.has(&e):
		case i >= p.from:
			list = append(list, e)
		case baseline[ref] == i && needed[ref] && e.Type != changes.TypeDeleted:
			if e.Type != changes.TypeScanned { // that is no baseline
				e.Type, e.At = changes.TypeListed, time.Time{}
			}
			list = append(list, e)
		}
	}
	return append(list, watchfile.Marked(end, watchfile.Mark{}))
}

// leavesOut reports whether a part lacks an event of the watch, or of a watch that this one was cut from.
func (w *Watch) leavesOut(p part) bool {
	for i := range w.Entries {
		e := &w.Entries[i]
		wasCut := e.Mark != nil && e.Mark.Notice != nil && e.Mark.Notice.Reason == changes.NoticeCut
		kept := p.objects.has(e) && p.from <= i && i < p.to
		if wasCut || e.Mark == nil && !kept {
			return true
		}
	}
	return false
}

// period returns when a part starts and ends. Both times are zero for kubectl's output, whose times stay
// in its objects.
func (w *Watch) period(p part) (start, end time.Time) {
	last := len(w.Entries) - 1
	if w.Entries[0].At.IsZero() && w.Entries[last].At.IsZero() {
		return start, end
	}
	start, end = w.times[min(p.from, last)], w.times[p.to-1]
	if p.from > 0 && !p.since.IsZero() {
		start = p.since
	}
	if p.to <= last && !p.until.IsZero() {
		end = p.until
	}
	return start, end
}

func kindOf(ref changes.Ref) changes.Ref { return changes.Ref{Group: ref.Group, Kind: ref.Kind} }

// hasKindIn reports whether the set has an object with the kind and the namespace of ref.
func (o Objects) hasKindIn(ref changes.Ref) bool {
	for member := range o {
		if member.Name = ""; member == ref {
			return true
		}
	}
	return false
}

// concerns reports whether a cut with objects of some kinds needs a mark.
func concerns(m *watchfile.Mark, kinds Objects) bool {
	for _, t := range [...]*changes.Type{m.Watching, m.Gap} {
		if t != nil {
			return kinds[changes.Ref{Group: t.Group(), Kind: t.Kind}]
		}
	}
	return m.Notice != nil && m.Notice.Reason != changes.NoticeCut
}
