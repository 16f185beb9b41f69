package changes

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
)

// Rule is one kind of finding.
type Rule struct {
	Kind   string
	Lesson string // the step of a lesson that shows the problem, such as "owns@12"

	// ofObject examines one object's history, given what earlier rules found in it. ofTracker examines
	// anything else. A rule has at most one of the two.
	ofObject  func(t *Tracker, o *object, found []Finding) []Finding
	ofTracker func(t *Tracker) []Finding
}

// Rules returns the rules, in the order in which their findings are listed.
func Rules() []Rule {
	return []Rule{fightRule, loopRule, rolloutRule, recreateRule, pileRule, leaderRule, stuckRule}
}

// Kinds returns the kinds of the rules.
func Kinds() (kinds []string) {
	for _, r := range Rules() {
		kinds = append(kinds, r.Kind)
	}
	return kinds
}

// Finding is a problem in one or more objects of one kind. [Finding.Explain] puts it into words.
type Finding struct {
	Kind     string            `json:"kind"`
	Variant  string            `json:"variant"`
	Severity evidence.Severity `json:"severity"`

	Object      Ref      `json:"object"`             // the object with the highest count
	ObjectID    int      `json:"objectID,omitempty"` // for Tracker.Summary
	Objects     []Ref    `json:"objects"`            // the first of all affected objects
	ObjectCount int      `json:"objectCount"`
	Paths       []string `json:"paths,omitempty"`   // the fields, or the finalizers
	Writers     []string `json:"writers,omitempty"` // "" is an unknown client
	// Controller names the part of kube-controller-manager that is among the Writers, if the field tells.
	Controller string `json:"controller,omitempty"`
	// Harmed is the workload whose Pods restart, or the objects that pile up or are evicted, whose name can
	// end in "*". Object is then the first cause, or their owner.
	Harmed Ref    `json:"harmed,omitzero"`
	Reason string `json:"reason,omitempty"` // of an eviction
	// Removed is set if a client that leaves no name keeps removing the field. Suspects are the other programs that
	// manage the object or its owners. They are only a guess at who removes a field or deletes an object.
	Removed  bool     `json:"removed,omitempty"`
	Suspects []string `json:"suspects,omitempty"`
	// Before is what changes just before most rounds of the finding. If it is a probable cause, Cascade starts with it.
	Before    *Link `json:"before,omitempty"`
	Owner     Ref   `json:"owner,omitzero"`      // of the dependent that a program recreates or rewrites
	Driver    *Link `json:"driver,omitempty"`    // a related custom resource that the writer updates in the same rounds
	Finished  bool  `json:"finished,omitempty"`  // the Job finishes before it is deleted
	Unexpired bool  `json:"unexpired,omitempty"` // the Lease is taken before it expires
	// NamedBy lists the objects that share Object and change in step with it. They are the second link of Cascade.
	NamedBy []string `json:"namedBy,omitempty"`
	// Unwatched lists related objects that could explain the finding, but whose kind was not watched.
	Unwatched []Ref `json:"unwatched,omitempty"`

	Count  int       `json:"count"`
	Rate   float64   `json:"rate,omitempty"`   // per second, of all objects; 0 if it is unknown
	Period float64   `json:"period,omitempty"` // in seconds, of Object alone, if there are several objects
	First  time.Time `json:"first,omitzero"`
	Last   time.Time `json:"last,omitzero"`
	Ended  bool      `json:"ended,omitempty"` // it has not happened for much longer than usual
	// Example holds the latest steps in Object.
	Example []Sample `json:"example,omitempty"`
	// Cascade lists the first cause and what it probably sets off, in order. It is empty, or has several links.
	Cascade []Link `json:"cascade,omitempty"`
	// Symptoms are the findings that this one explains. Each is a note.
	Symptoms []Finding `json:"symptoms,omitempty"`
	// Demoted is set in a symptom that would be a warning by itself.
	Demoted bool `json:"demoted,omitempty"`
	// Obstacles says what blocks the deletion of a Namespace. It is nil if that is unknown.
	Obstacles *Obstacles `json:"obstacles,omitempty"`

	futile     bool        // it is a loop whose changes cannot be progress
	slow       bool        // it is a loop that is a warning despite its rate
	lastChange int         // the number of a loop's latest Change
	anchor     Ref         // the object in which the rule found the problem, if that is not Object
	steps      []step      // from the first cause of rollouts to the workload
	members    []member    // of Cascade
	cause      *series     // of Before
	starts     []time.Time // of its rounds
	earliest   bool        // it precedes another finding, and nothing precedes it
	steady     weight      // of its series, if it is from findSteady
}

const (
	maxHits     = 5000 // findings about single objects that are kept
	maxListed   = 20   // objects of a finding
	maxSought   = 20   // findings for which all series are searched, which keeps the work linear
	maxExample  = 4    // steps
	maxPaths    = 5
	minEndedFor = 10 * time.Second
)

// ID identifies a finding while it grows.
func (f *Finding) ID() string {
	if f.Obstacles != nil {
		return f.Kind + " " + f.Obstacles.id(f.Object)
	}
	parts := slices.Concat([]string{f.Kind, f.Object.Group, f.Object.Kind}, f.Paths[:min(len(f.Paths), 1)], f.Writers)
	if f.Harmed.Kind != "" {
		parts = append(parts, f.Harmed.Kind)
	}
	return strings.Join(parts, " ")
}

// path returns the first of the Paths, or "".
func (f *Finding) path() string { return strings.Join(f.Paths[:min(len(f.Paths), 1)], "") }

type hitKey struct {
	finding string
	object  Ref
}

// replaces reports whether a finding takes the place of an earlier one, which can be nil. A note does not
// replace a warning.
func (f *Finding) replaces(old *Finding) bool {
	return old == nil || f.Severity == evidence.Warning || old.Severity == evidence.Note
}

// hits holds findings about single objects.
type hits map[hitKey]*Finding

func (h hits) keep(found []Finding) {
	for i := range found {
		f, limit := &found[i], maxHits
		if f.Severity == evidence.Note {
			limit /= 2 // leave room for warnings
		}
		key := hitKey{f.ID(), cmp.Or(f.Harmed, f.Object)}
		fits := h[key] != nil || len(h) < limit
		if fits && f.replaces(h[key]) {
			h[key] = f
		}
	}
}

// examine returns what the rules find in an object's history. The result is read-only.
func (t *Tracker) examine(o *object) []Finding {
	if o.examined {
		return o.found
	}
	o.examined, o.found = true, nil
	o.repeated, o.weight = o.repeatedField()
	for _, rule := range Rules() {
		if rule.ofObject == nil || o.ref.isLease() != (rule.Kind == KindLeader) {
			continue
		}
		for _, f := range rule.ofObject(t, o, o.found) {
			f.Kind, f.Object, f.ObjectID = rule.Kind, o.ref, o.id
			o.found = append(o.found, f)
		}
	}
	return o.found
}

// settle keeps the findings of an object before a part of its history is dropped. Only events lead here,
// never a request for findings, so a live watch and its saved file give the same results.
func (t *Tracker) settle(o *object) {
	t.hits.keep(t.examine(o))
	o.examined = false
}

// hitsByObject returns the findings about single objects, those with the highest count first.
func (t *Tracker) hitsByObject() []Finding {
	current := maps.Clone(t.hits)
	for e := t.recent.Back(); e != nil; e = e.Prev() {
		current.keep(t.examine(e.Value.(*object)))
		current.keep(t.findRollouts(e.Value.(*object)))
	}
	var hits []Finding
	for _, f := range current {
		finished := f.Variant == patternNames[progress] && f.Kind == KindLoop && t.genuine == nil && t.hasEnded(f) // so it was progress
		if !f.Last.Before(t.expired) && !finished {
			hits = append(hits, *f)
		}
	}
	for _, rule := range Rules() {
		if rule.ofTracker != nil {
			hits = append(hits, rule.ofTracker(t)...)
		}
	}
	all := t.allSeries()
	hits = t.restricted(hits)
	hits = append(hits, t.findSteady(all, hits)...)
	for i := range hits {
		f := &hits[i]
		f.Ended = t.hasEnded(f)
		if o := t.objects[f.Object]; o != nil {
			f.ObjectID = o.id
		}
	}
	slices.SortFunc(hits, func(a, b Finding) int {
		if n := cmp.Or(compareUrgency(&a, &b), b.Count-a.Count, cmp.Compare(a.Object.Namespace, b.Object.Namespace), cmp.Compare(a.Object.Name, b.Object.Name)); n != 0 {
			return n
		}
		return cmp.Or(cmp.Compare(a.ID(), b.ID()), a.First.Compare(b.First), cmp.Compare(a.Harmed.Name, b.Harmed.Name))
	})
	return t.traceAll(hits, all)
}

// hasEnded reports whether a finding has not happened for much longer than usual. A loop goes on while its
// writer keeps changing the field at about the same pace, even if those changes are no loop by themselves.
func (t *Tracker) hasEnded(f *Finding) bool {
	if f.Rate == 0 || !t.timed {
		return false
	}
	quietSince := t.clock.now.Add(-max(minEndedFor, time.Duration(4*float64(time.Second)/f.Rate)))
	recent := 0
	if o := t.objects[f.Object]; o != nil && f.Kind == KindLoop {
		for _, s := range o.samplesOf(f.Paths[0]) {
			if s.Writer == f.Writers[0] && s.At.After(quietSince) {
				recent++
			}
		}
	}
	return f.Last.Before(quietSince) && recent < 2
}

// compareUrgency puts warnings before notes, and what goes on before what has ended. Among notes, the start of a
// sequence comes first, and what can be a report or a heartbeat last.
func compareUrgency(a, b *Finding) int {
	rank := func(f *Finding) (n int) {
		if f.Ended {
			n = 3
		}
		switch {
		case f.Severity != evidence.Note:
			return n
		case f.earliest || f.NamedBy != nil:
			return n + 6
		case f.Kind == KindLoop && (isStatus(f.path()) || f.Variant == patternNames[timestamp] || f.steady == alternating):
			return n + 8
		}
		return n + 7
	}
	return rank(a) - rank(b)
}

// Findings returns what the rules have found so far, warnings first.
func (t *Tracker) Findings() []Finding { return t.merge(t.hitsByObject()) }

// merge joins the findings that have the same kind of object, field and writers.
func (t *Tracker) merge(hits []Finding) []Finding {
	var all []Finding
	place := map[string]int{}
	for _, hit := range hits {
		i, known := place[hit.ID()]
		if !known {
			place[hit.ID()] = len(all)
			hit.Objects, hit.ObjectCount = []Ref{hit.Object}, 1
			all = append(all, hit)
			continue
		}
		f := &all[i]
		if f.Count += hit.Count; f.Period == 0 && f.Rate > 0 {
			f.Period = 1 / f.Rate
		}
		for _, s := range hit.Symptoms { // one example of each sort is enough
			if len(f.Symptoms) < maxListed && !slices.ContainsFunc(f.Symptoms, func(known Finding) bool { return known.ID() == s.ID() }) {
				f.Symptoms = append(f.Symptoms, s)
			}
		}
		if overlaps := !hit.Last.Before(f.First) && !hit.First.After(f.Last); overlaps && hit.Ended == f.Ended {
			f.Rate += hit.Rate
		}
		if f.Harmed.Kind != "" && slices.Contains(f.Objects, hit.Object) { // an owner with a second pile
			continue
		}
		f.ObjectCount++
		if len(f.Objects) < maxListed {
			f.Objects = append(f.Objects, hit.Object)
		}
	}
	for i := range all {
		escalateLoop(&all[i])
	}
	all, kinds := t.restricted(all), Kinds()
	slices.SortStableFunc(all, func(a, b Finding) int {
		return cmp.Or(compareUrgency(&a, &b), slices.Index(kinds, a.Kind)-slices.Index(kinds, b.Kind))
	})
	return t.keepSymptomsDown(t.joinRounds(all))
}

// rate returns how many of n evenly spaced events happen per second, or 0 if no time passed.
func rate(n int, first, last time.Time) float64 {
	if first.IsZero() || !last.After(first) {
		return 0
	}
	return float64(n-1) / last.Sub(first).Seconds()
}

func lastSamples(samples []Sample) []Sample {
	return slices.Clone(samples[max(len(samples)-maxExample, 0):])
}
