package history

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// Limits of the histories of one object's fields.
const (
	maxTracked   = 1024        // fields
	shortHistory = cycleLength // samples of each
	longHistory  = 40          // samples of a field whose writers take turns, and of maxLong other fields
	maxLong      = 64
	// An Observer sees the samples once in so many changes, so it sees any nine consecutive samples together.
	sampleWindow = longHistory - 8
)

// Series is the history of one field.
type Series struct {
	Count   int // of all changes
	Since   time.Time
	Samples Samples // the latest ones
	// Opening is the edit with kubectl that set the value before the first change, or nil. It is inferred, so the
	// value that it replaced is unknown.
	Opening *Sample

	lastChange int // the number of its latest Change
	long       bool
}

// Samples is a part of a field's history, the oldest change first.
type Samples []Sample

// Last returns the latest sample.
func (all Samples) Last() Sample { return all[len(all)-1] }

// Count returns how many samples match.
func (all Samples) Count(matches func(Sample) bool) (n int) {
	for _, s := range all {
		if matches(s) {
			n++
		}
	}
	return n
}

// Every reports whether all samples match.
func (all Samples) Every(matches func(Sample) bool) bool { return all.Count(matches) == len(all) }

// Undone returns how many changes restore the value before the previous change.
func (all Samples) Undone() (n int) {
	for i := 1; i < len(all); i++ {
		if !all[i].Opaque && all[i].After == all[i-1].Before {
			n++
		}
	}
	return n
}

// Example returns a copy of the last few samples.
func (all Samples) Example() []Sample { return slices.Clone(all[max(len(all)-maxExample, 0):]) }

// Run returns one change for each sample of a path.
func (all Samples) Run(path string) (r Run) {
	for _, s := range all {
		r = append(r, s.change(path))
	}
	return r
}

func (s Sample) change(path string) *Change {
	c := &Change{At: s.At, Untimed: s.Untimed, Op: s.Op, Writer: s.Writer, To: s.Version, Fields: []Field{{Path: path, New: s.Value, HiddenChanged: s.HiddenChanged}}}
	c.Lead = path
	c.Pattern = Progress
	c.Number = s.number
	if s.Scales {
		c.Subresource = "scale"
	}
	return c
}

// IsRemovedByUnknown reports whether a client that leaves no name keeps removing a field. In a status, that is
// only how a controller omits an empty value. Without managedFields, no client leaves a name.
func (o *Record) IsRemovedByUnknown(path string) bool {
	removals := o.SamplesOf(path).Count(func(s Sample) bool { return s.Writer == "" && s.IsRemoval() && !s.Opaque })
	return removals > 1 && !IsStatus(path) && !o.SamplesOf(path).Last().Unmanaged
}

// Paths returns the sorted paths of the fields that have at least n samples.
func (o *Record) Paths(n int) (paths []string) {
	for path, f := range o.Fields {
		if len(f.Samples) >= n {
			paths = append(paths, path)
		}
	}
	slices.Sort(paths)
	return paths
}

// SamplesOf returns the history of a path, which is empty if the path has not changed.
func (o *Record) SamplesOf(path string) Samples {
	if f := o.Fields[path]; f != nil {
		return f.Samples
	}
	return nil
}

// remember adds a sample of a change to the history of a path.
func (o *Record) remember(path string, c *Change, s Sample) {
	f := o.Fields[path]
	if f == nil {
		if len(o.Fields) == maxTracked && !o.forgetFields(c) {
			return
		}
		f = &Series{Since: c.At}
		o.Fields[path] = f
		o.size += fieldSize + len(path)
	}
	turn := f.Count > 0 && f.Samples.Last().Writer != s.Writer
	if !f.long && (turn || len(f.Samples) == shortHistory && o.longFields < maxLong) {
		f.long = true
		o.longFields++
	}
	if len(f.Samples) == longHistory || len(f.Samples) == shortHistory && !f.long {
		o.size -= f.Samples[0].size()
		f.Samples = slices.Delete(f.Samples, 0, 1)
	}
	f.Count, f.lastChange = f.Count+1, c.Number
	f.Samples = append(f.Samples, s)
	o.size += s.size()
}

// forgetFields drops half of the fields, those without a long history and with the oldest changes first.
// It does so at most once for a change, and reports whether it did.
func (o *Record) forgetFields(c *Change) bool {
	if o.lastPruned == c.Number {
		return false
	}
	o.lastPruned = c.Number
	rank := func(f *Series) int {
		if f.long {
			return f.lastChange + c.Number
		}
		return f.lastChange
	}
	paths := slices.Collect(maps.Keys(o.Fields))
	slices.SortFunc(paths, func(a, b string) int { return cmp.Or(rank(o.Fields[a])-rank(o.Fields[b]), cmp.Compare(a, b)) })
	for _, path := range paths[:maxTracked/2] {
		f := o.Fields[path]
		o.size -= fieldSize + len(path)
		for _, s := range f.Samples {
			o.size -= s.size()
		}
		if f.long {
			o.longFields--
		}
		delete(o.Fields, path)
	}
	return true
}
