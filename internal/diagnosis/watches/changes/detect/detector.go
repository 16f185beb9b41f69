package detect

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// rule finds one sort of problem. It has one of the three functions, which return earlier series first.
type rule struct {
	ofRecord func(*history.Store, *history.Record) []candidate
	ofFamily func(*history.Store, *history.Family) []candidate
	ofStore  func(*history.Store) []candidate
	// keptAt says when the results are saved, so that they outlive the history.
	keptAt loss
	// readsOthers is set if the result for a record can change while the record does not.
	readsOthers bool
}

// loss says before which losses of history the results of a rule are kept.
type loss int

const (
	never   loss = iota // the rule describes the present
	whole               // a record or a family is forgotten
	changes             // or it drops its oldest changes
	samples             // or a field drops its oldest values
)

// rules lists the more specific rules first. Of two observations of the same changes, the first one is reported.
//
// This table and that of the exemptions hold only constants and addresses. They need no code at start-up, so the
// linker can leave the rules out of the lessons program.
var rules = []*rule{
	&fightRule, &unnamedFightRule, &revertRule, &rolloutRule, &frequentRolloutRule, &restartRule, &leaderRule,
	&loopRule, &cycleRule, &flapRule, &randomRule, &busyRule, &steadyRule,
	&evictRule, &recreateRule, &pileRule, &growthRule, &replaceRule, &turnoverRule, &stuckRule,
}

// maxKept limits the observations whose history was dropped.
const maxKept = 5000

// Detector applies the rules to a Store, and keeps their results when the Store drops history.
type Detector struct {
	store   *history.Store
	kept    set
	cache   map[*history.Record]cached
	expired time.Time
}

// cached is what the rules found in a record when it had a number of changes.
type cached struct {
	total int
	found []candidate
}

// New returns a Detector, and makes it the Store's observer.
func New(s *history.Store) *Detector {
	d := &Detector{store: s, kept: set{}, cache: map[*history.Record]cached{}}
	s.Observer = d
	return d
}

// Observe returns all observations, the highest level and count first. It does not affect later results.
func (d *Detector) Observe() []Observation {
	current := maps.Clone(d.kept)
	add := func(found []candidate) {
		for _, c := range found {
			current.add(d.judge(c))
		}
	}
	for _, o := range d.store.Records() {
		if o.Total < 2 && o.Life.BackOffs == nil { // one change shows nothing else
			continue
		}
		if d.cache[o].total != o.Total {
			d.cache[o] = cached{o.Total, d.examine(o, func(r *rule) bool { return !r.readsOthers })}
		}
		add(d.cache[o].found)
		add(d.examine(o, func(r *rule) bool { return r.readsOthers }))
	}
	for _, f := range d.store.Families() {
		add(d.examineFamily(f, never))
	}
	for _, r := range rules {
		if r.ofStore != nil {
			add(stamp(r, r.ofStore(d.store)))
		}
	}
	var all []Observation
	for _, o := range current {
		o.Ended = d.hasEnded(&o)
		if o.Kind == KindStuck || !o.Last.Before(d.expired) {
			all = append(all, exemptEnded(o))
		}
	}
	slices.SortFunc(all, func(a, b Observation) int { return compare(&a, &b) })
	all = withWideLoops(distinct(all))
	slices.SortStableFunc(all, func(a, b Observation) int { return cmp.Or(int(b.Level-a.Level), b.Count-a.Count) })
	return all
}

func stamp(r *rule, found []candidate) []candidate {
	for i := range found {
		found[i].rule = r
	}
	return found
}

func (d *Detector) examine(o *history.Record, selects func(*rule) bool) (found []candidate) {
	for _, r := range rules {
		fits := o.Ref.IsLease() == (r == &leaderRule)
		if r.ofRecord == nil || !fits || !selects(r) {
			continue
		}
		for _, c := range stamp(r, r.ofRecord(d.store, o)) {
			c.record = o
			c.Subject = o.Ref
			c.Object = o.Ref
			found = append(found, c)
		}
	}
	return found
}

func (d *Detector) examineFamily(f *history.Family, lost loss) (found []candidate) {
	for _, r := range rules {
		if r.ofFamily == nil || r.keptAt < lost {
			continue
		}
		for _, c := range stamp(r, r.ofFamily(d.store, f)) {
			c.family = f
			found = append(found, c)
		}
	}
	return found
}

// judge extends a candidate to the part of its series that the history has dropped, and applies the exemptions.
func (d *Detector) judge(c candidate) Observation {
	c.store = d.store
	c.rest = restOf(c.run)
	if c.record != nil { // the run can be only the latest burst
		c.rest = max(c.rest, restOf(c.record.Changes.Of(c.Path())))
	}
	if old := d.kept[c.key()]; old.Variant == c.Variant {
		i := slices.IndexFunc(c.run, func(change *history.Change) bool { return change.Number == old.lastChange })
		if total := old.Count + len(c.run[i+1:]); i >= 0 && total > c.Count {
			c.Count = total
			c.First = old.First
		}
	}
	return exempt(&c)
}

// BeforeLoss implements history.Observer.
func (d *Detector) BeforeLoss(o *history.Record, part history.Part) {
	lost := [...]loss{history.WholeRecord: whole, history.OldChanges: changes, history.OldSamples: samples}[part]
	d.keep(d.examine(o, func(r *rule) bool { return r.keptAt >= lost }))
	delete(d.cache, o)
}

// BeforeFamilyLoss implements history.Observer.
func (d *Detector) BeforeFamilyLoss(f *history.Family, isWhole bool) {
	lost := changes
	if isWhole {
		lost = whole
	}
	d.keep(d.examineFamily(f, lost))
}

func (d *Detector) keep(found []candidate) {
	for _, c := range found {
		o := d.judge(c)
		room := [...]int{SetAside: maxKept / 10, Note: maxKept / 2, Warning: maxKept}[o.Level]
		if _, known := d.kept[o.key()]; known || len(d.kept) < room {
			d.kept.add(o)
		}
	}
}

// Expire forgets the observations that ended before a time.
func (d *Detector) Expire(before time.Time) {
	d.expired = before
	maps.DeleteFunc(d.kept, func(_ key, o Observation) bool { return o.Last.Before(before) })
}
