package changes

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/link"
)

// Callers use these types of package history.
type (
	Type     = history.Type
	Ref      = history.Ref
	Event    = history.Event
	Object   = history.Object
	Change   = history.Change
	Field    = history.Field
	Sample   = history.Sample
	Reason   = history.Reason
	Snapshot = history.Snapshot
	Write    = history.Write
)

// The types of Event.
const (
	TypeAdded    = history.TypeAdded
	TypeModified = history.TypeModified
	TypeDeleted  = history.TypeDeleted
	TypeListed   = history.TypeListed
	TypeScanned  = history.TypeScanned
)

// The kinds of Finding.
const (
	KindFight    = detect.KindFight
	KindLoop     = detect.KindLoop
	KindRollout  = detect.KindRollout
	KindRestart  = detect.KindRestart
	KindRecreate = detect.KindRecreate
	KindPile     = detect.KindPile
	KindLeader   = detect.KindLeader
	KindStuck    = detect.KindStuck
)

// ParseDecoded is like ParseObject for JSON whose syntax has been checked.
func ParseDecoded(valid []byte, fallback Type) (Object, error) {
	return history.ParseDecoded(valid, fallback)
}

// ParseObject reads an object's JSON; see [history.ParseObject].
func ParseObject(raw []byte, fallback Type) (Object, error) {
	return history.ParseObject(raw, fallback)
}

// SplitPath returns the parts of a Field's path; see [history.SplitPath].
func SplitPath(path string) []string { return history.SplitPath(path) }

// store lets a Tracker take events through the methods of its history.
type store = history.Store

// Tracker turns watch events into changes and findings. It is not safe for concurrent use.
type Tracker struct {
	*store
	detector *detect.Detector

	unlisted  bool
	named     []Genuine                // see Restrict
	allowed   map[genuineKey]allowance // of named; nil allows all findings
	notices   []Notice
	unscanned map[string]Notice // by resource; nil if nothing is known about a scan

	watches    []Watch // in the order in which they started
	firstWatch time.Time
	changesIn  map[string]int // by namespace
}

// New returns an empty Tracker.
func New() *Tracker {
	s := history.New()
	return &Tracker{store: s, detector: detect.New(s), changesIn: map[string]int{}}
}

// Unlisted says that the events start without a list, so an object that does not change stays unknown.
func (t *Tracker) Unlisted() { t.unlisted = true }

// Expire forgets the objects and findings that have not changed since a time.
func (t *Tracker) Expire(before time.Time) {
	t.store.Expire(before)
	t.detector.Expire(before)
}

// analyze returns one finding for each problem, the most urgent first, and the observations that were set aside.
func (t *Tracker) analyze() (hits []Finding, aside []detect.Observation) {
	var reported []detect.Observation
	for _, o := range t.restricted(t.detector.Observe()) {
		if o.Level == detect.SetAside {
			aside = append(aside, o)
		} else {
			reported = append(reported, o)
		}
	}
	for _, p := range link.Problems(t.store, reported) {
		hits = append(hits, t.present(p))
	}
	slices.SortStableFunc(hits, func(a, b Finding) int { return a.rank() - b.rank() })
	hits = t.followNamespaces(hits)
	t.separate(hits)
	return hits, aside
}
