package changes

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/live/rawjson"
)

// A series that is not routine, and that still goes on, is a note even if it is too short or too slow for a rule.
// Otherwise a report would call a cluster quiet while it is not. The note has the kind of the closest rule.
const (
	variantSteady = "steady"
	minRepeats    = 3 // changes in a series
	minSteadySpan = 30 * time.Second
	minSlowSteady = 8  // changes, if they come less often than maxRepeatPace
	maxSteady     = 10 // objects
)

// weight says how much the repeated changes of a field can tell about a problem.
type weight int

const (
	routine     weight = iota // Kubernetes responds, an autoscaler scales, a pipeline deploys, or a status has a heartbeat
	measured                  // numbers in a status
	alternating               // a number, or a field of Kubernetes, that only goes back and forth
	stamped                   // a timestamp outside the status
	reported                  // any other status
	written
)

// series is the repeated changes of one field, or the creations of objects that replace or join each other.
type series struct {
	step           // of creations, its object is the latest one
	path    string // "" for creations
	weight  weight
	members []*object
}

func isProgram(writer string) bool { return writer != "" && !isBuiltIn(writer) }

// undone returns how many changes of a field restore the value before the previous one.
func undone(samples []Sample) (n int) {
	for i := 1; i < len(samples); i++ {
		if !samples[i].opaque && samples[i].after == samples[i-1].before {
			n++
		}
	}
	return n
}

// unnamedRemovals returns how many changes remove a field and name no writer. In a status, that is only how a
// controller omits an empty value.
func unnamedRemovals(path string, samples []Sample) (n int) {
	for _, s := range samples {
		if s.Writer == "" && s.isRemoval() && !s.opaque && !isStatus(path) {
			n++
		}
	}
	return n
}

func (o *object) weigh(path string) weight {
	samples := o.samplesOf(path)
	every := func(matches func(Sample) bool) bool {
		return !slices.ContainsFunc(samples, func(s Sample) bool { return !matches(s) })
	}
	alternates := undone(samples) >= max(minRepeats, len(samples)-2)
	opposed := unnamedRemovals(path, samples) > 1 && suspects(o, nil) != nil
	if len(samples) < 2 || !opposed && every(func(s Sample) bool { return !isProgram(s.Writer) || s.scales }) {
		if alternates && !strings.HasPrefix(o.ref.Kind, "Endpoint") && (!isStatus(path) || strings.HasSuffix(path, "[type=Ready].status")) {
			return alternating
		}
		return routine
	}
	letters := numbers.ReplaceAllString(samples[0].Value, "")
	onlyNumbers := letters != samples[0].Value && every(func(s Sample) bool { return numbers.ReplaceAllString(s.Value, "") == letters })
	stamps := onlyNumbers && timestamps.MatchString(samples[0].Value)
	gauge := onlyNumbers || every(func(s Sample) bool { return s.Value == "" || reading.MatchString(s.Value) })
	switch {
	case strings.HasSuffix(path, ".image") && undone(samples) == 0:
		return routine
	case !isStatus(path) && stamps:
		return stamped
	case !isStatus(path):
		return written
	case strings.HasSuffix(path, ".lastTransitionTime"): // no heartbeat, but less telling than the condition's status
		return alternating
	case stamps:
		return routine
	case !gauge:
		return reported
	case alternates:
		return alternating
	}
	return measured
}

// repeatedField returns the field whose repeated changes tell most, or "".
func (o *object) repeatedField() (best string, most weight) {
	for path, f := range o.fields {
		w := o.weigh(path)
		if w > most || w == most && w != routine && cmp.Or(wordiness(best)-wordiness(path), undone(f.samples)-undone(o.samplesOf(best)), f.count-o.fields[best].count, cmp.Compare(best, path)) > 0 {
			best, most = path, w
		}
	}
	return best, most
}

// writesOf returns the changes of a field in a period.
func (o *object) writesOf(path string, from, to time.Time) run {
	return o.between(from, to, func(c *Change) bool {
		return slices.ContainsFunc(c.Fields, func(f Field) bool { return f.Path == path })
	})
}

// allSeries returns at most one series for each object that stays, and one for each sort of new objects. It needs
// the objects to be examined.
func (t *Tracker) allSeries() (all []*series) {
	creations := map[kin]*series{}
	for e := t.recent.Back(); e != nil; e = e.Prev() {
		o := e.Value.(*object)
		if o.repeated != "" && o.created <= 1 && !o.ref.isLease() {
			all = append(all, &series{step{input{object: o}, o.writesOf(o.repeated, time.Time{}, t.clock.now)}, o.repeated, o.weight, []*object{o}})
		}
		if o.created+o.deleted == 0 || isBatch(o) && o.owner.Kind != "DaemonSet" {
			continue
		}
		key := o.kin()
		if o.created > 1 && o.prefix == "" {
			key.ref = o.ref
		}
		if creations[key] == nil {
			creations[key] = &series{weight: written}
			all = append(all, creations[key])
		}
		s := creations[key]
		s.members = append(s.members, o)
		s.writes = append(s.writes, o.between(time.Time{}, t.clock.now, func(c *Change) bool { return c.Op == Created })...)
		if o.created > 0 && (s.object == nil || !o.since.Before(s.since)) {
			s.object = o
		}
	}
	return slices.DeleteFunc(all, func(s *series) bool { return len(s.writes) < 2 })
}

// times returns when a series wrote. The first event of an object has nothing to compare with, so it counts too if it
// fits the rhythm.
func (s *series) times() []time.Time {
	times, first := s.writes.times(), s.changes[0]
	if gap := longestGap(times); s.path != "" && first.Op == FirstSeen && (times[0].Sub(first.At)-gap).Abs() < gap/2 {
		return slices.Insert(times, 0, first.At)
	}
	return times
}

// longestGap returns the longest time between two neighbours among sorted times.
func longestGap(times []time.Time) (gap time.Duration) {
	for i := 1; i < len(times); i++ {
		gap = max(gap, times[i].Sub(times[i-1]))
	}
	return gap
}

// rounds returns the first of each burst among sorted times.
func rounds(times []time.Time) (starts []time.Time) {
	pause := longestGap(times) / 3
	for i, at := range times {
		if i == 0 || at.Sub(times[i-1]) > pause {
			starts = append(starts, at)
		}
	}
	return starts
}

// isSteady reports whether a series is spread over some time, and its next change is not overdue.
func (t *Tracker) isSteady(s *series) bool {
	times := s.times()
	last, gap := times[len(times)-1], longestGap(times)
	span := last.Sub(times[0])
	spread := !times[0].IsZero() && span >= minSteadySpan && gap <= span*3/5
	overdue := t.clock.now.Sub(last) > 2*gap+minLag && t.genuine == nil // a cut can end later
	return spread && !overdue && (gap <= maxRepeatPace || len(times) >= minSlowSteady)
}

// findSteady returns findings about the steady series that no other finding covers, those that tell most first.
func (t *Tracker) findSteady(all []*series, hits []Finding) (notes []Finding) {
	at := byAnchor(hits)
	for _, s := range all {
		if s.weight <= measured || !t.isSteady(s) || slices.ContainsFunc(s.findings(at), func(f *Finding) bool { return !t.hasEnded(f) }) {
			continue
		}
		if f, ok := t.describeSeries(s); ok {
			f.steady = s.weight
			notes = append(notes, f)
		}
	}
	notes = t.restricted(notes)
	slices.SortStableFunc(notes, func(a, b Finding) int { return cmp.Or(int(b.steady-a.steady), b.Count-a.Count) })
	return notes[:min(len(notes), maxSteady)]
}

// findings returns the findings that are about a series, or about something more serious in its objects.
func (s *series) findings(at map[Ref][]*Finding) (all []*Finding) {
	for _, o := range s.members {
		for _, f := range at[o.ref] {
			creations := f.Kind == KindRecreate || f.Kind == KindPile
			same := slices.Contains(f.Paths, s.path) || f.Kind == KindRollout || f.Severity == evidence.Warning
			if f.Kind != "" && f.Kind != KindStuck && creations == (s.path == "") && (creations || same) {
				all = append(all, f)
			}
		}
	}
	return all
}

func (t *Tracker) describeSeries(s *series) (Finding, bool) {
	if s.path == "" {
		return t.describeCreations(s)
	}
	f, samples := s.writes.describe(), s.samplesOf(s.path)
	alike := count(s.writes, func(c *Change) bool { return c.lead == s.path && patternNames[c.pattern] == f.Variant })
	f.Object, f.Paths, f.Writers, f.Example = s.ref, []string{s.path}, s.writes.writers(), lastSamples(samples)
	switch turns := countTurns(s.path, samples); {
	case turns.undone > 1 && turns.removals == 0 && len(turns.taken) > 1:
		f.Kind, f.Variant, f.Writers = KindFight, variantOverwrite, slices.SortedFunc(maps.Keys(turns.taken), func(a, b string) int { return cmp.Or(knownFirst(a, b), cmp.Compare(a, b)) })
	case alike == len(s.writes) && f.Variant != patternNames[progress]:
	case undone(samples) > 1:
		f.Variant = patternNames[cycle]
	default:
		f.Variant = variantSteady
	}
	return f, true
}

// describeCreations returns false if the owner asks for the objects, or if each only replaces an old one, as in a drain.
func (t *Tracker) describeCreations(s *series) (Finding, bool) {
	times, owner, shortLived := s.writes.times(), t.find(s.owner), 0
	p := pile{created: len(times), size: len(times), first: times[0], last: Change{At: times[len(times)-1], Writer: s.writes.writers()[0]}}
	for _, o := range s.members {
		p.size, shortLived = p.size-o.deleted, shortLived+min(o.created, o.deleted)
	}
	f := *t.describePile(&p, s.object, s.state)
	f.Severity = evidence.Note
	bounded := t.piles[s.kin()] != nil && t.piles[s.kin()].level >= maxLevel
	// The owner's first event can hide a change of its spec, which does not explain two more rounds.
	unsure := owner != nil && owner.specChanged.Equal(owner.since) && owner.created == 0 && isProgram(p.last.Writer)
	asked := owner.specChangedSince(times[0].Add(minLag)) && (!unsure || owner.specChangedSince(times[len(times)-2].Add(minLag)))
	switch {
	case asked && !owner.isRewrittenBy(p.last.Writer) || isScheduled(owner):
		return f, false
	case p.size >= minRepeats && p.size > shortLived && !bounded:
		return f, p.size > wanted(owner)
	case len(s.members) == 1:
		f.Harmed = s.ref
	case !asked && s.owner.Name != "" && isProgram(p.last.Writer) && p.size < p.created && s.ref.Kind != "Job" && !isWork(s.object, owner, s.state):
		f.Kind, f.Variant, f.Count = KindRecreate, variantReplaced, p.created
		if shortLived > 1 && owner != nil && surges(owner, times[0]) >= minRepeats && !isKubectl(p.last.Writer) {
			f.Severity = evidence.Warning // one rollout does not replace its own new dependents
		}
		return f, true
	}
	f.Kind, f.Variant, f.Count, f.Object, f.Harmed = KindRecreate, variantSteady, p.created, f.Harmed, Ref{}
	return f, !asked && (isProgram(p.last.Writer) || shortLived > 1 && s.ref.Kind != "Job") // Kubernetes creates Jobs only on a schedule
}

// surges returns how often an owner's status has reported more replicas than its spec asks for since a time. A
// rollout does that. A history is not counted as replicas, and a worker is replaced only after it has gone.
func surges(owner *object, since time.Time) (n int) {
	desired, err := strconv.Atoi(string(rawjson.Lookup(owner.state.json, "spec", "replicas")))
	for _, s := range owner.samplesOf("status.replicas") {
		if replicas, _ := strconv.Atoi(s.Value); err == nil && replicas > desired && !s.At.Before(since) {
			n++
		}
	}
	return n
}
