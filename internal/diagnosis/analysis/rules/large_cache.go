package rules

import (
	"cmp"
	"strconv"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
)

const (
	minCachedObjects    = 100
	largeCacheMegabytes = 10
	// hugeCacheMegabytes applies to an informer with handlers, which needs every object that might matter.
	hugeCacheMegabytes = 100
	megabyte           = 1_000_000

	variantWatched = "watched"
)

// LargeCache reports an informer that holds many objects, of which the controllers use at most a tenth.
var LargeCache = &Rule{
	Kind:         "large-cache",
	Thresholds:   map[string]any{"objects": minCachedObjects, "large": largeCacheMegabytes, "huge": hugeCacheMegabytes},
	Lessons:      map[string]string{"": "lazy-cache@3"},
	RecordedOnly: true,
	Unit:         "objects",
	Run:          findLargeCaches,
	Evidence:     largeCacheEvidence,
}

// cacheUse is how much of an informer's cache the controllers needed.
type cacheUse struct {
	held, peak int
	peakAt     analysis.Seq
	used       map[trace.ID]bool
	listed     int // the longest List
	first      analysis.ReadID
}

// use notes that an object was needed. It stops counting when the cache is no longer a suspect.
func (u *cacheUse) use(object trace.ID) {
	if len(u.used)*10 <= u.peak {
		u.used[object] = true
	}
}

func findLargeCaches(p *Pass) {
	uses := make([]cacheUse, len(p.Rec.Components()))
	for i := range p.Changes {
		c := &p.Changes[i]
		u := &uses[c.Informer]
		switch c.Type {
		case analysis.Added:
			u.held++
		case analysis.Deleted:
			u.held--
		}
		if u.held > u.peak {
			u.peak, u.peakAt = u.held, c.Seq
		}
	}
	for id := range uses {
		uses[id].used = map[trace.ID]bool{}
		if len(p.Gaps) > 0 { // a gap restates the whole cache, so the peak would count objects twice
			uses[id].peak, _ = p.CacheSize(trace.ComponentID(id))
		}
	}
	for id := range analysis.ReadID(len(p.Reads)) {
		read := &p.Reads[id]
		u := &uses[read.Informer]
		u.first = cmp.Or(u.first, id)
		if read.List {
			u.listed = max(u.listed, int(read.Count))
		} else if read.Count > 0 {
			u.use(read.Object)
		}
	}
	for i := range p.Calls {
		if call := &p.Calls[i]; call.Enqueued > 0 {
			uses[p.Rec.ComponentOf(call.Listener)].use(call.Object)
		}
	}
	for id, u := range uses {
		reportLargeCache(p, trace.ComponentID(id), u)
	}
}

func reportLargeCache(p *Pass, id trace.ComponentID, u cacheUse) {
	used, bytes := max(len(u.used), u.listed), int64(u.peak)*p.ObjectBytes(id)
	large := bytes >= largeCacheMegabytes*megabyte
	if used*10 > u.peak || u.peak < minCachedObjects && !large {
		return
	}
	informer, first := p.Rec.Components()[id], &p.Reads[u.first]
	n := analysis.Finding{Informer: id, Count: u.peak, Seq: u.peakAt, Site: informer.Site, Args: []string{"used", explain.Count(used), "held", explain.Count(u.peak)}}
	watched := p.Watches(0, id)
	startedByRead := informer.Site != 0 && p.Frame(informer.Site) == p.Frame(first.Site)
	switch {
	case watched && large:
		n.Variant, n.Severity, n.Site = variantWatched, warnIf(bytes >= hugeCacheMegabytes*megabyte), p.EdgeFrom(id, 0).Site
	case !watched && startedByRead:
		n.Variant, n.Severity, n.Read, n.Reconcile = "lazy", warnIf(large), u.first, first.Reconcile
		n.Spans = p.Lasting(p.Reconciles[first.Reconcile].Start, first.Seq) // the first read waits for the whole list
		if large {
			n.Explains = harmCacheWait
		}
	default:
		return
	}
	if bytes > 0 {
		n.Facts = []analysis.Fact{{Label: "megabytes", Value: strconv.FormatFloat(float64(bytes)/megabyte, 'f', 1, 64)}}
	}
	if informer.Namespace+informer.Selector == "" {
		n.Hints = []string{"everything"}
	}
	p.Report(n)
}

func largeCacheEvidence(_ *Pass, n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
	fill := analysis.Step{Remark: &analysis.Remark{Message: "fill", Args: n.Args, Actor: evidence.Cache, Target: evidence.Server, Informer: n.Informer, Seq: o.Seq}}
	if n.Variant == variantWatched {
		fill.Fault, fill.Remark.Site = "large-cache", n.Site
		return []analysis.Step{fill}
	}
	start := &analysis.Remark{Message: "lazy-start", Actor: evidence.Controller, Target: evidence.Cache, Informer: n.Informer, Reconcile: o.Reconcile, Seq: o.Seq, Site: n.Site}
	return []analysis.Step{{Remark: start, Fault: "lazy-start"}, fill, {Read: o.Read}}
}
