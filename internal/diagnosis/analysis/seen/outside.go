package seen

import (
	"slices"
	"sort"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// Outside returns the resources that a controller writes, around an event, on a server that no informer watches.
// The writes of its other instances count too.
func Outside(a *analysis.Analysis, controller analysis.ControllerID, at analysis.Seq) []trace.ComponentID {
	end := writesUpTo(a, at)
	near := a.Writes[max(0, end-maxSearched):min(len(a.Writes), end+maxSearched)]
	return slices.DeleteFunc(onOtherServers(a), func(resource trace.ComponentID) bool {
		for i := range near {
			if w := &near[i]; w.Resource == resource && isBy(a, w, controller) {
				return false
			}
		}
		return true
	})
}

// onOtherServers returns the resources of the servers that no informer watches, if any informer's server is known.
func onOtherServers(a *analysis.Analysis) (resources []trace.ComponentID) {
	watched := map[string]bool{}
	for _, c := range a.Rec.Components() {
		if c.Kind == trace.InformerComponent && c.Cluster != "" {
			watched[c.Cluster] = true
		}
	}
	for id, c := range a.Rec.Components() {
		isElsewhere := len(watched) > 0 && c.Cluster != "" && !watched[c.Cluster]
		if c.Kind == trace.ResourceComponent && isElsewhere && !a.IsFake(trace.ComponentID(id)) {
			resources = append(resources, trace.ComponentID(id))
		}
	}
	return resources
}

// Responses returns what the responses to writes have revealed about a resource up to an event, oldest first.
// A server outside the cluster may have no resourceVersions, so the order is that of the responses.
func Responses(a *analysis.Analysis, resource trace.ComponentID, at analysis.Seq) (versions []Version) {
	end, gap := writesUpTo(a, at), lastGap(a, at)
	for id := max(0, end-maxSearched); id < end; id++ {
		w := &a.Writes[id]
		isAnswered := gap < w.Answered && w.Answered <= at
		if w.Resource != resource || !isAnswered || w.Subresource != 0 {
			continue
		}
		v := Version{Key: w.Object, Object: a.Event(w.Answered).Val, RV: w.RV, Seq: w.Answered}
		succeeded := w.Code/100 == 2 && v.Object != 0
		_, finalized := a.Revealed(analysis.WriteID(id))
		deleted := succeeded && w.Verb == trace.VerbDelete && !a.Rec.Meta(v.Object).Deleting
		v.Removed = finalized || deleted || w.Code == 404
		isDryRun := a.Event(w.Sent).After&trace.WriteDryRun != 0
		if !isDryRun && (v.Removed || succeeded) {
			versions = append(versions, v)
		}
	}
	sort.Slice(versions, func(i, j int) bool { return versions[i].Seq < versions[j].Seq })
	return versions
}

func writesUpTo(a *analysis.Analysis, at analysis.Seq) int {
	return sort.Search(len(a.Writes), func(i int) bool { return a.Writes[i].Sent > at })
}

// isBy reports whether any instance of a controller sent a write.
func isBy(a *analysis.Analysis, w *analysis.Write, controller analysis.ControllerID) bool {
	return w.Reconcile != 0 && a.Controllers[a.ControllerOfReconcile(w.Reconcile)].First == a.Controllers[controller].First
}
