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
	keptSamples = 40 // per field
	maxFields   = 24 // per change
	maxTracked  = 64 // fields with a history
	maxWriters  = 32
)

// Estimates of the memory that the parts of a history need besides their strings, in bytes.
const (
	objectSize = 900
	changeSize = 400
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

	changes          []Change
	total            int
	created, deleted int
	writers          map[string]int
	fields           map[string]*field
	specChanges      []time.Time // the latest ones

	unexamined bool
	size       int
	place      *list.Element
}

// field is the history of one path.
type field struct {
	count   int
	since   time.Time
	samples []Sample
}

// isHeartbeat reports whether an edit only says that a node or a leader is alive.
func isHeartbeat(ref Ref, e edit) bool {
	leaf := e.path[len(e.path)-1].name
	return leaf == "control-plane.alpha.kubernetes.io/leader" || leaf == "lastHeartbeatTime" && ref.kind() == Ref{Kind: "Node"}
}

// update compares the object's state with next. It returns false if the write was a heartbeat.
func (o *object) update(next Object, at time.Time, clock *clock) (Change, bool) {
	before, after := entries(o.state.meta), entries(next.meta)
	edits := diff(o.state.json, next.json)
	visible := len(edits) > 0
	edits = slices.DeleteFunc(edits, func(e edit) bool { return isHeartbeat(o.ref, e) })
	if visible && len(edits) == 0 {
		return Change{}, false
	}
	writer := writerOf(edits, before, after)
	if !visible {
		writer = hiddenWriter(before, after)
	}
	c := Change{Op: Updated, Writer: writer.manager, Subresource: writer.subresource, From: o.state.Version(), To: next.Version()}
	c.spec = !bytes.Equal(rawjson.Lookup(o.state.meta, "generation"), rawjson.Lookup(next.meta, "generation"))
	clock.stamp(&c, at, writer.at, edits)
	switch {
	case visible:
	case next.partial:
		o.note(&c, Field{Path: HiddenPath}, hidden, c.sample(""))
	case len(renewed(before, after)) > 0:
		o.note(&c, Field{Path: managedPath}, timestamp, c.sample(""))
	}
	withSpec := setsSpec(edits)
	for _, e := range edits {
		f := Field{Path: e.name()}
		f.Old, f.New = shorten(e)
		s := c.sample(f.New)
		s.before, s.after = sum(e.before), sum(e.after)
		s.follows = withSpec && isStatus(f.Path)
		var history []Sample
		if known := o.fields[f.Path]; known != nil {
			history = known.samples
		}
		p := progress
		if c.pattern != progress { // one field that makes progress is enough
			p = classify(e, history, s.after)
		}
		o.note(&c, f, p, s)
	}
	return c, true
}

// note adds a field to a change and to the field's history.
func (o *object) note(c *Change, f Field, p pattern, s Sample) {
	if p > c.pattern {
		c.pattern, c.lead = p, f.Path
	}
	if len(c.Fields) < maxFields {
		c.Fields = append(c.Fields, f)
	} else {
		c.MoreFields++
	}
	history := o.fields[f.Path]
	if history == nil {
		if len(o.fields) == maxTracked && (c.MoreFields > 0 || !o.forgetField()) {
			return
		}
		history = &field{since: c.At}
		o.fields[f.Path] = history
	}
	if len(history.samples) == keptSamples {
		o.size -= history.samples[0].size()
		history.samples = slices.Delete(history.samples, 0, 1)
	}
	history.count++
	history.samples = append(history.samples, s)
	o.size += s.size()
}

// forgetField drops the oldest field that changed only once, and reports whether there was one.
func (o *object) forgetField() bool {
	oldest := ""
	for path, f := range o.fields {
		if f.count == 1 && (oldest == "" || f.since.Before(o.fields[oldest].since) || f.since.Equal(o.fields[oldest].since) && path < oldest) {
			oldest = path
		}
	}
	if oldest != "" {
		o.size -= o.fields[oldest].samples[0].size()
		delete(o.fields, oldest)
	}
	return oldest != ""
}

func (o *object) record(c Change) {
	o.changes = append(o.changes, c)
	o.size += c.size()
	o.total++
	o.unexamined = true
	if _, known := o.writers[c.Writer]; known || len(o.writers) < maxWriters {
		o.writers[c.Writer]++
	}
	if c.spec || c.Op == FirstSeen {
		o.specChanges = append(o.specChanges[max(len(o.specChanges)-3, 0):], c.At)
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
	o.size += cap(state.json) - cap(o.state.json)
	o.state = state
}

// specChangesSince counts the recent changes of the spec at or after a time.
func (o *object) specChangesSince(at time.Time) (n int) {
	for _, changed := range o.specChanges {
		if !changed.Before(at) {
			n++
		}
	}
	return n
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
		leaf := strings.ToLower(e.path[len(e.path)-1].name)
		if c.At.IsZero() && c.Writer == "" && containsAny(leaf, "last", "updated", "observed") {
			c.At = timeAt(e.after)
		}
	}
	if c.At.IsZero() {
		c.At, c.Untimed = k.last, true
	}
	k.last = c.At
}
