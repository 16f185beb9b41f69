package changes

import (
	"bytes"
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/live/rawjson"
)

// mention returns a field outside the status whose value is a name, or namespace/name. It prefers a reference, and
// returns "" if there is no such field.
func mention(value []byte, name, path string, depth int) (field string) {
	if depth > maxDepth || !bytes.Contains(value, []byte(name+`"`)) {
		return ""
	}
	if string(value) == `"`+name+`"` || bytes.HasSuffix(value, []byte("/"+name+`"`)) {
		return clip(strings.TrimPrefix(path, "."), maxPath)
	}
	search := func(part []byte, path string) {
		if !isReference(field) {
			field = cmp.Or(mention(part, name, path, depth+1), field)
		}
	}
	for _, element := range rawjson.Elements(value) {
		search(element, path)
	}
	for m := range rawjson.Members(value) {
		if key := string(m.Name()); key != "status" && key != "managedFields" && key != "namespace" {
			search(m.Value, path+"."+key)
		}
	}
	return field
}

// isReference reports whether a name in a field stands for an object. Unrelated things can share a label or a name.
func isReference(path string) bool {
	return strings.HasPrefix(path, "spec.") && !containsAny(path, "abels.", "elector.", "ontainers.name", "ports.name", "volumes.name", "Mounts.name")
}

// ancestors returns the owners above an object, the nearest first.
func (t *Tracker) ancestors(ref Ref) (all []Ref) {
	for o := t.find(ref); o != nil && o.owner.Name != "" && len(all) < maxNesting; o = t.find(o.owner) {
		all = append(all, o.owner)
	}
	return all
}

// relate returns how an object, or one of its owners, is related to a possible cause, or the zero Link.
func (t *Tracker) relate(effect, cause *object) (l Link) {
	prefer := func(relation, via string) {
		if via != "" && !l.isStrong() {
			l = Link{Relation: relation, Via: via}
		}
	}
	if strings.HasPrefix(effect.ref.Name, cause.ref.Name+"-") {
		prefer(RelationNames, "metadata.name")
	}
	for _, ref := range append(t.ancestors(effect.ref), effect.ref) {
		if o := t.find(ref); o == cause {
			prefer(RelationOwned, ref.Name)
		} else if o != nil {
			prefer(RelationNames, mention(o.state.json, cause.ref.Name, "", 0))
		}
		prefer(RelationNamed, mention(cause.state.json, ref.Name, "", 0))
	}
	return l
}

func (l Link) isStrong() bool { return l.Relation == RelationOwned || isReference(l.Via) }

// precedes returns a link with counts if three in four rounds of an effect come just after a series that has not
// many more. The link has a Relation if the series is a probable cause: the objects are related, and another program
// writes it. Otherwise it is only evidence, because two timers with one period look the same.
func (c *chain) precedes(s *series, effect *object, times []time.Time, period time.Duration) Link {
	f, starts := c.f, slices.DeleteFunc(rounds(s.times()), func(at time.Time) bool { return times[0].Sub(at) > period })
	// In a steady rhythm, an effect also comes before the next round, but by almost a whole period.
	wide, lag := min(period*3/4, maxReaction), min(period/3, maxRestore)
	if n, _ := follow(times, starts, wide, -1); n < minRepeats || len(starts) > 2*len(times)+1 || c.seen[s.object] {
		return Link{}
	}
	l, writers := c.relate(effect, s.object), s.writes.writers()
	if l.isStrong() && !slices.ContainsFunc(f.Writers, isProgram) { // its writers need a reason, and can poll for it
		lag = wide
	}
	reports := isStatus(f.path()) && !isStatus(s.path) // a program also reports its own work
	other := unnamedRemovals(s.path, s.samplesOf(s.path)) > 1 ||
		slices.ContainsFunc(writers, func(w string) bool { return isProgram(w) && (reports || !slices.Contains(f.Writers, w)) })
	labelled := s.path == "" && l.Relation == RelationNamed && strings.Contains(l.Via, "abels.") && !reports // as the records of a history are
	if !other || labelled || f.Kind == KindFight && !reports || strings.HasPrefix(s.path, "status.conditions") || s.weight == measured && !l.isStrong() {
		l = Link{}
	}
	near := s.ref.Namespace == effect.ref.Namespace || s.ref.Namespace == "" || effect.ref.Namespace == ""
	earlierWork := s.ref.Kind != effect.ref.Kind && !isStatus(s.path) && slices.ContainsFunc(slices.Concat(writers, f.Writers), isProgram)
	telling := near && s.weight != measured && s.weight != stamped && (other || earlierWork) && len(starts) <= len(times)+1
	if n, _ := follow(times, starts, lag, -1); n < minRepeats || 4*n < 3*len(times) || l.Relation == "" && !telling {
		return Link{}
	}
	starts = slices.DeleteFunc(starts, s.writes.times()[0].After) // the counts are those of the known changes
	followed, within := follow(starts, times, 0, lag)
	l.Followed, l.Of, l.Within = followed, len(starts), within.Seconds()
	return l
}

// addPreceding sets what comes before the first link: a probable cause, which becomes the first link, or else the
// earliest series.
func (c *chain) addPreceding() {
	f, times, first := c.f, rounds(c.first), c.objects[c.f.Cascade[0].Object]
	if len(times) < minRepeats || pace(times) < minLag || first == nil {
		return
	}
	best, period := Link{}, pace(times)
	for _, s := range c.series {
		l := c.precedes(s, first, times, period)
		if l.Of > 0 && cmp.Or(knownFirst(best.Relation, l.Relation), cmp.Compare(l.Within, best.Within)) > 0 {
			best, f.cause = l, s
		}
	}
	if f.cause == nil {
		return
	}
	root := chain{graph: c.graph, f: &Finding{Writers: f.cause.writes.writers(), anchor: f.cause.ref}, to: c.clock.now, seen: c.seen}
	if f.cause.path == "" {
		root.addGroup(f.cause.members, Link{})
	} else {
		root.addStep(f.cause.step, Link{Path: f.cause.path})
	}
	before, next := root.f.Cascade[0], &f.Cascade[0]
	before.Times, before.Followed, before.Of, before.Within = nil, best.Followed, best.Of, best.Within
	if f.Before = &before; best.Relation != "" {
		next.Relation, next.Via, next.Followed, next.Of, next.Within = best.Relation, best.Via, best.Followed, best.Of, best.Within
		f.Cascade, f.members = append(root.f.Cascade, f.Cascade...), append(root.f.members, f.members...)
	}
}

// isCaused reports whether Before is the first link.
func (f *Finding) isCaused() bool {
	return f.Before != nil && len(f.Cascade) > 0 && f.Cascade[0].Object == f.Before.Object
}

// joinCauses moves a finding below the one about its probable cause, which takes over the cascade. If it only comes
// after that one, it is listed later.
func joinCauses(hits []Finding, at map[Ref][]*Finding) {
	for i := range hits {
		f := &hits[i]
		for _, cause := range cmp.Or(f.cause, &series{}).findings(at) {
			if cause == f || cause.isCaused() || !overlap(cause, f) {
				continue
			}
			if cause.earliest = cause.cause == nil; f.isCaused() && (cause.Severity == evidence.Warning || f.Severity == evidence.Note) {
				if len(f.Cascade) > len(cause.Cascade) && cause.NamedBy == nil {
					cause.Cascade = f.Cascade
					cause.Cascade[0].setWriters(cause)
				}
				cause.members = append(cause.members, f.members...)
				cause.adopt(f)
				break
			}
		}
	}
}
