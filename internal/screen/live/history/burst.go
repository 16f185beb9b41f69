package history

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/text/listsort"
)

// A burst is the latest changes without a pause between them.
const (
	burstPause      = 15 * time.Second // ends a burst
	maxBurst        = time.Minute
	maxBurstChanges = 2000
	// QuietAfter is how long a burst stays in the headline.
	QuietAfter = 30 * time.Second
)

// Burst is what the latest changes did to the cluster.
type Burst struct {
	Events      int
	Reconciles  int // the events that were not merged
	First, Last time.Duration

	Story  Story
	Latest *Change
	// Of is the informer that the fields below are about. In a chain, it is the one that has added or deleted an
	// object last.
	Of *Informer

	Deleting int // objects whose deletion has begun, and that still exist

	Owners   []Tally   // that gained or lost objects: the busiest, then the latest, then the others
	Unowned  Tally     // objects without an owner that were added or deleted
	Modified []*Change // the most telling change of each object that was only modified, the most telling first

	// Relisted is the time of a relist that no event has followed, or 0.
	Relisted time.Duration
	// Dropped is true if the log no longer has the changes of this time.
	Dropped bool
	// IsLatest is false if a change outside the view has come after the burst.
	IsLatest bool
}

// Tally counts the objects of one owner.
type Tally struct {
	Kind, Name     string
	Added, Deleted int
	AddedKey       string // of one of those objects
	DeletedKey     string
	Top            string // the key that those objects have enqueued

	namespace string
}

func (t *Tally) total() int { return t.Added + t.Deleted }

func (t *Tally) count(c *Change) {
	t.Top = c.Top
	if c.Type == trace.WatchAdded {
		t.Added++
		t.AddedKey = c.Key
	} else {
		t.Deleted++
		t.DeletedKey = c.Key
	}
}

// Burst returns the burst of a view that ends at or before a time.
func (l *Log) Burst(now time.Duration, v View) (b Burst) {
	changes := l.upTo(now)
	if len(changes) == 0 {
		b.Dropped = l.count > len(l.changes)
	}
	lastNumber := 0
	if n := len(changes); n > 0 {
		lastNumber = changes[n-1].Number
	}
	if burst := l.latestBurst(changes, v); len(burst) > 0 {
		b.IsLatest = burst[len(burst)-1].Number == lastNumber
		b.Story = l.storyOf(burst)
		b.summarise(burst)
	}
	if l.relistedAt <= now && lastNumber == l.relistedAfter {
		b.Relisted, b.Of = l.relistedAt, cmp.Or(l.relisted, b.Of)
	}
	return b
}

// latestBurst returns the last changes of a view, oldest first. The next call overwrites the result.
func (l *Log) latestBurst(changes []*Change, v View) []*Change {
	burst := l.burst[:0]
	for _, c := range slices.Backward(changes) {
		if n := len(burst); n > 0 {
			isEarlier := burst[n-1].At-c.At > burstPause || burst[0].At-c.At > maxBurst
			if isEarlier || n == maxBurstChanges {
				break
			}
		}
		if v.hasChange(c) {
			burst = append(burst, c)
		}
	}
	for i, j := 0, len(burst)-1; i < j; i, j = i+1, j-1 {
		burst[i], burst[j] = burst[j], burst[i]
	}
	l.burst = burst
	return burst
}

// summarise overwrites changes.
func (b *Burst) summarise(changes []*Change) {
	b.Events, b.First, b.Last = len(changes), changes[0].At, changes[len(changes)-1].At
	if slices.ContainsFunc(changes, func(c *Change) bool { return !c.HasNoKey() }) { // the chain comes first
		changes = slices.DeleteFunc(changes, (*Change).HasNoKey)
	}
	b.Latest = changes[len(changes)-1]
	b.Of = b.Latest.Informer
	for _, c := range changes {
		if !c.HasNoKey() && !c.Merged {
			b.Reconciles++
		}
		if c.Type != trace.WatchModified || c.beginsDeletion() {
			b.Of = c.Informer
		}
	}
	changes = slices.DeleteFunc(changes, func(c *Change) bool { return c.Informer != b.Of })
	owners := map[Tally]int{}     // positions in b.Owners, by identity
	counted := map[string]bool{}  // keys
	deleting := map[string]bool{} // keys
	var latest Tally              // the identity of the last owner
	for _, c := range changes {
		if c.Type == trace.WatchModified {
			if c.beginsDeletion() {
				deleting[c.Key] = true
			}
			continue
		}
		delete(deleting, c.Key)
		counted[c.Key] = true
		if c.OwnerName == "" {
			b.Unowned.count(c)
			continue
		}
		owner := Tally{Kind: c.OwnerKind, Name: c.OwnerName, namespace: c.Namespace()}
		at, known := owners[owner]
		if !known {
			at = len(b.Owners)
			owners[owner] = at
			b.Owners = append(b.Owners, owner)
		}
		b.Owners[at].count(c)
		latest = owner
	}
	b.Deleting = len(deleting)
	b.sortOwners(latest)
	b.findModified(changes, counted)
}

// sortOwners keeps the latest owner among the first two, so that a busy cluster cannot hide what a user has just done.
func (b *Burst) sortOwners(latest Tally) {
	sort.SliceStable(b.Owners, func(i, j int) bool { return b.Owners[i].total() > b.Owners[j].total() })
	at := slices.IndexFunc(b.Owners, func(t Tally) bool {
		return t.Kind == latest.Kind && t.Name == latest.Name && t.namespace == latest.namespace
	})
	if at > 1 {
		owner := b.Owners[at]
		b.Owners = slices.Insert(slices.Delete(b.Owners, at, at+1), 1, owner)
	}
}

// findModified lists the objects that are not counted yet.
func (b *Burst) findModified(changes []*Change, counted map[string]bool) {
	positions := map[string]int{}
	for _, c := range slices.Backward(changes) {
		at, known := positions[c.Key]
		switch {
		case counted[c.Key]:
		case !known:
			positions[c.Key] = len(b.Modified)
			b.Modified = append(b.Modified, c)
		case c.rank() < b.Modified[at].rank():
			b.Modified[at] = c
		}
	}
	listsort.Stable(b.Modified, func(x, y *Change) int { return x.rank() - y.rank() })
}
