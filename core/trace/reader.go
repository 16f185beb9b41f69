package trace

import (
	"encoding/json"
	"fmt"
	"slices"
	"sort"
)

// maxParts limits the parts, the components and the actors of a file.
const maxParts = 1 << 15

// reader translates the lines of one process into a Recorder.
type reader struct {
	row
	file    *File
	r       *Recorder
	version int   // of the current segment; 0 before the first header
	at      int64 // of the segment's last event
	err     error // the first undefined reference

	texts, objects, sites, diffs, parts, actors, components idTable
	lists                                                   map[int64][2]int64 // id in the file → offset and length in the arena

	messages idTable           // see message
	serials  map[string]string // see serialOf

	next    uint64 // the file's number for the next event
	missing uint64 // events between the last one and the current segment
	run     run
	earlier []run
}

// run maps consecutive event numbers of a file to those of the Recorder.
type run struct{ file, seq, count uint64 }

// idTable maps the ids of a file to those of a Recorder. Producers count up, so most ids fit a slice.
type idTable struct {
	dense   []ID
	sparse  map[int64]ID
	defined int64
}

const undefined = ^ID(0)

// quick is get for the common case. It may return undefined for an id that get finds.
func (t *idTable) quick(id int64) ID {
	switch {
	case uint64(id) < uint64(len(t.dense)):
		return t.dense[id]
	case id == 0:
		return 0
	}
	return undefined
}

func (t *idTable) get(id int64) (ID, bool) {
	if v := t.quick(id); v != undefined {
		return v, true
	}
	v, ok := t.sparse[id]
	return v, ok
}

func (t *idTable) set(id int64, v ID) {
	if t.defined++; id < 0 || id > 1024+8*t.defined {
		if t.sparse == nil {
			t.sparse = map[int64]ID{}
		}
		t.sparse[id] = v
		return
	}
	if t.dense == nil {
		t.dense = []ID{0}
	}
	for int64(len(t.dense)) <= id {
		t.dense = append(t.dense, undefined)
	}
	t.dense[id] = v
}

// lookup translates an id. If it is not defined, lookup sets d.err and returns 0.
func (d *reader) lookup(t *idTable, what string, id int64) ID {
	v, ok := t.get(id)
	if !ok && d.file.Damaged > 0 && t != &d.parts && t != &d.components {
		return d.substitute(t, id)
	}
	if !ok && d.err == nil {
		d.err = fmt.Errorf("%s %d is not defined", what, id)
	}
	return v
}

// begin starts a segment whose first event has the number from.
func (d *reader) begin(h *header, from uint64) {
	switch d.version {
	case 0:
		d.file.Source, d.file.Skipped, d.next, d.run = h.Source, from-1, 1, run{file: 1, seq: 1}
	case version2:
		d.texts, d.objects, d.sites, d.diffs = idTable{}, idTable{}, idTable{}, idTable{}
		clear(d.lists)
	}
	if h.Version == version2 {
		d.r.Process = h.Process
		d.missing += from - d.next
	} else {
		d.run.file = from
	}
	d.version, d.next, d.at = h.Version, from, 0
}

// addDiff defines a diff. Older recorders did not say in their first segment's header that they recorded values.
func (d *reader) addDiff(id int64, diff Diff) {
	if p := &d.r.Process; p.PID != 0 && p.Hooks < 4 && !d.file.Source.Anonymised {
		p.Values = p.Values || slices.ContainsFunc(diff.Changes, func(c Change) bool { return c.New != "" && c.NewHash != "" })
	}
	for i := range diff.Changes {
		d.hideValues(&diff.Changes[i])
	}
	d.diffs.set(id, ID(d.r.AddDiff(diff)))
}

// pauseOf returns the op that an annotation stands for, or None. Older recorders wrote Pause and Resume as annotations.
func (d *reader) pauseOf(part, remark ID) Op {
	if d.err != nil || d.r.Process.Start == "" || d.r.parts[part].Kind != "queue" {
		return None
	}
	switch d.r.Text(remark) {
	case "Pause":
		return QueuePause
	case "Resume":
		return QueueResume
	}
	return None
}

// markMissing records a Gap for the events between two segments.
func (d *reader) markMissing(at int64) {
	d.run.count = d.r.next - d.run.seq
	d.r.Append(Event{Op: Gap, At: at, A: int64(d.missing), Val: d.r.Intern("missing segment"), Flag: First})
	d.earlier, d.run, d.missing = append(d.earlier, d.run), run{file: d.next, seq: d.r.next}, 0
}

// beforeHole returns the Seq of an event that precedes the last missing segment, or 0 if it is missing.
func (d *reader) beforeHole(number uint64) uint64 {
	i := sort.Search(len(d.earlier), func(i int) bool { return d.earlier[i].file > number }) - 1
	if i < 0 || number-d.earlier[i].file >= d.earlier[i].count {
		return 0
	}
	return d.earlier[i].seq + number - d.earlier[i].file
}

// inferEdge adds an edge for a handler that enqueues without having declared one.
func (d *reader) inferEdge(call *Event) {
	r := d.r
	cause, to := r.CauseOf(call.Seq), r.ComponentOf(call.Part)
	if cause == 0 || to == 0 {
		return
	}
	if scope := r.event(cause); scope.Op == NoteTake && scope.Part != 0 {
		if _, ok := r.edgeIndex[edgeKey(scope.Part, to)]; !ok {
			r.AddEdge(Edge{Listener: scope.Part, To: to})
		}
	}
}

// takeList returns the arena offset of a list. Every use has its own definition, so that replay is linear
// in the file size.
func (d *reader) takeList(id, count int64) int64 {
	list, ok := d.lists[id]
	if (!ok || list[1] != count) && d.err == nil {
		d.err = fmt.Errorf("list %d is not defined", id)
	}
	delete(d.lists, id)
	return list[0]
}

// take reads a line of format 1.
func (d *reader) take(x entry) error {
	switch x.Def {
	case "":
		return d.event(x)
	case "text":
		if _, twice := d.texts.get(x.ID); twice {
			return fmt.Errorf("text %d is defined twice", x.ID)
		}
		if _, known := d.r.ids[x.Text]; known {
			d.texts.set(x.ID, d.r.Fresh(x.Text))
		} else {
			d.texts.set(x.ID, d.r.Intern(x.Text))
		}
	case "object":
		object := d.r.AddObject(Object{Key: x.Name, UID: x.UID, RV: x.RV, Node: x.Node, Body: d.body(x.Body)})
		d.r.SetOwner(object, Owner{x.OwnerKind, x.Owner})
		d.objects.set(x.ID, object)
	case "part":
		if len(d.r.parts) > maxParts {
			return fmt.Errorf("more than %d parts", maxParts)
		}
		d.parts.set(x.ID, ID(d.r.AddPart(x.Name, x.Kind).part))
	case "actor":
		if len(d.r.actors) > maxParts {
			return fmt.Errorf("more than %d actors", maxParts)
		}
		d.actors.set(x.ID, ID(d.r.ActorID(x.Name)))
	case "list":
		if x.Attachment != nil {
			d.r.attachments = append(d.r.attachments, x.Attachment)
			break
		}
		refs := make([]Ref, 0, len(x.Refs))
		for _, ref := range x.Refs {
			key, ok := d.texts.get(ref[0])
			object, ok2 := d.objects.get(ref[1])
			if !ok || !ok2 {
				return fmt.Errorf("a list refers to text %d and object %d, which are not defined", ref[0], ref[1])
			}
			refs = append(refs, Ref{key, object})
		}
		d.lists[x.ID] = [2]int64{d.r.AddList(refs), int64(len(refs))}
	default:
		return fmt.Errorf("unknown def %q: expected text, object, part, actor or list", x.Def)
	}
	return nil
}

func (d *reader) event(x entry) error {
	op, ok := opByName[x.Op]
	switch {
	case !ok:
		return fmt.Errorf("unknown op %q: the trace may need a newer release of Informerscope", x.Op)
	case x.Seq != d.next:
		return fmt.Errorf("event %d follows event %d", x.Seq, d.next-1)
	case d.r.next > MaxEvents:
		return fmt.Errorf("more than %d events", MaxEvents)
	}
	d.cells = [columns]int64{colOp: int64(op), colTime: x.At - d.at, colPart: int64(x.Part), colKey: x.Key, colActor: int64(x.Actor),
		colBefore: int64(x.Before), colAfter: int64(x.After), colVal: x.Val, colA: x.A, colB: x.B}
	if x.First {
		d.cells[colFlag] = int64(First)
	}
	return d.eventRow()
}

// define reads a "def" line of format 2.
func (d *reader) define(x entry, line []byte) error {
	if x.ID <= 0 && x.Def != "edge" && x.Def != "list" {
		return fmt.Errorf("expected an array, or an object with %q and a positive %q", "def", "id")
	}
	switch x.Def {
	case "actor", "list":
		return d.take(x)
	case "site":
		if x.Excerpt != nil {
			d.file.SetExcerpts(append(d.file.Excerpts(), *x.Excerpt))
			break
		}
		site := d.r.AddSite(x.Frames...)
		if x.Code != nil {
			if err := d.defineCode(x.Code); err != nil {
				return err
			}
			d.r.SetCode(site, x.Code)
		}
		d.sites.set(x.ID, site)
	case "diff":
		d.addDiff(x.ID, x.Diff)
	case "part":
		if _, ok := d.parts.get(x.ID); !ok {
			if err := d.take(x); err != nil {
				return err
			}
		}
		part, _ := d.parts.get(x.ID)
		d.r.parts[part] = Part{Name: x.Name, Kind: x.Kind}
		d.r.SetComponent(uint16(part), ComponentID(d.lookup(&d.components, "component", x.Component)))
		d.r.revision++
	case "component":
		return d.defineComponent(x.ID, line)
	case "edge":
		return d.defineEdge(line)
	default:
		return fmt.Errorf("unknown def %.40q: expected component, part, edge, site, diff, actor or list", x.Def)
	}
	return d.err
}

func (d *reader) defineComponent(id int64, line []byte) error {
	var c Component
	if err := json.Unmarshal(line, &c); err != nil {
		return err
	}
	c.Site = d.lookup(&d.sites, "site", int64(c.Site))
	switch known, ok := d.components.get(id); {
	case c.Kind != InformerComponent && c.Kind != ControllerComponent && c.Kind != ResourceComponent:
		return fmt.Errorf("unknown component kind %.40q: expected informer, controller or resource", c.Kind)
	case c.Workers < 0:
		return fmt.Errorf("component %d has %d workers", id, c.Workers)
	case ok:
		d.r.components[known] = c
		d.r.revision++
	case len(d.r.components) > maxParts:
		return fmt.Errorf("more than %d components", maxParts)
	default:
		d.components.set(id, ID(d.r.AddComponent(c)))
	}
	return d.err
}

func (d *reader) defineEdge(line []byte) error {
	var x struct {
		Edge
		Listener int64 `json:"listener"` // a file's ids are wider than a Recorder's
		To       int64 `json:"to"`
	}
	if err := json.Unmarshal(line, &x); err != nil {
		return err
	}
	if x.Listener == 0 || x.To == 0 {
		return fmt.Errorf("an edge needs %q and %q", "listener", "to")
	}
	e := x.Edge
	e.Listener, e.To = uint16(d.lookup(&d.parts, "part", x.Listener)), ComponentID(d.lookup(&d.components, "component", x.To))
	if e.Site = d.lookup(&d.sites, "site", int64(e.Site)); d.err == nil {
		d.r.AddEdge(e)
	}
	return d.err
}
