package history

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

const (
	// MaxNamed limits a list of fields, writers or finalizers.
	MaxNamed   = 5
	maxExample = 4 // steps
)

// Run is a series of changes.
type Run []*Change

// Last returns the latest change.
func (r Run) Last() *Change { return r[len(r)-1] }

// Where returns the changes that match.
func (r Run) Where(matches func(*Change) bool) (part Run) {
	for _, c := range r {
		if matches(c) {
			part = append(part, c)
		}
	}
	return part
}

// Mostly reports whether more than half of the changes match.
func (r Run) Mostly(matches func(*Change) bool) bool { return 2*len(r.Where(matches)) > len(r) }

// Between returns the changes in a period, including both of its ends.
func (r Run) Between(from, to time.Time) Run {
	return r.Where(func(c *Change) bool { return !c.At.Before(from) && !c.At.After(to) })
}

// Of returns the changes of a field.
func (r Run) Of(path string) Run { return r.Where(func(c *Change) bool { return c.Touches(path) }) }

// With returns the changes with an operation.
func (r Run) With(op Op) Run { return r.Where(func(c *Change) bool { return c.Op == op }) }

// Split cuts the run wherever more than gap passes without a change.
func (r Run) Split(gap time.Duration) (parts []Run) {
	start := 0
	for i := 1; i <= len(r); i++ {
		if i == len(r) || r[i].At.Sub(r[i-1].At) > gap {
			parts = append(parts, r[start:i:i])
			start = i
		}
	}
	return parts
}

// Writers returns the sorted names of those who made at least a quarter of the changes, or else of the busiest
// writer. The unknown writer counts only if there is no other.
func (r Run) Writers() []string {
	counts := map[string]int{}
	for _, c := range r {
		counts[c.Writer]++
	}
	delete(counts, "")
	if len(counts) == 0 {
		return []string{""}
	}
	names := slices.Sorted(maps.Keys(counts))
	busiest := slices.MaxFunc(names, func(a, b string) int { return counts[a] - counts[b] })
	return slices.DeleteFunc(names, func(name string) bool { return name != busiest && 4*counts[name] < len(r) })
}

// Lead returns the field that most often led a change, and how it last changed.
func (r Run) Lead() (path string, pattern Pattern) {
	leads := map[string]int{}
	best := r[0]
	for _, c := range r {
		leads[c.Lead]++
		if leads[c.Lead] >= leads[best.Lead] {
			best = c
		}
	}
	return cmp.Or(best.Lead, HiddenPath), cmp.Or(best.Pattern, Hidden)
}

// Paths returns the Lead, and other fields that changed in at least half of the run.
func (r Run) Paths() []string {
	lead, _ := r.Lead()
	paths := []string{lead}
	counts := map[string]int{}
	for _, c := range r {
		for _, f := range c.Fields {
			counts[f.Path]++
			if f.Path != lead && counts[f.Path] == len(r)/2 && len(paths) < MaxNamed {
				paths = append(paths, f.Path)
			}
		}
	}
	return paths
}

// Example returns the last few values of a field, and the creations and deletions among them.
func (r Run) Example(path string) (steps []Sample) {
	for i := len(r) - 1; i >= 0 && len(steps) < maxExample; i-- {
		c := r[i]
		if c.Life != nil {
			steps = append(steps, c.Sample(c.Life.Name))
		} else if at := slices.IndexFunc(c.Fields, func(f Field) bool { return f.Path == path }); at >= 0 {
			s := c.Sample(c.Fields[at].New)
			s.HiddenChanged = c.Fields[at].HiddenChanged
			steps = append(steps, s)
		}
	}
	slices.Reverse(steps)
	return steps
}

// appendLatest appends an item, and keeps at most the latest limit items.
func appendLatest[S ~[]T, T any](items S, item T, limit int) S {
	return append(items[max(len(items)+1-limit, 0):], item)
}
