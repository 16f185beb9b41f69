package history

import (
	"bytes"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// maxOpeningAge allows for the whole seconds of managedFields, and for the way of an event.
const maxOpeningAge = 2 * time.Second

// These commands own only the fields that they have changed. Others, such as apply, own a whole manifest.
var editingManagers = []string{"kubectl-annotate", "kubectl-cordon", "kubectl-edit", "kubectl-label", "kubectl-patch", "kubectl-rollout", "kubectl-set", "kubectl-taint"}

// openingOf returns the entry of the edit with kubectl that probably caused an object's first event, or nil. A watch
// has no earlier state to compare that event with.
func openingOf(first Object, at time.Time) *entry {
	all := entries(first.meta)
	var scale *entry
	hasOtherWriter := false
	for _, e := range all {
		isRecent := !e.at.IsZero() && at.Sub(e.at).Abs() <= maxOpeningAge
		switch {
		case isRecent && slices.Contains(editingManagers, e.manager):
			return &entry{manager: e.manager, fields: bytes.Clone(e.fields)}
		case isRecent:
			hasOtherWriter = true
		case e.subresource == "scale" && IsKubectl(e.manager):
			scale = &entry{manager: e.manager}
		}
	}
	// A scale leaves no time, and a scale to zero no entry either. The only sign is a spec that is not observed yet.
	observed := name(first.json, "status", "observedGeneration")
	isUnobserved := observed != "" && observed != name(first.meta, "generation")
	if !isUnobserved || hasOtherWriter || at.IsZero() {
		return nil
	}
	replicas := []segment{{name: "spec"}, {name: "replicas"}}
	isOwned := slices.ContainsFunc(all, func(e entry) bool { return e.owns(replicas) > 0 })
	if len(all) > 0 && !isOwned && rawjson.Text(first.json, "spec", "replicas") == "0" {
		scale = &entry{}
	}
	if scale != nil {
		scale.fields = []byte(`{"f:spec":{"f:replicas":{}}}`)
	}
	return scale
}

// noteOpening remembers the value that a field's first change replaced, if it came from the object's opening.
func (o *Record) noteOpening(e edit, f Field) {
	series := o.Fields[f.Path]
	isFirstChange := series != nil && series.Count == 1
	hadValue := e.before != nil && !e.opaque
	isOpened := o.opening != nil && o.opening.owns(e.path) > 0
	if !isFirstChange || !hadValue || !isOpened {
		return
	}
	series.Opening = &Sample{At: o.Since, Op: Updated, Writer: o.opening.manager, Value: f.Old}
	series.Opening.Unowned = o.opening.manager == ""
}
