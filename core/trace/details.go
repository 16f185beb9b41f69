package trace

import (
	"encoding/json"
	"math"
	"strconv"
	"strings"
)

// Process describes the program that was recorded. It is zero for a simulation.
type Process struct {
	Program           string `json:"program,omitempty"`
	PID               int    `json:"pid,omitempty"`
	Start             string `json:"start,omitempty"` // the wall-clock time at which Event.At is 0, in RFC 3339
	ClientGo          string `json:"clientGo,omitempty"`
	ControllerRuntime string `json:"controllerRuntime,omitempty"` // "" if it is absent or has no hooks
	Values            bool   `json:"values,omitempty"`            // changes include field values
	Module            string `json:"module,omitempty"`            // the path of the main module, if known
	Hooks             int    `json:"hooks,omitempty"`             // 2 if the recorder writes the supplementary ops; 3 adds Meta.Status, and can add lines and tests; 4 adds fakes and direct calls

	// Cut says that the trace is a part of a longer one. Findings then identifies the findings of the
	// longer trace, separated by spaces.
	Cut      bool   `json:"cut,omitempty"`
	Findings string `json:"cutFindings,omitempty"`
}

// Meta is the metadata of one version of an object, beyond what Object holds.
type Meta struct {
	Generation int64
	Deleting   bool // deletionTimestamp is set
	// OwnerKind, OwnerName and OwnerUID are texts. They name the controlling owner, if any.
	OwnerKind, OwnerName, OwnerUID ID
	Finalizers                     ID // a text that separates them with commas
	// Status is a text of the form "observedGeneration,phase,Type=Status@observedGeneration,…", with one
	// word per condition. Each part is optional.
	Status ID
}

// Diff lists the fields that differ between two versions of an object.
type Diff struct {
	Changes []Change `json:"changes,omitempty"`
	// Incomplete says why changes may be missing. If it is "", no other visible field changed.
	Incomplete string `json:"incomplete,omitempty"`
}

// Change is one changed field.
type Change struct {
	// Path has one segment per field or map key. A list item is "[2]" or "[type=Ready]".
	Path    []string `json:"path"`
	Kind    string   `json:"kind,omitempty"` // "added", "removed", "reordered", or "" for a new value
	Old     string   `json:"old,omitempty"`  // optional, like New
	New     string   `json:"new,omitempty"`
	Manager string   `json:"manager,omitempty"` // the field manager that now owns the path, if known
	// OldHash and NewHash are optional salted hashes. They show whether a value returns, without revealing it.
	OldHash string `json:"oldHash,omitempty"`
	NewHash string `json:"newHash,omitempty"`
}

// String returns the path, such as status.conditions[type=Ready].reason or metadata.labels["a.io/b"].
func (c Change) String() string {
	var b []byte
	for _, segment := range c.Path {
		switch {
		case strings.HasPrefix(segment, "[") && strings.HasSuffix(segment, "]"):
			b = append(b, segment...)
		case segment == "" || strings.ContainsAny(segment, ".[]\" \t\n"):
			b = append(strconv.AppendQuote(append(b, '['), segment), ']')
		case len(b) > 0:
			b = append(append(b, '.'), segment...)
		default:
			b = append(b, segment...)
		}
	}
	return string(b)
}

// Frame is a line of Go source or of a scenario. A site is a list of frames, innermost first.
type Frame struct {
	Func string `json:"func,omitempty"`
	File string `json:"file,omitempty"`
	Line int    `json:"line,omitempty"`
}

// link holds the cause and the site of one event.
type link struct {
	back uint32 // how many events earlier the cause is; 0 is none
	site ID
}

// details holds the side tables of format 2. Tables that were never used take no memory.
type details struct {
	links       [][]link // pages, by Recorder.position
	metas       shelf[Meta]
	diffs       shelf[Diff]
	sites       [][]Frame
	code        map[ID]*Code      // by site
	attachments []json.RawMessage // in either format
	detailed    bool              // some table of format 2 is in use
}

// SetMeta sets the metadata of an object that AddObject returned.
func (r *Recorder) SetMeta(object ID, m Meta) {
	if object != 0 && r.Knows(object) {
		r.metas.set(object, m)
		r.detailed = true
	}
}

// Meta returns the metadata of an object, or the zero Meta.
func (r *Recorder) Meta(object ID) Meta {
	m, _ := r.metas.at(object)
	return m
}

// AddDiff keeps d and returns its number for A of ObjectDiff events.
func (r *Recorder) AddDiff(d Diff) int64 {
	if r.diffs.len() == 0 {
		r.diffs.add(Diff{})
	}
	return int64(r.diffs.add(d))
}

// Diff returns the diff with that number, read only. Number 0 is the empty Diff.
func (r *Recorder) Diff(n int64) Diff {
	d, _ := r.diffs.at(ID(n))
	return d
}

// AddSite keeps a call site or a stack and returns its ID. Sites are never forgotten, so reuse the ID.
func (r *Recorder) AddSite(frames ...Frame) ID {
	r.sites = append(r.sites, frames)
	return ID(len(r.sites))
}

// Frames returns the frames of a site, read only. It returns nil for site 0.
func (r *Recorder) Frames(site ID) []Frame {
	if site == 0 || uint64(site) > uint64(len(r.sites)) {
		return nil
	}
	return r.sites[site-1]
}

// Link sets the cause and the site of a kept event. A cause that is not an earlier event is dropped.
func (r *Recorder) Link(seq, cause uint64, site ID) {
	l := link{site: site}
	if cause != 0 && cause < seq && seq-cause <= math.MaxUint32 {
		l.back = uint32(seq - cause)
	}
	if seq >= r.Oldest() && seq < r.next && l != r.linkOf(seq) {
		r.setLink(seq, l)
	}
}

// linkPage is small because the explorer creates many short traces.
const linkPage = 512

func (r *Recorder) setLink(seq uint64, l link) {
	at := r.position(seq)
	for uint64(len(r.links)) <= at/linkPage {
		r.links = append(r.links, make([]link, linkPage))
	}
	r.links[at/linkPage][at%linkPage], r.detailed = l, true
}

func (r *Recorder) position(seq uint64) uint64 {
	if r.mask != 0 {
		return seq & r.mask
	}
	return seq
}

func (r *Recorder) linkOf(seq uint64) link {
	if at := r.position(seq); at/linkPage < uint64(len(r.links)) {
		return r.links[at/linkPage][at%linkPage]
	}
	return link{}
}

// CauseOf returns the Seq of the event that caused a kept event. It returns 0 if the cause is unknown
// or no longer kept.
func (r *Recorder) CauseOf(seq uint64) uint64 {
	if back := uint64(r.linkOf(seq).back); back != 0 && seq >= back+r.Oldest() {
		return seq - back
	}
	return 0
}

// SiteOf returns the site of a kept event, or 0. See Frames.
func (r *Recorder) SiteOf(seq uint64) ID { return r.linkOf(seq).site }
