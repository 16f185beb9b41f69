package analysis

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// HTTP status codes. Package net/http has them too, but would add megabytes to the web app.
const (
	StatusBadRequest      = 400
	StatusForbidden       = 403
	StatusNotFound        = 404
	statusTimeout         = 408
	StatusConflict        = 409
	StatusInvalid         = 422
	statusTooManyRequests = 429
	StatusServerError     = 500
)

// shutdownLag is how long after its context is cancelled a controller's queue can shut down.
const shutdownLag = second

// IsCanceled reports whether an error is that of a cancelled context.
func IsCanceled(message string) bool { return strings.HasSuffix(message, "context canceled") }

// Inconclusive reports whether a reconcile's result says nothing about the controller: it is not in the
// trace, or a shutdown caused it. A context that is cancelled at any other time is the controller's bug.
func (a *Analysis) Inconclusive(id ReconcileID) bool {
	r := &a.Reconciles[id]
	if r.End == 0 || r.Outcome == Lost || r.Outcome == Aborted {
		return true
	}
	shut := a.Controllers[a.Keys[r.Key].Controller].shut
	if shut == 0 {
		return false
	}
	return r.End > shut || IsCanceled(a.Rec.Text(r.Error)) && a.At(shut)-a.At(r.End) < shutdownLag
}

// IsTest reports whether the recorded program is a test binary.
func (a *Analysis) IsTest() bool {
	return strings.HasSuffix(strings.TrimSuffix(a.Rec.Process.Program, ".exe"), ".test")
}

// ByTest reports whether a test made a write itself, rather than the controller under test.
func (a *Analysis) ByTest(w *Write) bool {
	return w.Reconcile == 0 && (a.TestOf(w.Sent) != 0 || strings.HasSuffix(a.Frame(w.Site).File, "_test.go"))
}

// IsEvent reports whether a resource is one of the two that hold Kubernetes Events.
func (a *Analysis) IsEvent(resource trace.ComponentID) bool {
	name := a.Rec.Components()[resource].Resource
	return name == "events" || name == "events.events.k8s.io"
}

// IsLease reports whether a resource holds the Leases of leader election.
func (a *Analysis) IsLease(resource trace.ComponentID) bool {
	return a.Rec.Components()[resource].Resource == "leases.coordination.k8s.io"
}

// IsState reports whether a write is to an object that holds state. Events and Leases are best effort, and a review
// or a token is only a question.
func (a *Analysis) IsState(w *Write) bool {
	return w.Object != 0 && w.flags&trace.WriteDryRun == 0 && !a.IsEvent(w.Resource) && !a.IsLease(w.Resource) && a.Rec.Text(w.Subresource) != "token"
}

// ChangedState reports whether a write changed an object that holds state.
func (a *Analysis) ChangedState(id WriteID) bool {
	effect, _ := a.Effect(id)
	return effect == Changed && a.IsState(&a.Writes[id])
}

// Failed reports whether a write ended with an error. Deleting an object that is already gone is not one.
func (w *Write) Failed() bool {
	if w.Code == StatusNotFound && w.Verb == trace.VerbDelete {
		return false
	}
	return w.Code >= StatusBadRequest || w.Code == 0 && w.Error != 0
}

// Transient reports whether a write failed for a reason that passes: a server error, a timeout, a broken
// connection or too many requests.
func (w *Write) Transient() bool {
	return w.Failed() && (w.Code == 0 || w.Code == statusTimeout || w.Code == statusTooManyRequests || w.Code >= StatusServerError)
}

// FailedWrite returns the last write of a reconcile that failed, or 0.
func (a *Analysis) FailedWrite(r ReconcileID) WriteID {
	for id := range a.LatestWrites(r) {
		if a.Writes[id].Failed() {
			return id
		}
	}
	return 0
}

// KeyOfWrite returns the key whose reconcile made a write, or 0.
func (a *Analysis) KeyOfWrite(id WriteID) KeyID { return a.Reconciles[a.Writes[id].Reconcile].Key }

// ControllerOfReconcile returns the controller that ran a reconcile, or 0.
func (a *Analysis) ControllerOfReconcile(id ReconcileID) ControllerID {
	return a.Keys[a.Reconciles[id].Key].Controller
}

// FromList reports whether a cause is one of a whole list, whose keys are meant to wait their turn.
func (a *Analysis) FromList(id CauseID) bool {
	return slices.Contains([]CauseKind{ByInitialList, ByResync, ByRelist}, a.Causes[id].Kind)
}

// IsCustom reports whether Kubernetes itself does not define a resource, such as "widgets.example.com".
func IsCustom(resource string) bool {
	_, group, _ := strings.Cut(resource, ".")
	return conventions.IsCustom(group)
}
