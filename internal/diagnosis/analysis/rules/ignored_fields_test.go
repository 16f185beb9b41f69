package rules_test

import (
	"strings"
	"testing"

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

func TestFieldsThatWereNotMeantToBeStored(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		key := choose(is("of another object"), "shop/other", web)
		o.objects.Server[key] = o.objects.Put(key)
		if is("stored before") {
			o.objects.Write(trace.VerbUpdate, 1, o.objects.Put(key))
		}
		r := o.Start(web)
		for i := range choose(is("three times"), 3, 1) {
			path := choose(is("status"), "status.phase", choose(is("metadata"), "metadata.labels.a", "spec.extra"))
			q, stored := request{Verb: choose(is("create"), trace.VerbCreate, trace.VerbUpdate), Key: key, Subresource: choose(is("to /status"), "status", "")}, o.objects.Server[key]
			if q.RV = stored.RV; is("a patch") {
				o.objects.Deliver(stored)
				q.Verb, q.RV = trace.VerbPatch, 0
			}
			if is("it changes something") || is("the first changes something") && i == 0 {
				stored = o.objects.Put(key)
			}
			respond := func(int64, version, uint8) {}
			if is("by a test") {
				o.objects.Site = o.site("suite_test.go", 1)
				o.objects.Write(q.Verb, q.RV, stored)
			} else {
				respond = r.Send(o.objects, q)
			}
			sent := o.Rec.Len() - choose[uint64](is("by a test"), 1, 0)
			warning := choose(is("a null time"), `unknown field "spec.template.metadata.creationTimestamp"`, choose(is("unknown"), `unknown field "spec.extra"`, "v1beta1 is deprecated"))
			o.Emit(trace.Event{Op: trace.RequestWarning, Val: o.Rec.Intern(warning)}, sent, 0)
			o.Emit(trace.Event{Op: trace.WriteDiff, A: o.Rec.AddDiff(trace.Diff{Changes: []trace.Change{{Path: strings.Split(path, "."), Kind: "removed"}}})}, sent, 0)
			respond(200, stored, 0)
		}
		if is("the right write then fails") {
			r.Reject(o.objects, request{Verb: trace.VerbUpdate, Key: key}, 404, "not found")
		}
		r.Succeed()
	}, map[string]string{
		"":                                   "note ignored-fields/dropped",
		"a null time":                        "note ignored-fields/dropped",
		"three times":                        "warning ignored-fields/dropped",
		"three times + it changes something": "note ignored-fields/dropped",
		"unknown":                            "warning ignored-fields/pruned",
		"unknown + by a test":                "",
		"status":                             "warning ignored-fields/status",
		"status + unknown":                   "warning ignored-fields/status",
		"status + three times + the first changes something": "warning ignored-fields/status ~ 2 sampled writes",
		"status + it changes something":                      "note ignored-fields/status",
		"status + of another object":                         "note ignored-fields/status",
		"status + create":                                    "",
		"to /status":                                         "note ignored-fields/spec",
		"to /status + metadata + stored before":              "warning ignored-fields/spec",
		"to /status + metadata + the right write then fails": "warning ignored-fields/spec",
		"to /status + metadata + a patch":                    "note ignored-fields/spec",
	})
}
