package rules

import (
	"strconv"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/analysis/explain"
)

const (
	minCachedObjects    = 100
	largeCacheMegabytes = 10
	// hugeCacheMegabytes applies to an informer with handlers, which needs every object that might matter.
	hugeCacheMegabytes = 100
	megabyte           = 1_000_000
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
	Explains:     []analysis.Kind{"stuck-worker"}, // the first read waits for the whole list
	Covers: func(p *Pass, cause, symptom *analysis.Finding) bool {
		return cause.Severity == analysis.Warning && cause.Variant == "lazy" && cause.Reconcile == symptom.Reconcile && p.Frame(cause.Site) == p.Frame(symptom.Site)
	},
}

// cacheUse is how much of an informer's cache the controllers needed.
type cacheUse struct {
	held, peak int
	peakAt     analysis.Seq
	used       map[trace.ID]bool // nil unless the cache is large enough
	listed     int               // the longest List
	first      analysis.ReadID
}

func findLargeCaches(p *Pass) {
	uses := make([]cacheUse, len(p.Rec.Components()))
	for i := range p.Changes {
		c := &p.Changes[i]
		switch u := &uses[c.Informer]; {
		case c.Type == analysis.Deleted:
			u.held--
		case c.Type == analysis.Added && u.held == u.peak:
			u.held, u.peak, u.peakAt = u.held+1, u.peak+1, c.Seq
		case c.Type == analysis.Added:
			u.held++
		}
	}
	bytesOf := func(id int) int64 { return int64(uses[id].peak) * p.ObjectBytes(trace.ComponentID(id)) }
	for id := 1; id < len(uses); id++ {
		// A gap restates the whole cache, so the peak would count objects twice.
		if len(p.Gaps) > 0 {
			uses[id].peak, _ = p.CacheSize(trace.ComponentID(id))
		}
		if uses[id].peak >= minCachedObjects || bytesOf(id) >= largeCacheMegabytes*megabyte {
			uses[id].used = map[trace.ID]bool{}
		}
	}
	countUses(p, uses)
	for id, u := range uses {
		if used := max(len(u.used), u.listed); u.used != nil && used*10 <= u.peak {
			reportLargeCache(p, trace.ComponentID(id), u, used, bytesOf(id))
		}
	}
}

func countUses(p *Pass, uses []cacheUse) {
	mark := func(u *cacheUse, object trace.ID) {
		if u.used != nil && len(u.used)*10 <= u.peak {
			u.used[object] = true
		}
	}
	for id := range p.Reads {
		read := &p.Reads[id]
		u := &uses[read.Informer]
		if u.first == 0 {
			u.first = analysis.ReadID(id)
		}
		if read.List {
			u.listed = max(u.listed, int(read.Count))
		} else if read.Count > 0 {
			mark(u, read.Object)
		}
	}
	for i := range p.Calls {
		if call := &p.Calls[i]; call.Enqueued > 0 {
			mark(&uses[p.Rec.ComponentOf(call.Listener)], call.Object)
		}
	}
}

func reportLargeCache(p *Pass, id trace.ComponentID, u cacheUse, used int, bytes int64) {
	informer, first := p.Rec.Components()[id], &p.Reads[u.first]
	lazy := u.first != 0 && informer.Site != 0 && p.Frame(informer.Site) == p.Frame(first.Site) && !watches(p, 0, id)
	n := analysis.Finding{Variant: "lazy", Severity: warnIf(bytes >= largeCacheMegabytes*megabyte), Informer: id, Count: u.peak,
		Seq: u.peakAt, Site: informer.Site, Args: []string{"used", explain.Count(used), "held", explain.Count(u.peak)}}
	switch {
	case lazy:
		n.Read, n.Reconcile = u.first, first.Reconcile
	case bytes >= largeCacheMegabytes*megabyte && watches(p, 0, id):
		n.Variant, n.Severity = "watched", warnIf(bytes >= hugeCacheMegabytes*megabyte)
		n.Site = edgeFrom(p, id, 0).Site
	default:
		return
	}
	if bytes > 0 {
		n.Facts = []analysis.Fact{{Label: "megabytes", Value: strconv.FormatFloat(float64(bytes)/megabyte, 'f', 1, 64)}}
	}
	if informer.Namespace == "" && informer.Selector == "" {
		n.Hints = []string{"everything"}
	}
	p.Report(n)
}

func largeCacheEvidence(_ *Pass, n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
	fill := analysis.Step{Remark: &analysis.Remark{Message: "fill", Args: n.Args, Actor: evidence.Cache, Target: evidence.Server, Informer: n.Informer, Seq: o.Seq}}
	if n.Variant == "watched" {
		fill.Fault, fill.Remark.Site = "large-cache", n.Site
		return []analysis.Step{fill}
	}
	start := &analysis.Remark{Message: "lazy-start", Actor: evidence.Controller, Target: evidence.Cache, Informer: n.Informer, Reconcile: o.Reconcile, Seq: o.Seq, Site: n.Site}
	return []analysis.Step{{Remark: start, Fault: "lazy-start"}, fill, {Read: o.Read}}
}
