package running

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// object is an API object and its key.
type object struct {
	key    string
	owner  *owner
	serial int
	used   time.Duration // the time of its last event

	planned plannedKey // after the last event that was read
	exists  bool       // likewise

	// The other fields are as drawn.
	facts      *Facts // never nil
	cached     bool
	position   int // in the cache,
	positionOf int // at this version of it
	deletedAt  time.Duration
	bits       uint8 // trace.Queued, Dirty and Processing
	ticket     int   // how many keys entered the queue before it
	worker     int   // from 0
	adds       int   // since it became dirty
	failures   int
	mergedAt   time.Duration // of its last Add
	toldAt     time.Duration // of its last Happening in the workqueue
	arriving   *trip         // to its place in the queue or at a worker
	delay      *delay
	priority   int64
	twin       *object        // see Graph.heldOf
	token      *diagram.Token // see objects.tokenOf
	widths     keyWidths      // of token
	member
}

func (o *object) is(bit uint8) bool { return o.bits&bit != 0 }

// compareObjects keeps the objects of an owner together.
func compareObjects(a, b *object) int {
	if a.owner != b.owner {
		return compareOwners(a.owner, b.owner)
	}
	return compareNames(a.key, b.key)
}

// compareNames is alphabetical order, except that node-2 comes before node-10.
func compareNames(a, b string) int {
	stemA, stemB := withoutNumber(a), withoutNumber(b)
	if stemA != stemB {
		return strings.Compare(stemA, stemB)
	}
	return cmp.Or(len(a)-len(b), strings.Compare(a, b))
}

func withoutNumber(name string) string {
	end := len(name)
	for end > 0 && name[end-1] >= '0' && name[end-1] <= '9' {
		end--
	}
	return name[:end]
}

// objects holds every object that is drawn, or was drawn recently.
type objects struct {
	byKey   map[string]*object
	owners  owners
	legend  diagram.Legend  // has the colours
	labels  *diagram.Legend // has the labels, which a paused graph or a replay shares with the live graph
	widest  keyWidths       // of all keys so far
	serial  int
	sweptAt time.Duration
	isChain bool // the chain has the colours, in place of owners
}

func newObjects() *objects {
	all := &objects{byKey: map[string]*object{}}
	all.labels = &all.legend
	all.legend.Owner = func(key string) (string, draw.Ink) {
		if o := all.byKey[key]; o != nil {
			return o.owner.label(), o.owner.ink()
		}
		return "", draw.None
	}
	return all
}

// meet returns the object of a key. A known key keeps its first owner, so that its colour never changes.
func (all *objects) meet(key, ownerName string) *object {
	if o := all.byKey[key]; o != nil {
		return o
	}
	return all.add(key, all.owners.meet(namespaceOf(key), ownerName), true)
}

// namespaceOf returns the namespace of a key with its slash, or "".
func namespaceOf(key string) string { return key[:strings.IndexByte(key, '/')+1] }

func (all *objects) add(key string, owner *owner, isKey bool) *object {
	all.serial++
	o := &object{key: key, owner: owner, serial: all.serial, facts: noFacts}
	owner.known++
	if isKey {
		all.widest = all.widest.with(all.widthsOf(o))
	}
	all.byKey[key] = o
	all.setExists(o, true)
	return o
}

// copyOf returns an object for another token of the same key.
func (all *objects) copyOf(o *object) *object {
	all.serial++
	return &object{key: o.key, owner: o.owner, serial: all.serial, facts: noFacts}
}

func (all *objects) setExists(o *object, exists bool) {
	switch {
	case exists == o.exists, all.isChain:
	case exists:
		all.owners.grow(o.owner, 1)
	default:
		all.owners.grow(o.owner, -1)
	}
	o.exists = exists
}

// keepDeleted is how long a deleted object keeps its colour. It outlasts the history of the Live view.
const keepDeleted = 6 * time.Minute

// sweep forgets deleted objects, once a minute.
func (all *objects) sweep(now, keep time.Duration) {
	if now-all.sweptAt < time.Minute {
		return
	}
	all.sweptAt = now
	for key, o := range all.byKey {
		isInWorkqueue := o.bits != 0 || o.delay != nil
		isDrawn := o.cached || o.isListed || isInWorkqueue
		if !isDrawn && now-o.used > keep {
			all.setExists(o, false)
			o.owner.known--
			delete(all.byKey, key)
		}
	}
	all.owners.sorted = slices.DeleteFunc(all.owners.sorted, func(o *owner) bool { return o.known == 0 })
}
