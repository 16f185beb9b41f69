package pipeline

import (
	"maps"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/closeup"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// subjectParts gives the parts that can show each kind of subject that a scenario can name.
var subjectParts = map[string][]string{
	"server": {ServerPart}, "reflector": {ReflectorPart}, "fifo": {FIFOPart}, "handler": {HandlersPart},
	"store": {StorePart}, "index": {IndexPart},
	"queue": {QueuePart}, "dirty": {QueuePart, ProcessingPart}, "processing": {ProcessingPart},
	"heap": {HeapPart}, "bucket": {HeapPart}, "failures": {HeapPart, limiterPart},
	"worker": {WorkersPart, notesPart, workerListPart}, "read": {notesPart, workerListPart},
	"adds":    {closedInformer},
	"channel": {ChannelPart}, "loop": {LoopPart}, "factory": {factoryPart}, "synced": {FIFOPart},
}

// eventSubjects gives the kind of subject for an event.
var eventSubjects = map[trace.Group]string{
	trace.GroupServer: "server", trace.GroupReflector: "reflector", trace.GroupFIFO: "fifo", trace.GroupHandler: "handler",
	trace.GroupStore: "store", trace.GroupIndex: "index", trace.GroupQueue: "key", trace.GroupHeap: "heap",
	trace.GroupLimiter: "heap", trace.GroupWorker: "worker",
}

// findSubject notes the parts that get their detail first, and the keys that must be drawn.
func (d *description) findSubject() {
	if d.inMotion() { // the same tokens keep their labels in every frame
		d.subjects = maps.Clone(d.motion.last.subjects)
		d.pinned = d.motion.last.pinned
		return
	}
	if d.v.Live == nil { // nothing looks an index up in the Live view
		d.lookup = closeup.LookupOf(d.s, d.events, d.Subject)
	}
	if d.lookup.Called {
		d.subjects[StorePart] = true
		d.subjects[IndexPart] = !d.lookup.NoIndex
	}
	for name := range strings.SplitSeq(strings.TrimPrefix(d.Subject, "!"), ",") {
		kind, which, _ := strings.Cut(name, " ")
		key, _ := d.s.Find(which)
		d.about(kind, key)
	}
	if d.Subject == "" && len(d.events) > 0 {
		main := d.events[0]
		for _, e := range d.events {
			if e.Op.Weight() >= main.Op.Weight() {
				main = e
			}
		}
		d.about(eventSubjects[main.Op.Group()], main.Key)
	}
	if d.v.Live != nil {
		d.about("", d.v.Live.Followed)
	}
	if d.v.Recent && len(d.pinned) == 0 && len(d.s.Store.Items) > fewCards {
		d.about("", d.s.Store.Latest(1)[0].Key)
	}
	if d.v.Pin != 0 {
		d.about("key", d.v.Pin)
	}
	if name, found := strings.CutPrefix(d.v.Focus, "key:"); found && len(d.pinned) == 0 {
		key, _ := d.s.Find(name)
		d.about("", key)
	}
}

func (d *description) about(kind string, key trace.ID) {
	for _, part := range subjectParts[kind] {
		d.subjects[part] = true
	}
	if kind == "key" {
		d.aboutKey(key)
	}
	if key != 0 && !d.isPinned(key) {
		d.pinned = append(d.pinned, key)
	}
}

// aboutKey makes the parts that hold a key the subject.
func (d *description) aboutKey(key trace.ID) {
	k, _ := d.s.Key(key)
	_, delayed := d.s.Waiting(key)
	if k.Bits&trace.Queued != 0 {
		d.subjects[QueuePart] = true
	}
	switch held := k.Bits&trace.Processing != 0; {
	case k.Bits == 0 && delayed:
		d.subjects[HeapPart] = true
	case held, k.Bits == 0: // a finished key leaves its outline here
		d.subjects[ProcessingPart] = true
	}
}

func (d *description) isPinned(key trace.ID) bool { return slices.Contains(d.pinned, key) }

// names reports whether the scenario names a subject, such as "handler h1".
func (d *description) names(subject string) bool {
	for name := range strings.SplitSeq(strings.TrimPrefix(d.Subject, "!"), ",") {
		if name == subject {
			return true
		}
	}
	return false
}

// chapterNames reports whether this step or another of its chapter has a kind of subject. Counters are drawn
// only then.
func (d *description) chapterNames(kind string) bool {
	return d.inChapter(func(step Step) bool {
		for name := range strings.SplitSeq(strings.TrimPrefix(step.Subject, "!"), ",") {
			if first, _, _ := strings.Cut(name, " "); first == kind {
				return true
			}
		}
		return false
	})
}

// inChapter reports whether something holds in this step or another of its chapter.
func (d *description) inChapter(holds func(Step) bool) bool {
	return holds(d.Step) || slices.ContainsFunc(d.v.Sizer.chapter(), holds)
}

// forSubject returns a block that is left out below a level, unless it is the subject.
func (d *description) forSubject(subject string, level layout.Level, blocks ...flow.Block) flow.Block {
	if d.names(subject) {
		level = layout.Count
	}
	return flow.From(level, flow.Named(subject, blocks...))
}
