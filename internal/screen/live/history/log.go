package history

import (
	"slices"
	"sort"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/running"
)

// MaxChanges is the number of changes that a Log keeps.
const MaxChanges = 20_000

// Handler is the name of each informer's only event handler.
const Handler = "h1"

// Log holds the latest changes, and notes how far each has come. The zero value is not ready; use [NewLog].
type Log struct {
	// Informers has those that Watch has added. The first has the workqueue, and owns the objects of the others.
	Informers []*Informer
	// Enqueue adds a key to that workqueue, and returns the event. A log of one informer never calls it.
	Enqueue func(key string) (add uint64)

	changes []*Change
	burst   []*Change // see latestBurst
	count   int
	rate    rate
	facts   map[factsKey]*running.Facts
	mapped  map[uint64]*Change  // the changes of children, by an Add that has not been read
	groups  map[trace.ID]*Group // the Group of each dirty key that a change has added

	relisted      *Informer
	relistedAfter int           // the number of changes before the last relist
	relistedAt    time.Duration // 0 if there was none
}

// NewLog returns a log without an informer.
func NewLog() *Log {
	return &Log{facts: map[factsKey]*running.Facts{}, mapped: map[uint64]*Change{}, groups: map[trace.ID]*Group{}}
}

// Watch adds the informer that records into rec. Add all informers before the first object.
func (l *Log) Watch(rec *trace.Recorder, kind Kind) *Informer {
	n := &Informer{
		Kind: kind, Index: len(l.Informers), log: l, rec: rec, byObject: map[trace.ID]*Change{}, versions: map[trace.ID]version{},
		unfinished: map[trace.ID]bool{}, createdAt: map[string]time.Duration{}, stored: map[string]*running.Facts{},
		names: map[string]int{}, owners: map[string]ownerName{}, mayRoll: map[string]bool{},
	}
	l.Informers = append(l.Informers, n)
	return n
}

func (l *Log) append(c *Change) {
	l.count++
	c.Number = l.count
	l.rate.count(c)
	if len(l.changes) == MaxChanges {
		oldest := l.changes[0]
		delete(oldest.Informer.byObject, oldest.Object)
		l.changes[0] = nil
		l.changes = l.changes[1:]
	}
	l.changes = append(l.changes, c)
}

// Scan reads the new trace events, and runs the handlers of the children. Call it before a recorder drops any events.
func (l *Log) Scan() {
	for _, child := range l.Informers[1:] {
		child.scan()
	}
	l.Informers[0].scan()
}

// added notes the Add of a change, which can be nil.
func (l *Log) added(c *Change, e trace.Event) {
	if c == nil {
		return
	}
	c.Added = e.Seq
	c.Merged = e.Case() == trace.CaseMerged
	if l.groups[e.Key] == nil {
		l.groups[e.Key] = &Group{First: c.Number}
	}
	c.Group = l.groups[e.Key]
	c.Group.First = min(c.Group.First, c.Number)
	c.Group.Size++
}

// upTo returns the changes that had arrived at a time, oldest first.
func (l *Log) upTo(now time.Duration) []*Change {
	return l.changes[:sort.Search(len(l.changes), func(i int) bool { return l.changes[i].At > now })]
}

// Latest returns the last n changes of a view that had reached the FIFO at a time, newest first.
func (l *Log) Latest(now time.Duration, n int, v View) (latest []*Change) {
	for _, c := range slices.Backward(l.upTo(now)) {
		if len(latest) == n {
			break
		}
		if c.Pushed != 0 && v.hasChange(c) {
			latest = append(latest, c)
		}
	}
	return latest
}

// MergedWith returns the other changes that the reconcile of c covers, as far as the log has them, oldest first.
func (l *Log) MergedWith(c *Change) (others []*Change) {
	if c.Group == nil {
		return nil
	}
	first := sort.Search(len(l.changes), func(i int) bool { return l.changes[i].Number >= c.Group.First })
	for _, other := range l.changes[first:] {
		if other.Group == c.Group && other != c {
			others = append(others, other)
		}
	}
	return others
}
