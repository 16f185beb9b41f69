package running

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/kube/health"
)

// condition is how much attention a family needs. If not all rows fit, those with the highest stay.
type condition int

const (
	quiet condition = iota
	changing
	stuck
	failing
)

// judgement is what a row says about its family.
type judgement struct {
	condition
	cause *object       // the member that gives the reason; nil if there is none
	age   time.Duration // of the cause's state, in whole minutes; 0 for a change at its usual pace
}

// Stamp returns a number that changes if the passing time has changed what the rows of a chain say. now is [View.Now].
func (g *Graph) Stamp(now time.Time) int {
	if g.chain == nil {
		return 0
	}
	g.chain.relink(g.objects)
	g.chain.judge(g.objects, now, g.cacheClock())
	return g.chain.version
}

// judge gives each family its judgement, at most once for each second of the cluster's time and of the cache's clock.
func (c *chain) judge(all *objects, now time.Time, clock time.Duration) {
	at := [2]int64{now.Unix(), int64(clock / time.Second)}
	if at == c.judgedAt {
		return
	}
	c.judgedAt = at
	for _, f := range c.families {
		if j := f.judge(all, now, clock); j != f.judgement {
			f.judgement = j
			c.version++
		}
	}
}

func (f *family) judge(all *objects, now time.Time, clock time.Duration) (j judgement) {
	// A cause is usually at the end of the chain: a Deployment is stuck because its Pod cannot be scheduled.
	for _, o := range slices.Backward(f.notable) {
		found := quiet
		switch state := o.facts.State; {
		case o.facts.IsStuck(now):
			found = stuck
		case state == health.Failing && o.isPast(all, clock):
		case o.row == 0 && o.facts.Reason == health.Suspended: // it can stay so for months
		case state == health.Failing:
			found = failing
		case state == health.NotReady, state == health.Deleting, o.hasNews(clock):
			found = changing
		}
		isAlike := found == j.condition && j.cause != nil
		if found > j.condition || isAlike && o.explainsMoreThan(j.cause, now) {
			j = judgement{condition: found, cause: o}
		}
	}
	if j.condition == changing {
		j.cause, j.age = f.slowest(now, j.cause)
	}
	hasJustChanged := f.changedAt > 0 && f.changedAt <= clock && clock < f.changedAt+scaleNoteTime
	switch {
	case j.condition >= stuck:
		j.age = j.cause.facts.Age(now).Truncate(time.Minute)
	case hasJustChanged:
		j.condition = changing
	}
	return j
}

// slowest returns the member that has waited longest to become ready, and for how long, if that is worth a mention.
// It may be pulling a large image, so it is not stuck yet. Otherwise slowest returns the usual cause.
func (f *family) slowest(now time.Time, usual *object) (slowest *object, age time.Duration) {
	const worthAMention = 2 * time.Minute
	slowest = usual
	for _, o := range f.notable {
		isWaiting := o.facts.State == health.NotReady && o.facts.Counts == ""
		if waited := o.facts.Age(now).Truncate(time.Minute); isWaiting && waited >= worthAMention && waited > age {
			slowest, age = o, waited
		}
	}
	return slowest, age
}

// explainsMoreThan reports whether an object is a better cause than another of its family that has the same condition.
func (o *object) explainsMoreThan(other *object, now time.Time) bool {
	if (o.facts.Reason == "") != (other.facts.Reason == "") {
		return o.facts.Reason != ""
	}
	// The problem is as old as its first object, as in the headline.
	return o.row == other.row && o.facts.Age(now) > other.facts.Age(now)
}

// isPast reports whether an owner has moved on from a Pod or a Job that has failed.
func (o *object) isPast(all *objects, clock time.Duration) bool {
	parent := all.byKey[o.facts.Parent]
	if !o.facts.Ended || parent == nil {
		return false
	}
	// A Node can reject one Pod after another, and only those Pods say why. A later scale is not their doing.
	if o.hasNews(clock) && parent.facts.State == health.NotReady && parent.notedAt <= o.notedAt {
		return false
	}
	for range MaxChain {
		if parent.facts.HasMovedOnFrom(o.facts.Status) {
			return true
		}
		if o, parent = parent, all.byKey[parent.facts.Parent]; parent == nil {
			break
		}
	}
	return false
}
