package rules

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/explain"
)

// firstCause returns the first known request that a reconcile served, or 0.
func firstCause(p *Pass, r analysis.ReconcileID) (first analysis.CauseID) {
	for id := range p.LatestCauses(r) {
		if p.Causes[id].Kind != analysis.ByUnknown {
			first = id
		}
	}
	return first
}

// readBefore returns the last Get of the written object that its reconcile made before a write, or 0.
func readBefore(p *Pass, id analysis.WriteID) analysis.ReadID {
	w := &p.Writes[id]
	for read := range p.LatestReads(w.Reconcile) {
		if r := &p.Reads[read]; r.Seq < w.Sent && !r.List && r.Object == w.Object && p.ResourceOf(r.Informer) == w.Resource {
			return read
		}
	}
	return 0
}

// occurrencesOf returns one occurrence for each write of a sample.
func occurrencesOf(p *Pass, writes []analysis.WriteID) (list []analysis.Occurrence) {
	for _, id := range sample(writes, analysis.MaxOccurrences) {
		list = append(list, analysis.Occurrence{Reconcile: p.Writes[id].Reconcile, Write: id})
	}
	return list
}

// usesRuntime reports whether controller-runtime runs a controller, so that advice can name its API.
func usesRuntime(p *Pass, id analysis.ControllerID) bool {
	reconciles := p.Controllers[id].Reconciles
	return len(reconciles) > 0 && p.Reconciles[reconciles[0]].Reported
}

// atLeast reports whether a module version is v0.MINOR or later.
func atLeast(version string, minor int) bool {
	parts := strings.Split(version, ".")
	if len(parts) < 2 {
		return false
	}
	its, _ := strconv.Atoi(parts[1])
	return parts[0] != "v0" || its >= minor
}

// quietFor returns how long a controller was observed after an event, in ns.
func quietFor(p *Pass, c analysis.ControllerID, seq analysis.Seq) int64 {
	return p.Until(p.Controllers[c].ShutDown()) - p.At(seq)
}

// timeArg returns the argument "time" of a message.
func timeArg(ns int64) []string { return []string{"time", explain.Duration(ns)} }
