package changes

import (
	"cmp"
	"slices"
	"time"
)

const (
	// sameStart is the longest time between two watches that count as having started together.
	sameStart = time.Second
	// maxWatches limits the watches that a Tracker remembers. A kind beyond it counts as not watched.
	maxWatches = 2000
)

// Watch says since when all changes of a kind have been seen.
type Watch struct {
	Group     string    `json:"group,omitempty"`
	Kind      string    `json:"kind"`
	Namespace string    `json:"namespace,omitempty"` // "" is all namespaces
	Since     time.Time `json:"since"`
}

func (w Watch) is(kind Type, namespace string) bool {
	return w.Group == kind.Group() && w.Kind == kind.Kind && w.Namespace == namespace
}

func (w Watch) covers(namespace string) bool { return w.Namespace == "" || w.Namespace == namespace }

// StartWatch says that a kind is watched from now on, in a namespace or in all if it is "". A watch that
// is already running keeps its start.
func (t *Tracker) StartWatch(kind Type, namespace string, now time.Time) {
	t.Watching(kind)
	running := slices.ContainsFunc(t.watches, func(w Watch) bool { return w.is(kind, namespace) })
	if running || len(t.watches) >= maxWatches {
		return
	}
	now = now.UTC()
	t.watches = append(t.watches, Watch{Group: kind.Group(), Kind: kind.Kind, Namespace: namespace, Since: now})
	if t.firstWatch.IsZero() {
		t.firstWatch = now
	}
}

// StopWatch ends a watch that StartWatch began.
func (t *Tracker) StopWatch(kind Type, namespace string) {
	t.watches = slices.DeleteFunc(t.watches, func(w Watch) bool { return w.is(kind, namespace) })
}

// watchesIn returns a copy of the watches that see a namespace, or of all watches if it is "".
func (t *Tracker) watchesIn(namespace string) (watches []Watch) {
	for _, w := range t.watches {
		if namespace == "" || w.covers(namespace) {
			watches = append(watches, w)
		}
	}
	return watches
}

// Since returns the earliest time at which a change can have been seen.
func (s *Summary) Since() time.Time { return cmp.Or(s.FirstWatch, s.Start) }

func (s *Summary) isLate(w Watch) bool { return w.Since.Sub(s.FirstWatch) > sameStart }

// Coverage reports whether a row's objects are watched. Late is when their watch started, or the zero
// time if it started with the first watch. A group has the latest start of its kinds.
func (s *Summary) Coverage(row Row) (late time.Time, watched bool) {
	if s.FirstWatch.IsZero() {
		return time.Time{}, true
	}
	kinds := row.Kinds
	if len(kinds) == 0 {
		kinds = []Count{{Name: row.Object.Kind}}
	}
	for _, kind := range kinds {
		i := slices.IndexFunc(s.Watches, func(w Watch) bool {
			// A row names the API group of only one of its kinds.
			sameGroup := w.Group == row.Object.Group || kind.Name != row.Object.Kind
			return w.Kind == kind.Name && sameGroup && w.covers(row.Object.Namespace)
		})
		if i < 0 {
			return time.Time{}, false
		}
		if w := s.Watches[i]; s.isLate(w) && w.Since.After(late) {
			late = w.Since
		}
	}
	return late, true
}

// LateWatches returns the watches that started after the first one, the earliest first. Watches that
// started together share a slice.
func (s *Summary) LateWatches() (groups [][]Watch) {
	for _, w := range s.Watches {
		last := len(groups) - 1
		switch {
		case !s.isLate(w):
		case last >= 0 && w.Since.Sub(groups[last][0].Since) <= sameStart:
			groups[last] = append(groups[last], w)
		default:
			groups = append(groups, []Watch{w})
		}
	}
	return groups
}
