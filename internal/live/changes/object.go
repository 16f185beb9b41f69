package changes

import (
	"bytes"
	"container/list"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/live/rawjson"
)

// Limits of one object's history.
const (
	keptChanges = 64 // at least; at most twice as many
	maxFields   = 24 // per change
	maxWriters  = 32
)

// Estimates of the memory that the parts of a history need besides their strings, in bytes.
const (
	objectSize = 1000
	changeSize = 400
	fieldSize  = 160
	sampleSize = 160
)

// object is the state and the history of one name. It outlives the deletion of its API object.
type object struct {
	id         int
	ref, owner Ref
	apiVersion string
	state      Object // its json is nil after a deletion or a gap
	born       birth
	deletedUID string
	prefix     string    // of a generated name
	serves     string    // see servedPod
	since      time.Time // of the creation or the first event
	rollouts   []rollout
	uses       []use    // of the Pod template after the latest rollout
	lineage    *lineage // of a Pod that replaces an evicted one
	evicted    bool

	changes          []Change
	total            int
	created, deleted int
	writers          map[string]int
	fields           map[string]*field
	longFields       int       // fields with a long history
	lastPruned       int       // the number of the Change for which fields were last forgotten
	lastChange       int       // the number of the latest Change
	lastSpec         int       // the number of the latest Change of the spec
	specChanged      time.Time // its time
	specWriter       string    // its writer, if it set a field of the spec

	found    []Finding // what the rules find in the history, if examined is set
	repeated string    // see repeatedField, if examined is set
	weight   weight    // of repeated
	examined bool
	size     int
	place    *list.Element
}

// isHeartbeat reports whether an edit only says that a node or a leader is alive.
func isHeartbeat(ref Ref, e edit) bool {
	leaf := e.leaf()
	return leaf == "control-plane.alpha.kubernetes.io/leader" || leaf == "lastHeartbeatTime" && ref.kind() == Ref{Kind: "Node"}
}

// update compares the object's state with next, and returns the change with a number. It returns false
// if the write was a heartbeat.
func (o *object) update(next Object, number int, at time.Time, clock *clock) (Change, bool) {
	before, after := entries(o.state.meta), entries(next.meta)
	edits := diff(o.state.json, next.json)
	if o.ref.isSecret() {
		edits = append(edits, secretEdits(before, after)...)
	}
	visible := len(edits) > 0
	edits = slices.DeleteFunc(edits, func(e edit) bool { return isHeartbeat(o.ref, e) })
	if visible && len(edits) == 0 {
		return Change{}, false
	}
	writer := writerOf(edits, before, after)
	if !visible {
		writer = hiddenWriter(before, after)
	}
	c := Change{Op: Updated, Writer: writer.manager, Subresource: writer.subresource, From: o.state.Version(), To: next.Version(), number: number}
	c.spec = !bytes.Equal(rawjson.Lookup(o.state.meta, "generation"), rawjson.Lookup(next.meta, "generation"))
	clock.stamp(&c, at, writer.at, edits)
	unseen := c.sample("")
	unseen.opaque = true
	switch {
	case visible:
	case next.partial:
		o.note(&c, Field{Path: HiddenPath}, hidden, unseen)
	case len(renewed(before, after)) > 0:
		o.note(&c, Field{Path: managedPath}, timestamp, unseen)
	}
	withSpec := setsSpec(edits)
	var roll rollout
	for _, e := range edits {
		f := Field{Path: e.slot()}
		f.Old, f.New = shorten(e)
		s := c.sample(f.New)
		s.before, s.after, s.opaque = sum(e.before), sum(e.after), e.opaque
		s.follows = withSpec && isStatus(f.Path)
		s.shrunk = c.Writer == "" && rawjson.StartsWith(e.after, '[') && len(e.after) < len(e.before)
		s.guest = e.after == nil && len(after) < len(before)
		s.unowned = c.Writer == "" && isUnownedNumber(e, after)
		p := progress
		if c.pattern != progress || e.inTemplate() { // one field that makes progress is enough
			p = classify(e, o.samplesOf(f.Path), s)
		}
		if p >= hash && p != hidden && copiesOwnVersion(e, c.From) {
			p = version
		}
		if e.inTemplate() {
			roll.add(e, p, o.samplesOf(f.Path), s)
		}
		o.note(&c, f, p, s)
	}
	if roll.pattern != 0 {
		o.noteRollout(roll, next)
	}
	return c, true
}

// slot returns the path of an edit. List elements with generated names take each other's place, so they share one.
func (e edit) slot() string {
	path := e.name()
	if strings.HasPrefix(e.leaf(), "name=") && !isStatus(path) && !e.inTemplate() {
		if end := generated.FindString(e.leaf()); len(end) >= len("-12345") {
			return strings.Replace(path, end+"]", "-*]", 1)
		}
	}
	return path
}

// note adds a field to a change and to the field's history.
func (o *object) note(c *Change, f Field, p pattern, s Sample) {
	if p > c.pattern {
		c.pattern, c.lead = p, f.Path
	}
	if p == cycle {
		c.values += sum([]byte(f.Path)) ^ s.after
	}
	if len(c.Fields) < maxFields {
		c.Fields = append(c.Fields, f)
	} else {
		c.MoreFields++
	}
	o.remember(f.Path, c, s)
}

// record adds a change to the history. The owner can be nil.
func (o *object) record(c Change, owner *object) {
	c.followsOwner = owner != nil && owner.lastSpec > o.lastChange
	o.changes = append(o.changes, c)
	o.size += c.size()
	o.total++
	o.lastChange, o.examined = c.number, false
	if _, known := o.writers[c.Writer]; c.Op != FirstSeen && (known || len(o.writers) < maxWriters) {
		o.writers[c.Writer]++
	}
	if c.Op == FirstSeen || c.Op == Created {
		o.since = c.At
	}
	if c.spec || c.Op == FirstSeen {
		o.lastSpec, o.specChanged, o.specWriter = c.number, c.At, ""
		if slices.ContainsFunc(c.Fields, func(f Field) bool { return strings.HasPrefix(f.Path, "spec.") }) && c.Subresource == "" {
			o.specWriter = c.Writer
		}
	}
}

// trim drops all but the newest changes.
func (o *object) trim() {
	old := len(o.changes) - keptChanges
	for i := range old {
		o.size -= o.changes[i].size()
	}
	o.changes = slices.Delete(o.changes, 0, old)
}

// returns reports whether an added object is the one that was deleted. A watch with a label selector
// reports a deletion when an object stops matching.
func (o *object) returns(added Object) bool {
	return o.deletedUID != "" && o.deletedUID == name(added.meta, "uid")
}

func (o *object) setState(state Object) {
	o.size += len(state.json) - len(o.state.json)
	o.state = state
}

// specChangedSince reports whether the spec changed at or after a time. It returns false for nil.
func (o *object) specChangedSince(at time.Time) bool {
	return o != nil && o.lastSpec > 0 && !o.specChanged.Before(at)
}

// isRewrittenBy reports whether a program other than kubectl made the latest change of the spec. It returns false for nil.
func (o *object) isRewrittenBy(writer string) bool {
	return o != nil && o.specWriter == writer && isProgram(writer) && !isKubectl(writer)
}

func (c *Change) size() int {
	n := changeSize
	for _, f := range c.Fields {
		n += sampleSize + len(f.Path) + len(f.Old) + len(f.New)
	}
	return n
}

func (s Sample) size() int { return sampleSize + len(s.Value) }

// clock gives times to the events of a file, which has none of its own.
type clock struct {
	last time.Time // of the latest change
	now  time.Time // the latest time that is known to have passed
}

func (k *clock) passed(at time.Time) {
	if at.After(k.now) {
		k.now = at
	}
}

// stamp sets the time of a change: when it arrived, or else the time in the object's metadata, or else a
// timestamp that the change wrote.
func (k *clock) stamp(c *Change, arrived, written time.Time, edits []edit) {
	c.At = arrived
	if c.At.IsZero() {
		c.At = written
	}
	k.passed(c.At)
	for _, e := range edits {
		leaf := strings.ToLower(e.leaf())
		if c.At.IsZero() && c.Writer == "" && containsAny(leaf, "last", "updated", "observed") {
			c.At = timeAt(e.after)
		}
	}
	if c.At.IsZero() {
		c.At, c.Untimed = k.last, true
	}
	k.last = c.At
}
