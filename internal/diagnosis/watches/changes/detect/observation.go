package detect

import (
	"cmp"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// The kinds of Observation.
const (
	KindFight    = "fight"
	KindLoop     = "hot-loop"
	KindRollout  = "rollout-loop"
	KindRestart  = "crash-loop"
	KindRecreate = "recreate-loop"
	KindPile     = "pile-up"
	KindLeader   = "leader-flap"
	KindStuck    = "stuck-deletion"
)

// Level says how a report treats an Observation.
type Level int

// The levels.
const (
	SetAside Level = iota // it is listed with its exemption, but is no finding
	Note
	Warning
)

// Observation is what one rule saw in one series. It is read-only.
type Observation struct {
	Kind, Variant string
	Level         Level
	Exemption     string // the name of the exemption that lowered Level, or ""

	Subject history.Ref // the object, or a group of objects
	Object  history.Ref // the object, or the latest member of the group
	Owner   history.Ref // to which the rule attributes a group; can be the zero Ref
	Paths   []string    // the fields, or the finalizers
	Writers []string    // "" is an unknown client
	// Cause is the reason of an eviction, or CauseFinished or CauseUnexpired.
	Cause string
	// Unwatched lists objects that could explain the observation, but whose kind was not watched.
	Unwatched []history.Ref

	Count       int
	Restarts    int // of a container, including those before the watch
	First, Last time.Time
	Rate        float64 // per second; 0 if it is unknown
	Ended       bool    // it has not happened for much longer than usual
	Example     []history.Sample

	rule       *rule
	found      Level // before the exemptions
	basis      basis // of the exemption
	lastChange int   // the number of its latest change

	rest time.Duration // between its bursts, or 0
}

// Path returns the first of the Paths, or "".
func (o *Observation) Path() string {
	if len(o.Paths) == 0 {
		return ""
	}
	return o.Paths[0]
}

// Found returns the level before the exemptions. It applies to a cut, which is a part of a longer watch, because
// the omitted events can rule an exemption out.
//
// Polling is an exception: a cut that is too short or too slow does not show the loop.
func (o *Observation) Found() Level {
	if o.Exemption == polling {
		return o.Level
	}
	return o.found
}

// IsSteady reports whether the observation only says that something still repeats.
func (o *Observation) IsSteady() bool {
	return o.rule.keptAt == never && o.found == Note && o.Kind != KindStuck
}

// HasHighRate reports whether the changes are too frequent for polling.
func (o *Observation) HasHighRate() bool { return o.Rate >= minRate }

// IsAboutCreations reports whether objects are created or deleted, rather than changed.
func (o *Observation) IsAboutCreations() bool { return o.Kind == KindRecreate || o.Kind == KindPile }

// candidate is an observation before the exemptions, with the series that they examine.
type candidate struct {
	Observation
	store  *history.Store
	record *history.Record // nil for a family
	family *history.Family // nil for a record
	run    history.Run
	rhythm history.Rhythm
}

// describe returns a warning about a run, which must not be empty.
func describe(kind, variant string, r history.Run) candidate {
	c := candidate{run: r, rhythm: r.Rhythm()}
	c.Observation = Observation{
		Kind: kind, Variant: variant, Level: Warning, Writers: r.Writers(),
		Count: len(r), First: c.rhythm.Times[0], Last: r.Last().At, Rate: c.rhythm.Rate, lastChange: r.Last().Number,
	}
	return c
}

// describeFields returns a warning about the fields that lead a run. Its variant says how they change.
func describeFields(kind string, r history.Run) candidate {
	path, pattern := r.Lead()
	c := describe(kind, pattern.String(), r)
	c.Paths = r.Paths()
	c.Example = r.Example(path)
	return c
}

// describeFamily returns a warning about some creations or evictions in a family.
func describeFamily(kind, variant string, f *history.Family, r history.Run) candidate {
	c := describe(kind, variant, r)
	c.Object = f.Member(r.Last())
	c.Subject = c.Object
	c.Owner = f.Owner
	c.Example = r.Example("")
	if slices.ContainsFunc(r, func(change *history.Change) bool { return change.Life.Name != c.Object.Name }) {
		c.Subject.Name = cmp.Or(f.Stem.Name, usualPrefix(r)) + "*"
	}
	return c
}

// usualPrefix returns the start of the generated names if at least a third of the objects share it, or else "".
func usualPrefix(r history.Run) (usual string) {
	counts := map[string]int{}
	for _, c := range r {
		prefix := c.Life.Prefix
		counts[prefix]++
		if counts[prefix] > counts[usual] {
			usual = prefix
		}
	}
	if 3*counts[usual] < len(r) || counts[usual] == 1 {
		return ""
	}
	return usual
}

// samples returns the history of the candidate's first field.
func (c *candidate) samples() history.Samples { return c.record.SamplesOf(c.Path()) }

// changes returns all changes of the candidate's object while it lasted.
func (c *candidate) changes() history.Run { return c.record.Changes.Between(c.First, c.Last) }

// mostly reports whether most objects of a family's candidate match.
func (c *candidate) mostly(matches func(*history.Life) bool) bool {
	return c.run.Mostly(func(change *history.Change) bool { return matches(change.Life) })
}

// unwatchedOwner returns the owner of a family if its kind is not watched.
func unwatchedOwner(s *history.Store, f *history.Family) []history.Ref {
	if f.Owner.Name == "" || s.IsWatched(f.Owner) {
		return nil
	}
	return []history.Ref{f.Owner}
}

// withOthers returns a path, followed by the first few of the other paths.
func withOthers(path string, all []string) []string {
	others := slices.DeleteFunc(slices.Clone(all[:min(len(all), history.MaxNamed)]), func(other string) bool { return other == path })
	return append([]string{path}, others...)
}
