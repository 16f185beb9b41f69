package rules_test

import (
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// writeInVain sends a write of web that changes nothing, although it differs from the response at path.
func writeInVain(o *operator, r *synthetic.Reconcile, subresource, path, kind, warning string) {
	change, stored := synthetic.Field(path), o.objects.Server[web]
	change.Kind = kind
	respond := r.Send(o.objects, request{Verb: trace.VerbUpdate, Key: web, Subresource: subresource, RV: stored.RV})
	sent := o.Rec.Len()
	if warning != "" {
		o.Emit(trace.Event{Op: trace.RequestWarning, Val: o.Rec.Intern(warning)}, sent, 0)
	}
	o.Emit(trace.Event{Op: trace.WriteDiff, A: o.Rec.AddDiff(trace.Diff{Changes: []trace.Change{change}})}, sent, 0)
	respond(200, stored, 0)
}

var _ = addCases([]findingCase{
	{"the CRD lacks a field, or the spec is defaulted in memory", "ignored-fields/pruned 30 [status.revision]", func(o *operator, bug bool) {
		poll(o, func(r *synthetic.Reconcile, i int) {
			if bug {
				writeInVain(o, r, "status", "status.revision", "removed", `unknown field "status.revision"`)
			} else if i == 0 {
				writeInVain(o, r, "status", "spec.replicas", "removed", `unknown field "spec.template.metadata.creationTimestamp"`)
			}
		})
	}},
	{"Update with a status, or a status update after it", "ignored-fields/status 1 [status.phase]", func(o *operator, bug bool) {
		r := o.Start(web)
		if writeInVain(o, r, "", "status.phase", "removed", ""); !bug {
			r.Update(o.objects, web, synthetic.Field("status.phase"))
		}
		r.Succeed()
	}},
	{"a finalizer in a status update, or an update after it", "ignored-fields/spec 1 [metadata.finalizers]", func(o *operator, bug bool) {
		r := o.Start(web)
		if writeInVain(o, r, "status", "metadata.finalizers", "removed", ""); !bug {
			r.Update(o.objects, web, synthetic.Field("metadata.finalizers"))
		}
		r.Succeed()
	}},
	{"admission keeps removing a field, or does so once", "ignored-fields/dropped 4 [spec.hostPort]", func(o *operator, bug bool) {
		poll(o, func(r *synthetic.Reconcile, i int) {
			if i < choose(bug, 4, 1) {
				writeInVain(o, r, "", "spec.hostPort", "removed", "")
			}
		})
	}},
	{"clears a default each time, or once", "no-op-write/write 30 [spec.dnsPolicy]", func(o *operator, bug bool) {
		poll(o, func(r *synthetic.Reconcile, i int) {
			if bug || i == 0 {
				writeInVain(o, r, "", "spec.dnsPolicy", "added", "")
			}
		})
	}},
})
