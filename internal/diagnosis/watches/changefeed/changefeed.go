// Package changefeed shares a changes.Tracker between the goroutines that feed it and any number of readers.
package changefeed

import (
	"sync"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
)

const (
	// maxAge is how long readers share one summary, so that more readers cost no more work.
	maxAge    = 400 * time.Millisecond
	maxCached = 64
)

// Feed is a Tracker that is safe for concurrent use.
type Feed struct {
	mu       sync.Mutex
	tracker  *changes.Tracker
	live     bool
	keep     time.Duration
	cached   map[selection]*changes.Summary
	warnings map[string]int // cached likewise; nil until it is asked for
	since    time.Time
}

// selection holds the arguments of SummaryIn.
type selection struct {
	namespace string
	id        int
}

// Live returns a Feed whose time is the wall clock. If keep is positive, it forgets the objects and
// findings that have not changed for that long.
func Live(keep time.Duration) *Feed {
	f := &Feed{tracker: changes.New(), live: true, keep: keep}
	f.tracker.Advance(time.Now())
	return f
}

// Finished returns a Feed for a tracker that gets no more events.
func Finished(t *changes.Tracker) *Feed { return &Feed{tracker: t} }

// Do calls use with the tracker, which use must not keep.
func (f *Feed) Do(use func(*changes.Tracker)) {
	f.mu.Lock()
	defer f.mu.Unlock()
	use(f.tracker)
}

// Summary returns a recent result of Tracker.Summary. What it refers to is shared and read-only.
func (f *Feed) Summary(id int) changes.Summary { return f.SummaryIn("", id) }

// SummaryIn is like Summary, for Tracker.SummaryIn.
func (f *Feed) SummaryIn(namespace string, id int) changes.Summary {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.refresh()
	key := selection{namespace, id}
	if f.cached[key] == nil {
		f.cached[key] = f.tracker.SummaryIn(namespace, id)
		f.cached[key].Origin.Live = f.live
	}
	return *f.cached[key]
}

// WarningCounts returns a recent result of Tracker.WarningCounts. It is shared and read-only.
func (f *Feed) WarningCounts() map[string]int {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.refresh()
	if f.warnings == nil {
		f.warnings = f.tracker.WarningCounts()
	}
	return f.warnings
}

// refresh drops the results that are too old or too many. The caller holds f.mu.
func (f *Feed) refresh() {
	now := time.Now()
	if now.Sub(f.since) <= maxAge && len(f.cached) < maxCached {
		return
	}
	f.cached, f.warnings, f.since = map[selection]*changes.Summary{}, nil, now
	if f.live {
		f.tracker.Advance(now)
	}
	if f.keep > 0 {
		f.tracker.Expire(now.Add(-f.keep))
	}
}
