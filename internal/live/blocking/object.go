// Package blocking gives the state of an API object, and follows its owners, dependents and Events to
// the objects that it waits for. It does no I/O: a Source supplies the objects.
package blocking

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/live/changes"
	"github.com/informerscope/informerscope/internal/live/rawjson"
)

// Object is an API object. Custom resources give their fields any type, so they are read one by one.
type Object struct {
	changes.Object
	UID string
}

// Wrap returns o as an Object.
func Wrap(o changes.Object) Object { return Object{o, rawjson.Text(o.JSON(), "metadata", "uid")} }

func (o Object) text(path ...string) string { return rawjson.Text(o.JSON(), path...) }

func (o Object) field(path ...string) []byte { return rawjson.Lookup(o.JSON(), path...) }

func (o Object) number(path ...string) (n int64, ok bool) {
	n, err := strconv.ParseInt(o.text(path...), 10, 64)
	return n, err == nil
}

func (o Object) is(group string, kinds ...string) bool {
	return o.Ref.Group == group && slices.Contains(kinds, o.Ref.Kind)
}

// isCustom reports whether Kubernetes itself does not define the object's kind.
func (o Object) isCustom() bool {
	return strings.Contains(o.Ref.Group, ".") && !strings.HasSuffix(o.Ref.Group, ".k8s.io")
}

func (o Object) deleting() bool { return o.text("metadata", "deletionTimestamp") != "" }

// ownerRef is an owner reference.
type ownerRef struct {
	changes.Ref
	uid string
}

// owners returns the owner references, with the controller first.
func (o Object) owners() (all []ownerRef) {
	for _, r := range rawjson.Elements(o.field("metadata", "ownerReferences")) {
		group := changes.Type{APIVersion: rawjson.Text(r, "apiVersion")}.Group()
		ref := changes.Ref{Group: group, Kind: rawjson.Text(r, "kind"), Namespace: o.Ref.Namespace, Name: rawjson.Text(r, "name")}
		at := len(all)
		if rawjson.Text(r, "controller") == "true" {
			at = 0
		}
		all = slices.Insert(all, at, ownerRef{ref, rawjson.Text(r, "uid")})
	}
	return all
}

// OwnerUIDs returns the UIDs of the object's owners.
func (o Object) OwnerUIDs() (uids []string) {
	for _, owner := range o.owners() {
		uids = append(uids, owner.uid)
	}
	return uids
}

// claims returns the names of the PersistentVolumeClaims that a Pod uses.
func (o Object) claims() (names []string) {
	for _, volume := range rawjson.Elements(o.field("spec", "volumes")) {
		if name := rawjson.Text(volume, "persistentVolumeClaim", "claimName"); name != "" {
			names = append(names, name)
		}
	}
	return names
}

// State is what an object says about itself.
type State struct {
	Object changes.Ref `json:"object"`
	UID    string      `json:"uid,omitempty"`
	// Facts has those that show unfinished work first.
	Facts []Fact `json:"facts"`
}

// Fact is one statement about an object.
type Fact struct {
	Kind       string    `json:"kind"` // deleting, finalizer, generation, condition, container, replicas, phase, running or no-status
	Name       string    `json:"name,omitempty"`
	Value      string    `json:"value,omitempty"`
	Wanted     string    `json:"wanted,omitempty"`
	Reason     string    `json:"reason,omitempty"`
	Message    string    `json:"message,omitempty"`
	Since      time.Time `json:"since,omitzero"`
	Unfinished bool      `json:"unfinished"`
}

// Unfinished reports whether a fact shows that the object has not reached its desired state.
func (s State) Unfinished() bool { return len(s.Facts) > 0 && s.Facts[0].Unfinished }

// hasUnknownConditions reports whether a condition has no conventional meaning, so that either status can be bad.
// The conditions of the built-in workloads are all known.
func (s State) hasUnknownConditions() bool {
	isWorkload := s.Object.Group == "apps" || s.Object.Group == "batch" || s.Object.Group == "" && s.Object.Kind == "Pod"
	return !isWorkload && slices.ContainsFunc(s.Facts, func(f Fact) bool {
		return f.Kind == "condition" && !analysis.IsAbnormal(f.Name, "True") && !analysis.IsAbnormal(f.Name, "False")
	})
}

func (o Object) state() State {
	facts := slices.Concat(o.deletionFacts(), o.containerFacts(), o.conditionFacts(), o.progressFacts())
	slices.SortStableFunc(facts, func(a, b Fact) int { return cmp.Compare(rank(a), rank(b)) })
	return State{o.Ref, o.UID, append([]Fact{}, facts...)}
}

func rank(f Fact) int {
	if f.Unfinished {
		return 0
	}
	return 1
}

func timeAt(value []byte, path ...string) time.Time {
	at, _ := time.Parse(time.RFC3339, rawjson.Text(value, path...)) // the zero time is not shown
	return at
}

func (o Object) deletionFacts() (facts []Fact) {
	if o.deleting() {
		// The timestamp is the end of the grace period.
		grace, _ := o.number("metadata", "deletionGracePeriodSeconds")
		since := timeAt(o.JSON(), "metadata", "deletionTimestamp")
		if !since.IsZero() {
			since = since.Add(-time.Duration(grace) * time.Second)
		}
		facts = append(facts, Fact{Kind: "deleting", Since: since, Unfinished: true})
	}
	for _, name := range rawjson.Elements(o.field("metadata", "finalizers")) {
		facts = append(facts, Fact{Kind: "finalizer", Name: rawjson.Text(name), Value: o.FinalizerManager(name), Unfinished: o.deleting()})
	}
	return facts
}

// succeeded reports whether the object is a Pod that ran to completion, and is rightly not Ready.
func (o Object) succeeded() bool { return o.is("", "Pod") && o.text("status", "phase") == "Succeeded" }

func (o Object) containerFacts() (facts []Fact) {
	if !o.is("", "Pod") {
		return nil
	}
	for _, c := range slices.Concat(rawjson.Elements(o.field("status", "initContainerStatuses")), rawjson.Elements(o.field("status", "containerStatuses"))) {
		state := rawjson.Lookup(c, "state", "waiting")
		if code := rawjson.Text(c, "state", "terminated", "exitCode"); code != "" && code != "0" {
			state = rawjson.Lookup(c, "state", "terminated")
		}
		if state != nil {
			facts = append(facts, Fact{Kind: "container", Name: rawjson.Text(c, "name"), Reason: rawjson.Text(state, "reason"), Message: rawjson.Text(state, "message"), Unfinished: !o.succeeded()})
		}
	}
	return facts
}

func (o Object) conditionFacts() (facts []Fact) {
	for _, c := range rawjson.Elements(o.field("status", "conditions")) {
		f := Fact{Kind: "condition", Name: rawjson.Text(c, "type"), Value: rawjson.Text(c, "status"),
			Reason: rawjson.Text(c, "reason"), Message: rawjson.Text(c, "message"), Since: timeAt(c, "lastTransitionTime")}
		if f.Name != "" {
			f.Unfinished = o.isAbnormal(f.Name, f.Value)
			facts = append(facts, f)
		}
	}
	return facts
}

// isAbnormal judges only the condition types whose polarity is a convention.
func (o Object) isAbnormal(condition, status string) bool {
	switch {
	case analysis.IsAbnormal(condition, status):
		return !o.succeeded()
	case condition == "Progressing": // many operators set it to False when they are done
		return status == "False" && o.is("apps", "Deployment")
	}
	return status == "True" && o.is("", "Namespace") && o.deleting() // each names an obstacle
}

func (o Object) progressFacts() (facts []Fact) {
	generation, _ := o.number("metadata", "generation")
	if observed, ok := o.number("status", "observedGeneration"); ok && generation > 0 {
		// A deletion raises the generation, and most controllers no longer report it.
		facts = append(facts, Fact{Kind: "generation", Value: strconv.FormatInt(observed, 10), Wanted: strconv.FormatInt(generation, 10), Unfinished: observed < generation && !o.deleting()})
	}
	replicas := func(name, field string, wanted ...string) {
		have, _ := o.number("status", field)
		if want, ok := o.number(wanted...); ok && (have < want || name == "ready") {
			facts = append(facts, Fact{Kind: "replicas", Name: name, Value: strconv.FormatInt(have, 10), Wanted: strconv.FormatInt(want, 10), Unfinished: have < want})
		}
	}
	switch {
	case o.is("apps", "Deployment"):
		replicas("ready", "readyReplicas", "spec", "replicas")
		replicas("updated", "updatedReplicas", "spec", "replicas")
	case o.is("apps", "ReplicaSet", "StatefulSet"):
		replicas("ready", "readyReplicas", "spec", "replicas")
	case o.is("apps", "DaemonSet"):
		replicas("ready", "numberReady", "status", "desiredNumberScheduled")
	case o.is("batch", "Job") && !slices.ContainsFunc(o.conditionFacts(), endsJob):
		facts = append(facts, Fact{Kind: "running", Unfinished: true})
	case o.isCustom() && len(o.field("status")) <= len("{}"): // some kinds never have a status
		facts = append(facts, Fact{Kind: "no-status"})
	}
	if phase := o.text("status", "phase"); phase != "" {
		facts = append(facts, Fact{Kind: "phase", Value: phase, Reason: o.text("status", "reason"), Message: o.text("status", "message"), Unfinished: analysis.IsAbnormalPhase(phase)})
	}
	return facts
}

func endsJob(f Fact) bool { return f.Value == "True" && (f.Name == "Complete" || f.Name == "Failed") }
