package history

import (
	"bytes"
	"cmp"
	"slices"
	"sort"
	"time"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/kube/health"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// Kind is a kind of objects that an informer watches.
type Kind struct {
	Name        string // such as "Deployment"; empty if it is not known
	Plural      string // such as "deployments"
	Group       string
	ClusterWide bool
}

// Resource returns kubectl's name of the kind, such as "deployments.apps".
func (k Kind) Resource() string {
	if k.Group == "" {
		return k.Plural
	}
	return k.Plural + "." + k.Group
}

// isRevision reports whether each object of the kind is one revision of its owner.
func (k Kind) isRevision() bool { return k.Name == "ReplicaSet" }

// Informer is the part of a [Log] that concerns one informer.
type Informer struct {
	Kind  Kind
	Index int // in Log.Informers

	log        *Log
	rec        *trace.Recorder
	scanned    uint64 // the last trace event that has been read
	byObject   map[trace.ID]*Change
	versions   map[trace.ID]version
	unfinished map[trace.ID]bool         // the versions that fail, wait or roll out
	createdAt  map[string]time.Duration  // by key, for objects that an event has added
	stored     map[string]*running.Facts // by key, as the store has them now
	names      map[string]int            // the number of stored objects with each name
	owners     map[string]ownerName      // by name
	mayRoll    map[string]bool           // the keys whose last version was rolling, or had a spec that was not observed
	pending    []notification            // that the handler has not taken
	handling   *Change                   // of the notification that it took last, or nil
	links      []link
}

type notification struct {
	change *Change // nil for an object of a list
	facts  *running.Facts
}

// link joins a NoteTake of a child's informer to the Add that it has caused.
type link struct{ note, add uint64 }

// Prefix returns what the graph puts before the informer's keys. It is empty for the first informer.
func (n *Informer) Prefix() string {
	if n.Index == 0 {
		return ""
	}
	return n.Kind.Resource() + "/"
}

// Listed notes the objects of a list, before the informer gets them.
func (n *Informer) Listed(objects ...*cluster.Object) {
	for _, o := range objects {
		n.noteVersion(o, 0, n.factsOf(o))
	}
}

// Relisted notes that the informer has lost its place in the watch, and lists all objects again.
func (n *Informer) Relisted(at time.Duration) {
	n.log.relistedAt, n.log.relistedAfter, n.log.relisted = at, n.log.count, n
	clear(n.createdAt)
	clear(n.mayRoll)
}

// Add notes a watch event, before the informer gets it. frame is the line that the server sent, and paths are
// the fields that it lists as changed. Times must not decrease.
func (n *Informer) Add(at time.Duration, kind int64, o *cluster.Object, paths []string, frame []byte) {
	key := o.Key()
	if kind == trace.WatchAdded {
		n.createdAt[key] = at
	}
	c := &Change{At: at, Type: kind, Key: key, Informer: n, OwnerKind: o.OwnerKind, OwnerName: o.Owner, paths: paths}
	c.Facts = n.factsOf(o)
	if c.Facts.Reason == health.Recreate && !n.mayRoll[key] {
		c.Facts = withoutRollout(c.Facts)
	}
	c.Object = n.noteVersion(o, n.createdAt[key], c.Facts)
	c.isForeign = n.isForeign(c.Facts)
	if frame = bytes.TrimSpace(frame); kind == trace.WatchModified && rawjson.IsCompact(frame) {
		c.values = slices.Clone(rawjson.Lookup(frame, "values"))
	}
	if kind == trace.WatchDeleted {
		delete(n.createdAt, key)
		delete(n.mayRoll, key)
	}
	n.byObject[c.Object] = c
	n.log.append(c)
}

// Stored returns the facts of the object that the store has now, or nil.
func (n *Informer) Stored(key string) *running.Facts {
	n.scan()
	return n.stored[key]
}

// scan reads the new trace events.
func (n *Informer) scan() {
	handler := n.rec.ActorID(Handler)
	for e := range n.rec.Range(n.scanned+1, n.rec.Len()) {
		switch e.Op {
		case trace.FIFOPush:
			if c := n.byObject[e.Val]; c != nil && c.Pushed == 0 {
				c.Pushed = e.Seq
			}
		case trace.StorePut:
			key := n.rec.Text(e.Key)
			was := n.stored[key]
			if c := n.byObject[e.Val]; c != nil && c.Was == nil {
				c.Was = was
			}
			if was == nil {
				n.names[nameOf(key)]++
			}
			n.stored[key] = n.Facts(e.Val)
		case trace.StoreDel:
			n.unstore(n.rec.Text(e.Key))
		case trace.NotePush:
			n.notified(e)
		case trace.NoteTake:
			n.handle(e)
		case trace.QueueAdd:
			if e.Actor == handler { // the delay heap and the other informers also call Add
				n.log.added(n.handling, e)
			} else if c := n.log.mapped[e.Seq]; c != nil {
				delete(n.log.mapped, e.Seq)
				n.log.added(c, e)
			}
		case trace.QueueGet:
			delete(n.log.groups, e.Key)
		}
	}
	n.scanned = n.rec.Len()
}

func (n *Informer) unstore(key string) {
	if n.stored[key] == nil {
		return
	}
	delete(n.stored, key)
	name := nameOf(key)
	if n.names[name]--; n.names[name] == 0 {
		delete(n.names, name)
	}
}

func (n *Informer) notified(e trace.Event) {
	note := notification{facts: n.Facts(e.Val)}
	// A relist can send the same version again, as the last known state of a deleted object.
	if c := n.byObject[e.Val]; c != nil && c.Notified == 0 {
		c.Notified, note.change = e.Seq, c
	}
	n.pending = append(n.pending, note)
}

// handle is the event handler of a child's informer, which enqueues the top owner. The first informer's handler is
// part of its simulation.
func (n *Informer) handle(e trace.Event) {
	if len(n.pending) == 0 { // the recorder has dropped the notification
		n.handling = nil
		return
	}
	note := n.pending[0]
	n.pending, n.handling = n.pending[1:], note.change
	key := n.rec.Text(e.Key)
	if n.Index > 0 {
		key = n.log.TopOwner(note.facts)
	}
	c := note.change
	if c != nil {
		c.Handled, c.Top = e.Seq, key
		c.isForeign = key == "" && n.isForeign(note.facts) // an owner may have arrived since Add
	}
	if n.Index == 0 || key == "" {
		return
	}
	add := n.log.Enqueue(key)
	n.links = append(n.links, link{e.Seq, add})
	if c != nil {
		n.log.mapped[add] = c
	}
}

// Added returns the Add that a NoteTake of a child's informer has caused, or 0.
func (n *Informer) Added(note uint64) (add uint64) {
	if at, found := slices.BinarySearchFunc(n.links, note, func(l link, note uint64) int { return cmp.Compare(l.note, note) }); found {
		return n.links[at].add
	}
	return 0
}

// Sweep drops what it knows of the objects and the events that the recorder has dropped.
func (n *Informer) Sweep() {
	for id := range n.versions {
		if !n.rec.Knows(id) {
			delete(n.versions, id)
			delete(n.unfinished, id)
		}
	}
	kept := sort.Search(len(n.links), func(i int) bool { return n.links[i].note >= n.rec.Oldest() })
	n.links = slices.Delete(n.links, 0, kept)
}
