package history

import (
	"bytes"
	"maps"
	"slices"
	"sort"
	"time"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/live/rawjson"
)

// MaxChanges is the number of changes that a Log keeps.
const MaxChanges = 20_000

// Handler is the name of the informer's only event handler.
const Handler = "h1"

// Log holds the latest changes, and notes how far each has come. The zero value is not ready; use [NewLog].
type Log struct {
	rec      *trace.Recorder
	changes  []*Change
	byObject map[trace.ID]*Change
	count    int

	scanned       uint64              // the last trace event that Scan has read
	notes, adds   int                 // how often the handler was notified, and has called Add
	awaitingAdd   []*Change           // in the order of their notifications
	groups        map[trace.ID]*Group // the Group of each dirty key that a change has added
	versions      map[trace.ID]version
	createdAt     map[string]time.Duration // by key, for objects that an event has added
	relistedAfter int                      // the number of changes before the last relist
	relistedAt    time.Duration            // 0 if there was none
}

// version is what a card says about one version of an object.
type version struct {
	phase     string
	deleting  bool
	createdAt time.Duration // 0 if the object came in a list
}

// NewLog returns the log of the informer that records into rec.
func NewLog(rec *trace.Recorder) *Log {
	return &Log{
		rec: rec, byObject: map[trace.ID]*Change{}, groups: map[trace.ID]*Group{},
		versions: map[trace.ID]version{}, createdAt: map[string]time.Duration{},
	}
}

// Listed notes the objects of a list, before the informer gets them.
func (l *Log) Listed(objects ...*cluster.Object) {
	for _, o := range objects {
		l.noteVersion(o, 0)
	}
}

// Relisted notes that the informer has lost its place in the watch, and lists all objects again.
func (l *Log) Relisted(at time.Duration) {
	l.relistedAt, l.relistedAfter = at, l.count
	clear(l.createdAt)
}

func (l *Log) noteVersion(o *cluster.Object, createdAt time.Duration) trace.ID {
	id := cluster.Ref(l.rec, o)
	v := version{o.Phase, o.Fields[DeletingPath] != "", createdAt}
	if v != (version{}) {
		l.versions[id] = v
	}
	return id
}

// Add notes a watch event, before the informer gets it. frame is the line that the server sent, and paths are
// the fields that it lists as changed. Times must not decrease.
func (l *Log) Add(at time.Duration, kind int64, o *cluster.Object, paths []string, frame []byte) {
	key := o.Key()
	if kind == trace.WatchAdded {
		l.createdAt[key] = at
	}
	l.count++
	c := &Change{Number: l.count, At: at, Type: kind, Key: key, OwnerKind: o.OwnerKind, OwnerName: o.Owner, paths: paths}
	c.Object = l.noteVersion(o, l.createdAt[key])
	if frame = bytes.TrimSpace(frame); kind == trace.WatchModified && rawjson.IsCompact(frame) {
		c.values = slices.Clone(rawjson.Lookup(frame, "values"))
	}
	if kind == trace.WatchDeleted {
		delete(l.createdAt, key)
	}
	if len(l.changes) == MaxChanges {
		delete(l.byObject, l.changes[0].Object)
		l.changes[0] = nil
		l.changes = l.changes[1:]
	}
	l.changes = append(l.changes, c)
	l.byObject[c.Object] = c
}

// Scan reads the new trace events. Call it before the recorder drops any of them.
func (l *Log) Scan() {
	handler := l.rec.ActorID(Handler)
	for e := range l.rec.Range(l.scanned+1, l.rec.Len()) {
		switch e.Op {
		case trace.FIFOPush:
			if c := l.byObject[e.Val]; c != nil && c.Pushed == 0 {
				c.Pushed = e.Seq
			}
		case trace.NotePush:
			l.notified(e)
		case trace.QueueAdd:
			if e.Actor == handler { // the delay heap also calls Add
				l.added(e)
			}
		case trace.QueueGet:
			delete(l.groups, e.Key)
		}
	}
	l.scanned = l.rec.Len()
}

func (l *Log) notified(e trace.Event) {
	l.notes++
	// A relist can send the same version again, as the last known state of a deleted object.
	if c := l.byObject[e.Val]; c != nil && c.Notified == 0 {
		c.Notified, c.note = e.Seq, l.notes
		l.awaitingAdd = append(l.awaitingAdd, c)
	}
}

// added relies on the handler calling Add once for each notification, in order.
func (l *Log) added(e trace.Event) {
	l.adds++
	if len(l.awaitingAdd) == 0 || l.awaitingAdd[0].note != l.adds {
		return
	}
	c := l.awaitingAdd[0]
	l.awaitingAdd = l.awaitingAdd[1:]
	c.Added = e.Seq
	c.Merged = e.Case() == trace.CaseMerged
	if l.groups[e.Key] == nil {
		l.groups[e.Key] = &Group{First: c.Number}
	}
	c.Group = l.groups[e.Key]
	c.Group.Size++
}

// Sweep drops what it knows of the objects that the recorder has dropped.
func (l *Log) Sweep() {
	maps.DeleteFunc(l.versions, func(id trace.ID, _ version) bool { return !l.rec.Knows(id) })
}

// upTo returns the changes that had arrived at a time, oldest first.
func (l *Log) upTo(now time.Duration) []*Change {
	return l.changes[:sort.Search(len(l.changes), func(i int) bool { return l.changes[i].At > now })]
}

// Latest returns the last n changes that had reached the FIFO at a time, newest first.
func (l *Log) Latest(now time.Duration, n int) (latest []*Change) {
	for _, c := range slices.Backward(l.upTo(now)) {
		if len(latest) == n {
			break
		}
		if c.Pushed != 0 {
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

// Status is what a card says about an object.
type Status struct {
	Phase    string
	Deleting bool
	New      bool // an event added the object in the last minute
}

// Status returns the status of a version of an object at a time.
func (l *Log) Status(object trace.ID, now time.Duration) Status {
	v := l.versions[object]
	return Status{v.phase, v.deleting, v.createdAt != 0 && now-v.createdAt < maxBurst}
}
