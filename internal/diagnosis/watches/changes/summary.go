package changes

import (
	"cmp"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// Limits of a Summary.
const (
	maxRows     = 60
	maxSiblings = 3 // objects of one kind and owner that get a row each
	maxNesting  = history.MaxNesting
	maxFindings = 100
	rowFields   = 3
	maxWriters  = 32
)

// Summary is what a Tracker knows, in a size that does not depend on the cluster. It stays the same while
// nothing happens.
type Summary struct {
	Start time.Time `json:"start,omitzero"`
	// Namespace is set if the summary covers only that namespace. Outside counts the findings that it omits.
	Namespace string  `json:"namespace,omitempty"`
	Outside   Outside `json:"outside,omitzero"`
	// Watches lists the running watches, the earliest first, and FirstWatch is when the first one ever started.
	// Both are zero if the source does not call Tracker.StartWatch.
	Watches    []Watch   `json:"watches,omitempty"`
	FirstWatch time.Time `json:"firstWatch,omitzero"`
	// Changes counts all changes, and Attributed those with a known writer. Attributed is 0 for one namespace.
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
	// SetAside lists what a rule found and an exemption explains, the busiest first.
	SetAside []Aside  `json:"setAside,omitempty"`
	Reported Reported `json:"reported,omitzero"`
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
	Demo bool   `json:"demo,omitempty"` // the cluster is the simulated one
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
func (t *Tracker) Summary(id int) *Summary { return t.SummaryIn("", id) }

// SummaryIn is like Summary, but covers only one namespace, unless namespace is "".
func (t *Tracker) SummaryIn(namespace string, id int) *Summary {
	hits, aside := t.analyze()
	hits, outside := findingsIn(namespace, hits)
	aside = slices.DeleteFunc(aside, func(o detect.Observation) bool { return !isIn(namespace, o.Subject) })
	s := &Summary{Start: t.store.Start, Changes: t.store.Changes, Attributed: t.store.Attributed, Forgotten: t.store.Forgotten, Unmanaged: t.store.Changes > 0 && !t.store.Managed,
		Unlisted: t.unlisted, Findings: merge(hits), Notices: t.allNotices(), Scanned: t.isScanned(), Snapshot: t.store.Snapshot()}
	s.Namespace, s.Outside = namespace, outside
	s.Watches, s.FirstWatch = t.watchesIn(namespace), t.firstWatch
	s.SetAside = asidesOf(aside)
	s.Missing = t.missing(s.Findings)
	s.Deleting, s.DeletingObjects = t.recentDeletions(namespace)
	s.Findings = s.Findings[:min(len(s.Findings), maxFindings)]
	busiest := t.busiest()
	s.Objects = len(busiest)
	if namespace != "" {
		busiest = t.narrow(s, busiest, hits)
	}
	s.Reported = t.reportedBy(busiest, s.Findings)
	s.Rows = t.rows(busiest, hits)
	if t.store.ByID(id) == nil && len(s.Findings) > 0 {
		id = s.Findings[0].ObjectID
	}
	if t.store.ByID(id) == nil && len(s.Findings) == 0 && len(busiest) > 0 {
		id = busiest[0].ID
	}
	s.History = t.historyOf(id, hits)
	return s
}

// Heartbeats returns the number of changes to Leases, Events and node heartbeats, which are ignored.
func (t *Tracker) Heartbeats() int { return t.store.Heartbeats }

// History returns the history of an object, or nil if the ID is unknown.
func (t *Tracker) History(id int) *History {
	hits, _ := t.analyze()
	return t.historyOf(id, hits)
}

// historyOf returns the history of an object, including the fields of the findings about it.
func (t *Tracker) historyOf(id int, hits []Finding) *History {
	o := t.store.ByID(id)
	if o == nil {
		return nil
	}
	counts := map[string]int{}
	for path, f := range o.Fields {
		counts[path] = f.Count
	}
	h := &History{ID: id, Object: o.Ref, Total: o.Total, Fields: top(counts, maxPaths), Samples: map[string][]Sample{}}
	for _, c := range o.Changes {
		h.Changes = append(h.Changes, *c)
		h.Changes[len(h.Changes)-1].Life = nil // later events change it
	}
	for _, f := range hits {
		if c := (Count{f.path(), counts[f.path()]}); f.ObjectID == id && c.N > 0 && !slices.Contains(h.Fields, c) {
			h.Fields = append(h.Fields, c)
		}
	}
	slices.SortFunc(h.Fields, compareCounts)
	for _, f := range h.Fields {
		h.Samples[f.Name] = slices.Clone(o.SamplesOf(f.Name))
	}
	return h
}

// Busiest returns one row for each remembered object, those with the most changes first.
func (t *Tracker) Busiest() (rows []Row) {
	objects := t.store.Records()
	slices.SortFunc(objects, compareBusy)
	for _, o := range objects {
		rows = append(rows, rowOf([]*history.Record{o}))
	}
	return rows
}

func (t *Tracker) busiest() (changed []*history.Record) {
	for _, o := range t.store.Records() {
		if o.Total > 0 {
			changed = append(changed, o)
		}
	}
	slices.SortFunc(changed, compareBusy)
	return changed
}

func compareBusy(a, b *history.Record) int { return cmp.Or(b.Total-a.Total, a.ID-b.ID) }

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
func rowOf(objects []*history.Record) Row {
	first, writers, fields := objects[0], map[string]int{}, map[string]int{}
	row := Row{ID: first.ID, Object: first.Ref, APIVersion: first.APIVersion}
	if len(objects) > 1 {
		row.Group = len(objects)
	}
	for _, o := range objects {
		row.Changes, row.Created, row.Deleted = row.Changes+o.Total, row.Created+o.Created, row.Deleted+o.Deleted
		for writer, n := range o.Writers {
			writers[writer] += n
		}
		for path, f := range o.Fields {
			fields[path] += f.Count
		}
	}
	row.Writers, row.Fields = top(writers, maxWriters), top(fields, rowFields)
	return row
}

// Current returns the last known state of each object that still exists, in the order of their first events.
func (t *Tracker) Current() (all []Object) {
	for _, o := range t.store.Records() {
		if o.State.JSON() != nil {
			all = append(all, o.State)
		}
	}
	return all
}
