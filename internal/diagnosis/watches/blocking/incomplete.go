package blocking

import (
	"slices"

	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// The kinds of the facts that say why an object cannot be judged.
const (
	factCut      = "cut-off"
	factManifest = "manifest"
)

// emptyStatuses are what manifests have, including those from kubectl create --dry-run.
var emptyStatuses = []string{"", "null", "{}", `{"loadBalancer":{}}`}

// isManifest reports whether nothing shows that the object came from an API server.
func (o Object) isManifest() bool {
	wasStored := o.UID != "" || o.Version() != "" || o.text("metadata", "creationTimestamp") != ""
	return !wasStored && !o.deleting() && slices.Contains(emptyStatuses, string(o.field("status")))
}

// readiness is conventions.Read, but draws no conclusion from a field that only the file lacks.
func (o Object) readiness() conventions.Readiness {
	r := conventions.Read(o.JSON())
	switch {
	case o.MayBeCut:
		r.Facts = append(slices.DeleteFunc(r.Facts, assumesZero), Fact{Kind: factCut, Signal: conventions.Doubt})
	case o.isManifest():
		r.Facts = append(slices.DeleteFunc(r.Facts, assumesZero), Fact{Kind: factManifest})
	default:
		return r
	}
	r.Verdict = conventions.Judge(r.Facts)
	return r
}

// assumesZero reports whether a fact can come from a missing field. The API server omits zero values.
func assumesZero(f Fact) bool {
	switch f.Kind {
	case conventions.FactReplicas, conventions.FactGeneration:
		return f.Value == "0"
	case conventions.FactRunning, conventions.FactNoAddress:
		return true
	}
	return false
}
