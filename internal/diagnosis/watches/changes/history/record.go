package history

import (
	"bytes"
	"container/list"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// Limits of one object's history.
const (
	keptChanges = 64 // at least; at most twice as many
	maxFields   = 24 // per change
	maxWriters  = 32
)

// Estimates of the memory that the parts of a history need besides their strings, in bytes.
const (
	objectSize = 1400
	changeSize = 400
	fieldSize  = 160
	sampleSize = 160
)

// Record is the state and the history of one name. It outlives the deletion of its API object.
type Record struct {
	ID         int
	Ref, Owner Ref
	APIVersion string
	State      Object    // its JSON is nil after a deletion or a gap
	Since      time.Time // of the creation or the first event
	Life       *Life     // of the latest object with the name
	Reason     Reason    // the latest problem that an object with the name reported
	Reports    bool      // the latest state has that Reason

	Changes          Run // the latest ones
	Total            int
	Created, Deleted int
	Writers          map[string]int
	Fields           map[string]*Series
	// Rollouts are the changes of a workload's Pod template. Each has only the field that made most progress.
	Rollouts Run
	Uses     []Reference // of the Pod template after the latest rollout
	Serves   string      // the name of a Pod that Endpoints or an EndpointSlice list

	templates  []uint64    // hashes of the Pod templates before the latest rollouts
	listed     []Reference // see noteElement
	references []Reference // a cache; see References
	evictions  Run         // that led to the Pod
	opening    *entry      // see openingOf
	claims     []claim     // the latest changes of owner
	firstOwner Ref         // at the latest creation
	uid        string      // of the latest object with the name
	ownerUID   string
	deletedUID string
	longFields int    // fields with a long history
	lastPruned int    // the number of the Change for which fields were last forgotten
	lastChange int    // the number of the latest Change
	lastSpec   int    // the number of the latest Change of the spec
	specWriter string // its writer, if that is a program that set a field of the spec
	size       int
	place      *list.Element
}

// KnownSince returns the time of the oldest change if earlier ones were dropped, and else the zero time.
func (o *Record) KnownSince() time.Time {
	if o.Total > len(o.Changes) {
		return o.Changes[0].At
	}
	return time.Time{}
}

// IsDeleted reports whether the latest change deleted the object.
func (o *Record) IsDeleted() bool { return len(o.Changes) > 0 && o.Changes.Last().Op == Deleted }

// Spec returns the value at a path in the spec. It returns nil for a nil Record.
func (o *Record) Spec(path ...string) []byte {
	if o == nil {
		return nil
	}
	return rawjson.Lookup(rawjson.Lookup(o.State.json, "spec"), path...)
}

// SpecNumber returns a whole number in the spec, or 0 if there is none. The Record can be nil.
func (o *Record) SpecNumber(field string) int {
	n, _ := strconv.Atoi(string(o.Spec(field)))
	return n
}

// isHeartbeat reports whether an edit only says that a node or a leader is alive.
func isHeartbeat(ref Ref, e edit) bool {
	leaf := e.leaf()
	return leaf == "control-plane.alpha.kubernetes.io/leader" || leaf == "lastHeartbeatTime" && ref.GroupKind() == Ref{Kind: "Node"}
}

// update compares the object's state with next, and returns the change with a number. It returns false
// if the write was a heartbeat.
func (o *Record) update(next Object, number int, at time.Time, clock *clock) (Change, bool) {
	before, after := entries(o.State.meta), entries(next.meta)
	edits := diff(o.State.json, next.json)
	if o.Ref.IsSecret() {
		edits = append(edits, secretEdits(before, after)...)
	}
	visible := len(edits) > 0
	edits = slices.DeleteFunc(edits, func(e edit) bool { return isHeartbeat(o.Ref, e) })
	if visible && len(edits) == 0 {
		return Change{}, false
	}
	writer := writerOf(edits, before, after)
	if !visible {
		writer = hiddenWriter(before, after)
	}
	c := Change{Op: Updated, Writer: writer.manager, Subresource: writer.subresource, From: o.State.Version(), To: next.Version()}
	c.Number = number
	newGeneration := !bytes.Equal(rawjson.Lookup(o.State.meta, "generation"), rawjson.Lookup(next.meta, "generation"))
	c.Spec = newGeneration && !onlyStatus(edits) // without a status subresource, a status raises the generation too
	clock.stamp(&c, at, writer.at, edits)
	if slices.ContainsFunc(edits, edit.changesOwners) {
		o.noteClaims(next, c.At)
	}
	unseen := c.Sample("")
	unseen.Opaque = true
	switch {
	case visible:
	case next.partial:
		c.Certificate = o.Ref.IsSecret() && bytes.Contains(next.meta, []byte(`"f:tls.crt"`))
		o.note(&c, Field{Path: HiddenPath}, Hidden, unseen)
	case len(renewed(before, after)) > 0:
		o.note(&c, Field{Path: ManagedPath}, Timestamp, unseen)
	}
	withSpec := setsSpec(edits)
	var roll rollout
	for _, e := range edits {
		path := e.slot()
		f, s, shown := display(&c, e, path, o.SamplesOf(path))
		s.Follows = withSpec && IsStatus(f.Path)
		s.Shrunk = e.shrinks()
		s.Guest = isGuest(e, before, after)
		s.Applied = writer.isApply()
		s.Unmanaged = len(before)+len(after) == 0
		s.Unowned = c.Writer == "" && isUnownedNumber(e, after)
		p := Progress
		if c.Pattern != Progress || e.inTemplate() { // one field that makes progress is enough
			p = classify(shown, o.SamplesOf(f.Path), s)
		}
		if p >= Hash && p != Hidden && copiesOwnVersion(shown, c.From) {
			p = Version
		}
		if e.inTemplate() {
			roll.add(shown, p, o.SamplesOf(f.Path), s)
		}
		c.Certificate = c.Certificate || isCertificate(shown.after)
		o.noteElement(e)
		o.note(&c, f, p, s)
		o.noteOpening(e, f)
	}
	if roll.Pattern != 0 {
		o.noteRollout(roll, next)
	}
	return c, true
}

func onlyStatus(edits []edit) bool {
	return len(edits) > 0 && !slices.ContainsFunc(edits, func(e edit) bool { return !IsStatus(e.name()) })
}

// slot returns the path of an edit. List elements with generated names take each other's place, so they share one.
func (e edit) slot() string {
	path := e.name()
	if strings.HasPrefix(e.leaf(), "name=") && !IsStatus(path) && !e.inTemplate() {
		if end := conventions.GeneratedSuffix(e.leaf()); len(end) >= len("-12345") {
			return strings.Replace(path, end+"]", "-*]", 1)
		}
	}
	return path
}

// note adds a field to a change and to the field's history.
func (o *Record) note(c *Change, f Field, p Pattern, s Sample) {
	if p > c.Pattern {
		c.Pattern, c.Lead = p, f.Path
	}
	if p == Cycle {
		c.Values += sum([]byte(f.Path)) ^ s.After
	}
	if len(c.Fields) < maxFields {
		c.Fields = append(c.Fields, f)
	} else {
		c.MoreFields++
	}
	o.remember(f.Path, c, s)
}

// record adds a change to the history. The owner can be nil.
func (o *Record) record(c *Change, owner *Record) {
	c.FollowsOwner = owner != nil && owner.lastSpec > o.lastChange
	o.Changes = append(o.Changes, c)
	o.size += c.size()
	o.Total++
	o.lastChange = c.Number
	if _, known := o.Writers[c.Writer]; c.Op != FirstSeen && (known || len(o.Writers) < maxWriters) {
		o.Writers[c.Writer]++
	}
	if c.Op == FirstSeen || c.Op == Created {
		o.Since = c.At
	}
	if c.Spec {
		o.lastSpec = c.Number
		o.specWriter = ""
		inSpec := slices.ContainsFunc(c.Fields, func(f Field) bool { return strings.HasPrefix(f.Path, "spec.") })
		byProgram := IsProgram(c.Writer) && !IsKubectl(c.Writer)
		if inSpec && byProgram && c.Subresource == "" {
			o.specWriter = c.Writer
		}
	}
}

// trim drops all but the newest changes.
func (o *Record) trim() {
	old := len(o.Changes) - keptChanges
	for i := range old {
		o.size -= o.Changes[i].size()
	}
	o.Changes = slices.Clone(o.Changes[old:])
}

// returns reports whether an added object is the one that was deleted. A watch with a label selector
// reports a deletion when an object stops matching.
func (o *Record) returns(added Object) bool {
	return o.deletedUID != "" && o.deletedUID == name(added.meta, "uid")
}

func (o *Record) setState(state Object) {
	o.size += len(state.json) - len(o.State.json)
	o.State = state
	o.references = nil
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
			c.At = conventions.Time(e.after)
		}
	}
	if c.At.IsZero() {
		c.At, c.Untimed = k.last, true
	}
	k.last = c.At
}
