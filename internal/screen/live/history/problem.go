package history

import (
	"cmp"
	"slices"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/kube/health"
	"github.com/informerscope/informerscope/internal/text/listsort"
)

// Problem is a workload that is failing or stuck. Outside a workload, it is all objects that have the same reason.
type Problem struct {
	// Informer, Key and Facts are those of the object to look at. It is the lowest in the chain, where a cause usually is.
	Informer *Informer
	Key      string
	Facts    *running.Facts

	Top       string        // the key of the workload in the first informer's cache, or ""
	Alike     int           // the objects with the same kind and reason, including that one
	IsFailing bool          // otherwise it is stuck
	Age       time.Duration // 0 if it is not known
	IsNews    bool          // it is a Pod or a Job that has failed during the burst's operation

	isLastRun bool // it is a failed Job, and its CronJob has not succeeded since
	isForeign bool // see Informer.isForeign
}

// Count returns the number of workloads or other objects that have the problem.
func (p Problem) Count() int {
	if p.Top != "" {
		return 1
	}
	return p.Alike
}

// Pending is what is unfinished at one moment.
type Pending struct {
	// Problems has the one to look at first.
	Problems []Problem
	// Rollout is one of a workload that has no problem. It has NoPlot if there is none.
	Rollout Story
	// Failed counts the Pods and Jobs that have failed for good.
	Failed int
}

// isUnfinished reports whether a version can be part of a Pending.
func isUnfinished(f *running.Facts) bool {
	return f.State == health.Failing || f.Since != 0 || f.Rolling
}

// Pending looks at a view in one state of each informer. now is the cluster's time. Among problems that are equally
// serious, that of the burst's workload comes first. The burst can be empty.
func (l *Log) Pending(states []*state.State, now time.Time, v View, b Burst) (p Pending) {
	top := ""
	if b.Story.Plot != NoPlot {
		top = b.Story.Subject.Top
	}
	var objects []Problem
	var rolling []*Change
	for i, n := range l.Informers {
		for version := range n.unfinished {
			f := n.Facts(version)
			hasProblem := f.State == health.Failing || f.IsStuck(now)
			isRolling := f.Rolling && f.State == health.NotReady && !f.IsHeld()
			if !hasProblem && !isRolling {
				continue
			}
			key := n.rec.Object(version).Key
			if stored, _ := n.versionIn(states[i], key); stored != version {
				continue
			}
			row, isForeign := l.rowOf(n, key, f), n.isForeign(f)
			if !v.has(row, isForeign) {
				continue
			}
			if _, isStored := l.Informers[0].versionIn(states[0], row); !isStored {
				row = ""
			}
			if !hasProblem {
				rolling = append(rolling, &Change{Informer: n, Key: key, Facts: f, Top: row})
				continue
			}
			o := Problem{Informer: n, Key: key, Facts: f, Top: row, Alike: 1, IsFailing: !f.IsStuck(now), Age: f.Age(now), isForeign: isForeign}
			o.isLastRun = l.isLastRun(states, f)
			if c := n.byObject[version]; o.HasEnded() {
				p.Failed++
				o.IsNews = c != nil && b.Events > 0 && c.At >= max(b.First, b.Story.began)
			}
			objects = append(objects, o)
		}
	}
	p.Problems = joinProblems(objects)
	listsort.Stable(p.Problems, func(a, b Problem) int {
		// The latest problem is the news. Since does not move, so the order is stable.
		return cmp.Or(a.rank(top)-b.rank(top), cmp.Compare(b.Facts.Since, a.Facts.Since))
	})
	p.Rollout = l.chooseRollout(rolling, p.Problems)
	return p
}

func (n *Informer) versionIn(s *state.State, key string) (version trace.ID, isStored bool) {
	id, isKnown := n.rec.Lookup(key)
	item, isStored := s.Store.Get(id)
	return item.Object, isKnown && isStored
}

// FactsIn returns the facts of the object that a state's store has. They are empty if it has none.
func (n *Informer) FactsIn(s *state.State, key string) *running.Facts {
	if version, isStored := n.versionIn(s, key); isStored {
		return n.Facts(version)
	}
	return noFacts
}

// rowOf returns the key of an object's top owner if the view is a chain, and otherwise "".
func (l *Log) rowOf(n *Informer, key string, f *running.Facts) string {
	switch {
	case len(l.Informers) == 1:
		return ""
	case n.Index == 0:
		return key
	}
	return l.TopOwner(f)
}

// isLastRun reports whether a Job has a CronJob in some states, which has not moved on from it.
func (l *Log) isLastRun(states []*state.State, job *running.Facts) bool {
	if job.Counts != health.Completions || job.Parent == "" {
		return false
	}
	n, key := l.Find(job.Parent)
	owner := n.FactsIn(states[n.Index], key)
	return owner.Counts == health.Active && !owner.HasMovedOnFrom(job.Status)
}

// joinProblems turns the problems of single objects into those of workloads and of groups.
func joinProblems(objects []Problem) (all []Problem) {
	listsort.Stable(objects, func(a, b Problem) int {
		return cmp.Or(a.rank("")-b.rank(""), b.Informer.Index-a.Informer.Index, cmp.Compare(b.Age, a.Age), cmp.Compare(a.Key, b.Key))
	})
	type identity struct {
		top  string
		sort problemSort
	}
	places := map[identity]int{}
	for _, o := range objects {
		id := identity{top: o.Top}
		if o.Top == "" {
			id.sort = o.sort()
		}
		at, isKnown := places[id]
		if !isKnown {
			places[id], all = len(all), append(all, o)
			continue
		}
		switch p := &all[at]; {
		case o.Top == "": // the age must be true of all that are counted
			p.Alike, p.Age = p.Alike+1, min(p.Age, o.Age)
		case o.sort() == p.sort():
			p.Alike++
		}
	}
	return all
}

// IsOutside reports whether the problem is in a chain, but in none of its workloads.
func (p Problem) IsOutside() bool { return p.Top == "" && p.Informer.Index > 0 }

// problemSort is what the objects have in common that a sentence counts together.
type problemSort struct {
	informer  *Informer
	state     health.State
	reason    string
	hasEnded  bool
	isNews    bool
	isForeign bool
}

func (p Problem) sort() problemSort {
	return problemSort{p.Informer, p.Facts.State, p.Facts.Reason, p.HasEnded(), p.IsNews, p.isForeign}
}

// HasEnded reports whether the problem is a Pod or a Job that has failed for good. It can stay for days.
// A Job remains a current problem until its CronJob has succeeded again.
func (p Problem) HasEnded() bool { return p.IsFailing && p.Facts.Ended && !p.isLastRun }

// rank is lowest for the problem to look at first.
func (p Problem) rank(top string) (rank int) {
	for _, later := range []bool{p.HasEnded(), p.HasEnded() && !p.IsNews, p.IsOutside(), !p.IsFailing, top == "" || p.Top != top} {
		rank *= 2
		if later {
			rank++
		}
	}
	return rank
}

// chooseRollout returns the first rollout by name of a workload that has no current problem.
func (l *Log) chooseRollout(rolling []*Change, problems []Problem) Story {
	troubled := map[string]bool{}
	for _, p := range problems {
		if p.Top != "" && !p.HasEnded() {
			troubled[p.Top] = true
		}
	}
	rolling = slices.DeleteFunc(rolling, func(c *Change) bool { return troubled[c.Top] })
	if len(rolling) == 0 {
		return Story{}
	}
	first := slices.MinFunc(rolling, func(a, b *Change) int {
		return cmp.Or(a.Informer.Index-b.Informer.Index, cmp.Compare(a.Key, b.Key))
	})
	return Story{Plot: Rollout, Subject: first, IsRollback: l.isRollback(first)}
}
