// Package activity ranks objects by how often they change. The caller supplies the time, so a
// ranking can be computed for any recent instant.
package activity

import (
	"cmp"
	"slices"
	"sort"
	"time"
)

const (
	window     = time.Minute // the period that a ranking covers
	maxChanges = 50_000      // changes kept
	maxObjects = 5           // objects in a ranking
	maxFields  = 3           // fields per ranked object
)

// Count is the number of changes to an object or a field.
type Count struct {
	Name string
	N    int
}

// Object is a ranked object with its most frequently changed fields.
type Object struct {
	Count
	Fields []Count
}

type change struct {
	at     time.Duration
	key    string
	fields []string
}

// Log holds the most recent changes. The zero value is empty.
type Log struct {
	changes []change
	dropped int
	since   time.Duration // the log is complete after this time

	ranked  [2]int // the range of changes that ranking covers, counting dropped ones
	ranking []Object
}

// Add records a change to the object with this key. Times must not decrease.
func (l *Log) Add(at time.Duration, key string, fields []string) {
	if len(l.changes) == maxChanges {
		l.since, l.changes = l.changes[0].at, l.changes[1:]
		l.dropped++
	}
	l.changes = append(l.changes, change{at, key, fields})
}

func (l *Log) firstAfter(at time.Duration) int {
	return sort.Search(len(l.changes), func(i int) bool { return l.changes[i].at > at })
}

// Last returns the time of the last change at or before now.
func (l *Log) Last(now time.Duration) (at time.Duration, ok bool) {
	if i := l.firstAfter(now); i > 0 {
		return l.changes[i-1].at, true
	}
	return 0, false
}

// Busiest returns the objects that changed most often in the period that ends at now. The period
// is one minute, or less if the log does not reach back that far. The result is read-only.
func (l *Log) Busiest(now time.Duration) (ranking []Object, period time.Duration) {
	from, to := l.firstAfter(now-window), l.firstAfter(now)
	if ranked := [2]int{l.dropped + from, l.dropped + to}; ranked != l.ranked {
		l.ranked, l.ranking = ranked, rank(l.changes[from:to])
	}
	return l.ranking, min(window, max(now-l.since, 0))
}

func rank(changes []change) (ranking []Object) {
	objects := map[string]int{}
	for _, c := range changes {
		objects[c.key]++
	}
	for _, object := range top(objects, maxObjects) {
		fields := map[string]int{}
		for _, c := range changes {
			if c.key != object.Name {
				continue
			}
			for _, field := range c.fields {
				fields[field]++
			}
		}
		ranking = append(ranking, Object{object, top(fields, maxFields)})
	}
	return ranking
}

// top returns the highest counts, with ties in name order.
func top(counts map[string]int, limit int) (best []Count) {
	for name, n := range counts {
		i, _ := slices.BinarySearchFunc(best, Count{name, n}, func(a, b Count) int {
			return cmp.Or(b.N-a.N, cmp.Compare(a.Name, b.Name))
		})
		best = slices.Insert(best, i, Count{name, n})
		best = best[:min(len(best), limit)]
	}
	return best
}
