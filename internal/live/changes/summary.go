package changes

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// Limits of a Summary.
const (
	maxRows     = 60
	maxSiblings = 3 // objects of one kind and owner that get a row each
	maxNesting  = 4
	maxFindings = 100
	rowFields   = 3
)

// Summary is what a Tracker knows, in a size that does not depend on the cluster. It stays the same while
// nothing happens.
type Summary struct {
	Start time.Time `json:"start,omitzero"`
	// Changes counts all changes, and Attributed those with a known writer.
	Changes    int `json:"changes"`
	Attributed int `json:"attributed"`
	Objects    int `json:"objects"`             // that changed and are remembered
	Forgotten  int `json:"forgotten,omitempty"` // objects dropped at the limits
	// Unmanaged is set if objects changed, but none had managedFields.
	Unmanaged bool `json:"unmanaged,omitempty"`
	// Unlisted is set if objects that did not change are unknown.
	Unlisted bool `json:"unlisted,omitempty"`
	// Scanned is set if a scan has checked those objects for stuck deletions.
	Scanned  bool      `json:"scanned,omitempty"`
	Rows     []Row     `json:"rows"`
	Findings []Finding `json:"findings"`
	// Deleting counts the objects that wait for finalizers, but not yet for long enough to be stuck.
	// DeletingObjects lists those that have waited longest.
	Deleting        int   `json:"deleting,omitempty"`
	DeletingObjects []Ref `json:"deletingObjects,omitempty"`
	// Missing lists the findings that a cut or an anonymised copy names, but the rules do not report.
	Missing  []Genuine `json:"missing,omitempty"`
	Notices  []Notice  `json:"notices,omitempty"`
	History  *History  `json:"history,omitempty"`
	Snapshot *Snapshot `json:"snapshot,omitempty"` // nil for a watch
	Origin   Origin    `json:"origin"`
}

// Origin describes where a Summary comes from. The server that sends the summary fills it in.
type Origin struct {
	Name string `json:"name,omitempty"` // such as a context and a namespace
	Live bool   `json:"live,omitempty"` // more changes can follow
	// CanCut says that the server has the watch's file, and serves a cut of each finding.
	CanCut bool `json:"canCut,omitempty"`
	// Resources maps GROUP/KIND to the resources that the informer and queue diagram can open.
	Resources map[string]string `json:"resources,omitempty"`
	// Bugs are the problems of the demo cluster that this client may switch, and whether they are on.
	Bugs map[string]bool `json:"bugs,omitempty"`
}

// Count is the number of changes by a writer or in a field.
type Count struct {
	Name string `json:"name"`
	N    int    `json:"count"`
}

// Row is an object, or a group of an owner's dependents, such as its ReplicaSets and their Pods. An owner's row comes before those of its
// dependents, even if the owner did not change.
type Row struct {
	ID         int    `json:"id,omitempty"` // of the object, or of the group's busiest one; 0 if it did not change
	Object     Ref    `json:"object"`
	APIVersion string `json:"apiVersion,omitempty"`
	Depth      int    `json:"depth,omitempty"`
	Group      int    `json:"group,omitempty"` // the number of objects, if there are several
	Changes    int    `json:"changes"`
	Created    int    `json:"created,omitempty"`
	Deleted    int    `json:"deleted,omitempty"`
	// Writers and Fields are sorted by count. A writer named "" is unknown.
	Writers []Count `json:"writers,omitempty"`
	Fields  []Count `json:"fields,omitempty"`
	Finding string  `json:"finding,omitempty"` // the ID of its most serious finding
	// EffectOf is the ID of a finding whose cascade has the row as an effect.
	EffectOf string `json:"effectOf,omitempty"`
	// A group has the number of its objects of each kind, and their common owner.
	Kinds []Count `json:"kinds,omitempty"`
	Owner Ref     `json:"owner,omitzero"`
}

// History is the latest changes of one object.
type History struct {
	ID      int                 `json:"id"`
	Object  Ref                 `json:"object"`
	Total   int                 `json:"total"`
	Changes []Change            `json:"changes"`
	Fields  []Count             `json:"fields,omitempty"`  // the busiest ones, and those of findings
	Samples map[string][]Sample `json:"samples,omitempty"` // of Fields
}

// Summary returns the current results, with the history of the object with an ID. If there is no such
// object, it is the history of the first finding's object, or else of the busiest object.
func (t *Tracker) Summary(id int) *Summary {
	hits := t.hitsByObject()
	s := &Summary{Start: t.start, Changes: t.changes, Attributed: t.attributed, Forgotten: t.forgotten, Unmanaged: t.changes > 0 && !t.managed,
		Unlisted: t.unlisted, Findings: t.merge(hits), Notices: t.allNotices(), Scanned: t.isScanned(), Snapshot: t.snapshot()}
	s.Missing = t.missing(s.Findings)
	s.Deleting, s.DeletingObjects = t.recentDeletions()
	s.Findings = s.Findings[:min(len(s.Findings), maxFindings)]
	busiest := t.busiest()
	s.Objects, s.Rows = len(busiest), t.rows(busiest, hits)
	if t.byID[id] == nil && len(s.Findings) > 0 {
		id = s.Findings[0].ObjectID
	}
	if t.byID[id] == nil && len(s.Findings) == 0 && len(busiest) > 0 {
		id = busiest[0].id
	}
	s.History = t.History(id)
	return s
}

// Period returns the first and the last known time. Both are zero if the events had no times.
func (t *Tracker) Period() (start, end time.Time) {
	if t.start.IsZero() {
		return t.start, t.start
	}
	if t.clock.now.Before(t.start) {
		return t.start, t.clock.last
	}
	return t.start, t.clock.now
}

// Heartbeats returns the number of changes to Leases, Events and node heartbeats, which are ignored.
func (t *Tracker) Heartbeats() int { return t.heartbeats }

// History returns the history of an object, or nil if the ID is unknown.
func (t *Tracker) History(id int) *History {
	o := t.byID[id]
	if o == nil {
		return nil
	}
	h := &History{ID: id, Object: o.ref, Total: o.total, Changes: slices.Clone(o.changes), Fields: top(o.fieldCounts(), maxPaths), Samples: map[string][]Sample{}}
	found := slices.Clone(t.examine(o))
	for key, f := range t.hits {
		if key.object == o.ref {
			found = append(found, *f)
		}
	}
	for _, f := range found {
		if o.fields[f.Paths[0]] == nil {
			continue
		}
		if c := (Count{f.Paths[0], o.fields[f.Paths[0]].count}); !slices.Contains(h.Fields, c) {
			h.Fields = append(h.Fields, c)
		}
	}
	slices.SortFunc(h.Fields, compareCounts)
	for _, f := range h.Fields {
		h.Samples[f.Name] = slices.Clone(o.fields[f.Name].samples)
	}
	return h
}

// Busiest returns one row for each remembered object, those with the most changes first.
func (t *Tracker) Busiest() (rows []Row) {
	objects := slices.Collect(maps.Values(t.objects))
	slices.SortFunc(objects, compareBusy)
	for _, o := range objects {
		rows = append(rows, rowOf([]*object{o}))
	}
	return rows
}

func (t *Tracker) busiest() (changed []*object) {
	for _, o := range t.objects {
		if o.total > 0 {
			changed = append(changed, o)
		}
	}
	slices.SortFunc(changed, compareBusy)
	return changed
}

func compareBusy(a, b *object) int { return cmp.Or(b.total-a.total, a.id-b.id) }

func (o *object) fieldCounts() map[string]int {
	counts := map[string]int{}
	for path, f := range o.fields {
		counts[path] = f.count
	}
	return counts
}

func compareCounts(a, b Count) int { return cmp.Or(b.N-a.N, cmp.Compare(a.Name, b.Name)) }

// top returns the highest counts, with ties in name order.
func top(counts map[string]int, limit int) (best []Count) {
	for name, n := range counts {
		best = append(best, Count{name, n})
	}
	slices.SortFunc(best, compareCounts)
	return best[:min(len(best), limit)]
}

// rowOf returns the row of objects, the busiest of which comes first.
func rowOf(objects []*object) Row {
	first, writers, fields := objects[0], map[string]int{}, map[string]int{}
	row := Row{ID: first.id, Object: first.ref, APIVersion: first.apiVersion}
	if len(objects) > 1 {
		row.Group = len(objects)
	}
	for _, o := range objects {
		row.Changes, row.Created, row.Deleted = row.Changes+o.total, row.Created+o.created, row.Deleted+o.deleted
		for writer, n := range o.writers {
			writers[writer] += n
		}
		for path, f := range o.fields {
			fields[path] += f.count
		}
	}
	row.Writers, row.Fields = top(writers, maxWriters), top(fields, rowFields)
	return row
}

// Current returns the last known state of each object that still exists, in the order of their first events.
func (t *Tracker) Current() (all []Object) {
	for _, id := range slices.Sorted(maps.Keys(t.byID)) {
		if state := t.byID[id].state; state.json != nil {
			all = append(all, state)
		}
	}
	return all
}
