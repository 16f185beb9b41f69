package history

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// Limits of the families of a Store.
const (
	maxFamilies      = 10_000
	maxFamilyChanges = 40_000 // in all of them
	maxVacancies     = 32     // evicted Pods of a family that have no replacement yet
	maxVacancy       = time.Minute
)

// Family is the creations and deletions of objects that have one kind, namespace and owner. Each object is in
// two families:
//
//   - Its succession holds the objects that can replace it. They have its name or, if there is an owner, the
//     start of its name and its revision.
//   - Its population holds all objects of its owner, or else those with its Life.Prefix.
//
// A family starts again after MaxPause, and when the owner's spec changes, because that explains what came before.
type Family struct {
	familyKey
	Changes Run // the latest ones
	// Evictions is the latest series in which each evicted Pod replaced the previous one. Drains do not count.
	Evictions Run
	// Evicted holds the latest evictions of all members, up to the last of Evictions.
	Evicted Run
	Tally

	last, deleted *Change
	evicted       Run   // since the last pause
	vacancies     []Run // the evictions that led to each missing Pod
}

// Tally counts the changes of a Family since it started, including those that it has dropped.
type Tally struct {
	Since     time.Time // of the first creation
	Growth    int       // more creations than deletions
	Peak      int       // the highest Growth
	SincePeak int       // creations
	Rises     int       // separate seconds in which Peak rose
	Rewritten bool      // the creator changes the owner's spec, which does not restart a population
	Demand    Demand    // of the owner at the latest peak, because its spec can change or go away later
	Asked     bool      // it started with a change of the owner's spec

	risen   time.Time
	created int // the number of the latest creation
}

// Demand is what an owner's spec says about its dependents.
type Demand struct {
	Amount    int  // the replicas of a built-in workload; for any other owner, a guess from the names of its fields
	Scheduled bool // it has spec.schedule
}

// DemandOf returns the Demand of an owner, which can be nil.
func DemandOf(owner *Record) Demand {
	if owner != nil && owner.Ref.Group == "apps" {
		return Demand{Amount: owner.SpecNumber("replicas")}
	}
	return Demand{Amount: conventions.GuessAmount(owner.Spec()), Scheduled: owner.Spec("schedule") != nil}
}

type familyKey struct {
	Stem       Ref // the name is the common start of the names
	Owner      Ref
	Succession bool
	revision   string
}

// Member returns the object of one of the family's changes.
func (f *Family) Member(c *Change) Ref {
	ref := f.Stem
	ref.Name = c.Life.Name
	return ref
}

// Families returns the families in which something repeats, the least recently changed first.
func (s *Store) Families() (all []*Family) {
	for _, f := range s.families {
		if f.repeats() {
			all = append(all, f)
		}
	}
	slices.SortFunc(all, compareAge)
	return all
}

func (f *Family) repeats() bool { return max(len(f.Changes), len(f.Evictions)) >= MinRounds }

func compareAge(a, b *Family) int {
	age := func(f *Family) int {
		if f.Succession {
			return 2 * f.last.Number
		}
		return 2*f.last.Number + 1
	}
	return age(a) - age(b)
}

// familyOwner returns the owner with which an object was created, so that it leaves the families that it joined.
func (o *Record) familyOwner() Ref {
	if o.Created > 0 {
		return o.firstOwner
	}
	return o.Owner
}

func successionOf(o *Record, state Object) familyKey {
	key := familyKey{Stem: o.Ref, Owner: o.familyOwner(), Succession: true}
	if key.Owner.Name != "" {
		start := o.Ref.Name[:strings.LastIndexByte(o.Ref.Name, '-')+1]
		key.Stem.Name = cmp.Or(name(state.meta, "generateName"), start, o.Ref.Name)
		key.revision = name(state.meta, "labels", "controller-revision-hash")
	}
	return key
}

func populationOf(o *Record) familyKey {
	key := familyKey{Stem: o.Ref, Owner: o.familyOwner()}
	key.Stem.Name = ""
	if key.Owner.Name == "" {
		key.Stem.Name = o.Life.Prefix
	}
	return key
}

// family returns the family that takes a change.
func (s *Store) family(key familyKey, c *Change) *Family {
	s.familyChanges++
	if len(s.families) >= maxFamilies || s.familyChanges >= maxFamilyChanges {
		s.dropFamilies()
	}
	f := s.families[key]
	if f == nil {
		f = &Family{familyKey: key}
		s.families[key] = f
	} else if !f.last.At.IsZero() && c.At.Sub(f.last.At) > MaxPause {
		s.restart(f)
	}
	if len(f.Changes) >= 2*keptChanges {
		s.Observer.BeforeFamilyLoss(f, false)
		f.Changes = slices.Clone(f.Changes[keptChanges:])
	}
	f.last = c
	return f
}

func (s *Store) restart(f *Family) {
	if f.repeats() {
		s.Observer.BeforeFamilyLoss(f, true)
	}
	f.Changes = nil
	f.Tally = Tally{}
}

// dropFamilies keeps what fits in half of the limits: first the families that repeat, and then the latest ones.
func (s *Store) dropFamilies() {
	all := slices.SortedFunc(maps.Values(s.families), func(a, b *Family) int {
		return cmp.Or(min(len(b.Changes), MinRounds)-min(len(a.Changes), MinRounds), compareAge(b, a))
	})
	s.familyChanges = 0
	for i, f := range all {
		if i < maxFamilies/2 && s.familyChanges < maxFamilyChanges/2 {
			s.familyChanges += len(f.Changes) + len(f.Evictions) + len(f.evicted) + len(f.vacancies)
			continue
		}
		if f.repeats() {
			s.Forgotten++
		}
		s.restart(f)
		delete(s.families, f.familyKey)
	}
}

func (s *Store) noteBirth(o *Record, created Object, c *Change) {
	if o.Total > 1 {
		o.Life = newLife(created)
	}
	o.firstOwner = o.Owner
	o.Life.Born = c.At
	o.Life.NeverReady = o.Ref.IsPod() && rawjson.Text(created.json, "status", "phase") == "Pending"
	c.Life = o.Life
	s.grow(s.family(populationOf(o), c), c)

	f := s.family(successionOf(o, created), c)
	s.grow(f, c)
	if f.deleted != nil { // a deletion at the start of kubectl's output has no time
		o.Life.Replacement = f.deleted.At.IsZero() || c.At.Sub(f.deleted.At) <= maxVacancy
	}
	o.evictions = nil
	if len(f.vacancies) > 0 {
		o.evictions = f.vacancies[0]
		f.vacancies = f.vacancies[1:]
	}
}

func (s *Store) grow(f *Family, c *Change) {
	owner := s.Find(f.Owner)
	if owner != nil && f.created > 0 && owner.lastSpec > f.created {
		f.Rewritten = c.Writer != "" && owner.specWriter == c.Writer
		if f.Succession || !f.Rewritten {
			s.restart(f)
			f.Asked = true
		}
	}
	if f.created == 0 {
		f.Since = c.At
	}
	f.created = c.Number
	f.Changes = append(f.Changes, c)
	f.Growth++
	f.SincePeak++
	if f.Growth <= f.Peak {
		return
	}
	f.Peak = f.Growth
	f.SincePeak = 0
	if !f.Succession {
		f.Demand = DemandOf(owner)
	}
	if c.At.Sub(f.risen) >= time.Second {
		f.Rises++
		f.risen = c.At
	}
}

func (s *Store) noteDeath(o *Record, last Object, c *Change) {
	c.Life = o.Life
	s.noteDeleter(o, last)
	for _, key := range []familyKey{populationOf(o), successionOf(o, last)} {
		f := s.family(key, c)
		f.Changes = append(f.Changes, c)
		f.Growth = max(f.Growth-1, 0)
		f.deleted = c
	}
}

// noteTermination lets the next object count as a replacement. A ReplicaSet replaces a Pod before it is gone.
func (s *Store) noteTermination(o *Record, state Object) {
	if f := s.families[successionOf(o, state)]; f != nil {
		f.deleted = o.Changes.Last()
	}
}

// noteEviction does not wait for the Pod's deletion, because its replacement can appear first.
func (s *Store) noteEviction(o *Record, pod Object) {
	o.Life.Node = name(pod.json, "spec", "nodeName")
	o.Life.Drained = isDraining(s.objects[Ref{Kind: "Node", Name: o.Life.Node}])
	if o.Life.Drained {
		return
	}
	seen := o.Changes.Last()
	c := &Change{At: seen.At, Untimed: seen.Untimed, Op: Deleted, Writer: evictors[o.Life.Eviction], To: seen.To}
	c.Number = seen.Number
	c.Life = o.Life
	series := extend(o.evictions, c)
	o.evictions = nil
	f := s.family(successionOf(o, pod), c)
	f.vacancies = appendLatest(f.vacancies, series, maxVacancies)
	f.evicted = extend(f.evicted, c)
	if len(series) >= MinRounds {
		f.Evictions = series
		f.Evicted = f.evicted
	}
}

// extend returns the latest part of a series with one more change. It starts again after MaxPause.
func extend(series Run, c *Change) Run {
	parts := appendLatest(series, c, keptChanges).Split(MaxPause)
	return parts[len(parts)-1]
}

// evictors are the components that set the reason of an eviction. The Eviction API does not name its caller.
var evictors = map[string]string{
	"PreemptionByScheduler":  "kube-scheduler",
	"TerminationByKubelet":   "kubelet",
	"DeletionByTaintManager": "kube-controller-manager",
	"DeletionByPodGC":        "kube-controller-manager",
}
