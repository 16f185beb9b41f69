package analysis

import (
	"cmp"
	"slices"
	"sort"

	"github.com/informerscope/informerscope/core/trace"
)

const second int64 = 1e9

// Kind names a class of problem.
type Kind string

// The kinds of finding. docs/reference/findings.md describes their rules.
const (
	Fight           Kind = "fight"
	HotLoop         Kind = "hot-loop"
	StaleRead       Kind = "stale-read"
	RelistStorm     Kind = "relist-storm"
	StuckWorker     Kind = "stuck-worker"
	BackoffBypassed Kind = "backoff-bypassed"
	NeverForgotten  Kind = "never-forgotten"
	SlowHandler     Kind = "slow-handler"
	Saturated       Kind = "saturated"
	NoOpWrite       Kind = "no-op-write"
)

// Kinds lists the kinds of finding, with likely causes before their symptoms.
func Kinds() []Kind {
	return []Kind{Fight, HotLoop, StaleRead, RelistStorm, StuckWorker, BackoffBypassed, NeverForgotten, SlowHandler, Saturated, NoOpWrite}
}

// Severity says whether a finding needs a fix.
type Severity string

// The severities.
const (
	Warning Severity = "warning"
	Note    Severity = "note" // also occurs in healthy controllers
)

// Finding is one problem of a controller or an informer. If it affects several keys, the evidence is
// that of the worst key. Fields that do not apply are zero.
type Finding struct {
	Kind       Kind
	Variant    string // the form of the problem, such as "duplicate" for a stale read
	Severity   Severity
	Confidence Confidence
	Lesson     string // the id of the lesson that shows it

	Controller ControllerID
	Informer   trace.ComponentID
	Listener   uint16
	Key        KeyID
	Keys       int     // the number of affected keys
	Affected   []KeyID // the first MaxAffected of them

	Count     int         // occurrences for all keys
	KeyCount  int         // occurrences for Key
	Duration  int64       // ns
	Reconcile ReconcileID // an example
	Seq       Seq         // when the example happened
	Write     WriteID
	Read      ReadID
	Change    ChangeID
	Other     KeyID  // another key that takes part
	Manager   string // the field manager of another client that takes part
	Paths     []string
	Site      trace.ID
	Stack     trace.ID
	Error     trace.ID
	Code      int // HTTP status
}

// MaxAffected limits Finding.Affected.
const MaxAffected = 100

// findings merges the findings of keys that have the same problem.
type findings struct {
	*Analysis
	list   []Finding
	groups map[findingGroup]int
	seen   map[uint64]keyTotal // by (index in list, key)
}

type keyTotal struct {
	count    int
	duration int64
}

type findingGroup struct {
	kind       Kind
	variant    string
	severity   Severity
	controller ControllerID
	informer   trace.ComponentID
	listener   uint16
	site       trace.Frame
}

// Findings returns the problems in the events read so far, warnings first. It takes time in proportion
// to the size of the tables.
func (a *Analysis) Findings() []Finding {
	f := &findings{Analysis: a, groups: map[findingGroup]int{}, seen: map[uint64]keyTotal{}}
	f.hotLoops()
	f.fights()
	f.staleReads()
	f.noOpWrites()
	f.retries()
	f.stuckWorkers()
	f.saturation()
	f.slowHandlers()
	f.relists()
	f.addUpEpisodes()
	kinds := Kinds()
	sort.SliceStable(f.list, func(i, j int) bool {
		x, y := &f.list[i], &f.list[j]
		if x.Severity != y.Severity {
			return x.Severity == Warning
		}
		return cmp.Or(slices.Index(kinds, x.Kind)-slices.Index(kinds, y.Kind), y.Count-x.Count) < 0
	})
	return f.list
}

// report adds a finding. Its key, controller, time and site default to those of its example.
func (f *findings) report(n Finding) {
	r := &f.Reconciles[n.Reconcile]
	n.Key, n.Seq, n.Site = cmp.Or(n.Key, r.Key), cmp.Or(n.Seq, r.Start), cmp.Or(n.Site, f.Writes[n.Write].Site)
	n.Controller, n.Confidence, n.KeyCount = cmp.Or(n.Controller, f.Keys[n.Key].Controller), cmp.Or(n.Confidence, Exact), n.Count
	group := findingGroup{n.Kind, n.Variant, n.Severity, n.Controller, n.Informer, n.Listener, trace.Frame{}}
	if n.Severity == Warning {
		group.site = f.Frame(n.Site)
	}
	i, ok := f.groups[group]
	if !ok {
		i, f.groups[group] = len(f.list), len(f.list)
		f.list = append(f.list, Finding{})
	}
	merged := &f.list[i]
	count, keys, affected := merged.Count+n.Count, merged.Keys, merged.Affected
	slot := pair(uint32(i), uint32(n.Key))
	before, seen := f.seen[slot]
	f.seen[slot] = keyTotal{before.count + n.Count, before.duration + n.Duration}
	if n.Key != 0 && !seen {
		if keys++; keys <= MaxAffected {
			affected = append(affected, n.Key)
		}
	}
	if !ok || n.KeyCount > merged.KeyCount || n.KeyCount == merged.KeyCount && n.Duration > merged.Duration {
		*merged = n
	}
	merged.Count, merged.Keys, merged.Affected = count, keys, affected
}

// addUpEpisodes makes each finding count all occurrences for its key, not only those of the worst episode.
func (f *findings) addUpEpisodes() {
	for i := range f.list {
		if n := &f.list[i]; n.Key != 0 {
			total := f.seen[pair(uint32(i), uint32(n.Key))]
			if n.KeyCount = total.count; n.Kind == HotLoop { // other kinds report their longest wait
				n.Duration = total.duration
			}
		}
	}
}

func warnIf(bad bool) Severity {
	if bad {
		return Warning
	}
	return Note
}

// lastWrite returns the last write of a reconcile that had the given effect, or 0.
func (a *Analysis) lastWrite(r ReconcileID, effect Effect) WriteID {
	for id := a.Reconciles[r].write; id != 0; id = a.Writes[id].next {
		if its, _ := a.Effect(id); its == effect {
			return id
		}
	}
	return 0
}

func (r *Reconcile) succeeded() bool { return r.Outcome == Succeeded || r.Outcome == RequeueAfter }

// Subject returns the informer or resource whose objects a finding is about, or 0.
func (a *Analysis) Subject(f Finding) trace.ComponentID {
	return cmp.Or(f.Informer, a.Changes[f.Change].Informer, a.Reads[f.Read].Informer, a.Writes[f.Write].Resource)
}
