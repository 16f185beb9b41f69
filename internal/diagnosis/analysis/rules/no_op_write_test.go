package rules_test

import (
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

var _ = addCases([]findingCase{
	{"unconditional update, or an occasional one", "no-op-write/write 40 []", func(o *operator, bug bool) {
		for i := range 40 {
			r := o.Start(web)
			if bug || i%3 == 0 {
				r.Update(o.objects, web)
			}
			r.RequeueAfter(time.Second)
			o.Fire(web)
		}
	}},
	{"unconditional patch, or one of the status", "no-op-write/write 20 []", func(o *operator, bug bool) {
		for range 20 {
			r := o.Start(web)
			r.Get(o.objects, web)
			r.Send(o.objects, request{Verb: trace.VerbPatch, Key: web, Subresource: choose(bug, "", "status")})(200, o.objects.Cache[web], 0)
			r.RequeueAfter(time.Second)
			o.Fire(web)
		}
	}},
})

func TestWritesThatMayChangeNothing(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		verb := choose(is("apply"), trace.VerbApply, choose(is("delete"), trace.VerbDelete, trace.VerbUpdate))
		for i := range choose(is("nine reconciles"), 9, 20) {
			r, v := o.Start(web), o.objects.Cache[web]
			for range 2 {
				r.Send(o.objects, request{Verb: verb, Key: web, RV: v.RV})(200, v, 0)
			}
			if is("a second line") && i%2 == 1 {
				o.WriteAt(99)
				writeInVain(o, r, "", "spec.dnsPolicy", "added", "")
				o.WriteAt(88)
			}
			if is("restores a field once") && i < 2 {
				writeInVain(o, r, "", choose(i == 0, "spec.dnsPolicy", "spec.extra"), choose(i == 0, "added", "removed"), "")
			}
			r.RequeueAfter(time.Second)
			o.Fire(web)
		}
	}, map[string]string{
		"": "warning no-op-write/write ~ !Lines ~ !listed fields", "delete": "warning no-op-write/write", "apply": "note no-op-write/write", "nine reconciles": "",
		"restores a field once": "warning no-op-write/write; note ignored-fields/dropped ~ Fields: spec.dnsPolicy",
		"a second line":         "warning no-op-write/write ~ widget_controller.go:88 ×20, widget_controller.go:99 ×10 ~ !dnsPolicy",
	})
}
