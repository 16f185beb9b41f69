package loop

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/seen"
)

// inferServer fills the API server of a recording's row, and notes what this step revealed. It starts from the cache
// and applies only later versions, so the server is never behind the cache.
func (f frameBuilder) inferServer(r *row) {
	r.server = r.cache.Clone()
	r.server.Server = state.Server{Known: true, Objects: r.server.Store}
	newest := seen.Recent(f.Analysis, r.informer, analysis.Seq(f.To))
	f.addDeltas(r, &newest)
	passed := f.passedVersion(r)
	for _, v := range newest.Versions {
		cached, isCached := r.cache.Store.Get(v.Key)
		isAhead := isCached && v.Replaces(f.rv(cached)) || !isCached && v.RV > passed
		if isAhead && v.Removed {
			r.server.Apply(trace.Event{Op: trace.ServerDel, Key: v.Key})
		} else if isAhead {
			r.server.Apply(trace.Event{Op: trace.ServerPut, Key: v.Key, Val: v.Object})
		}
		isExpected := isCached || !v.Removed && !f.hasSelector(r)
		if isAhead && isExpected {
			r.ahead = append(r.ahead, watchEvent{v.Key, v.RV})
		}
		if ref := (objectRef{r.resource, v.Key}); uint64(v.Seq) > f.From {
			f.changed[ref] = true
			if v.Removed && !f.hasSelector(r) {
				f.deleted = append(f.deleted, ref)
			}
		}
	}
}

// addDeltas adds the watch events that wait in the informer's FIFO.
func (f frameBuilder) addDeltas(r *row, newest *seen.Newest) {
	for _, d := range queuedDeltas(&r.cache.FIFO) {
		if d.Key != 0 && d.Object != 0 {
			newest.Add(seen.Version{Key: d.Key, Object: d.Object, RV: trace.Number(d.RV), Removed: d.Type == trace.DeltaDeleted})
		}
	}
}

// passedVersion returns a version up to which the cache has every change. An older object that it lacks is not
// on its way: it is gone, or the informer excludes it.
func (f frameBuilder) passedVersion(r *row) (rv int64) {
	if !r.cache.FIFO.Synced || len(r.cache.FIFO.Trays) > 0 { // lists and a DeltaFIFO are not in order of version
		return 0
	}
	for _, it := range r.cache.Store.Items {
		rv = max(rv, f.rv(it))
	}
	return rv
}

// findOutside adds the kinds that the controllers of a recording write on other servers.
func (f frameBuilder) findOutside() {
	for _, c := range f.controllers {
		for _, id := range seen.Outside(f.Analysis, f.Analysis.ControllerOf(c.id), analysis.Seq(f.To)) {
			if s := (source{resource: id}); !slices.Contains(f.sources, s) {
				f.sources = append(f.sources, s)
			}
		}
	}
}

// inferOutside fills the row of such a kind from the responses to writes.
func (f frameBuilder) inferOutside(r *row) {
	r.external = true
	r.server = state.New(f.rec)
	r.server.Server.Known = true
	for _, v := range seen.Responses(f.Analysis, r.resource, analysis.Seq(f.To)) {
		_, existed := r.server.Server.Objects.Get(v.Key)
		switch {
		case !v.Removed:
			r.server.Apply(trace.Event{Op: trace.ServerPut, Key: v.Key, Val: v.Object})
		case existed:
			r.server.Apply(trace.Event{Op: trace.ServerDel, Key: v.Key})
		default:
			continue
		}
		if ref := (objectRef{r.resource, v.Key}); uint64(v.Seq) > f.From {
			f.changed[ref] = true
			if v.Removed {
				f.deleted = append(f.deleted, ref)
			}
		}
	}
}
