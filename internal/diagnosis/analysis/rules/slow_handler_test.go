package rules_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

var _ = addCases([]findingCase{
	{"a slow handler, or a burst", "slow-handler/backlog 31 []", func(o *operator, bug bool) {
		for range 30 {
			o.objects.Store(o.objects.Put(web), 0)
			o.objects.Store(o.objects.Put(web), 0)
			o.Sleep(choose(bug, time.Second, time.Millisecond))
			o.handler.Run()
		}
	}},
})

func TestBacklogsThatAreFine(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		notifications := choose(is("two notifications"), 2, 12)
		for i := range notifications {
			o.objects.Store(o.objects.Put(fmt.Sprint("shop/k", i)), choose(is("the initial list"), trace.NoteInitial, 0))
		}
		o.Sleep(choose(is("a minute"), time.Minute, 3*time.Second))
		for range notifications {
			o.handler.Run()
		}
	}, map[string]string{
		"": "warning slow-handler/backlog", "the initial list": "note slow-handler/backlog", "two notifications": "",
		"two notifications + the initial list + a minute": "warning slow-handler/backlog",
	})
}

func TestAHandlerWithoutARegistrationSiteIsLocatedByItsAdd(t *testing.T) {
	vary(t, func(o *operator, _ func(string) bool) {
		listener, key := addHandler(o), o.Rec.Intern(web)
		push := o.Emit(trace.Event{Op: trace.NotePush, Part: listener, Key: key, Before: trace.NoteAdd}, 0, 0)
		o.Sleep(time.Minute)
		call := o.Emit(trace.Event{Op: trace.NoteTake, Part: listener, Key: key}, push, 0)
		o.Emit(trace.Event{Op: trace.Enqueue, Part: o.Queue, Key: key}, call, o.site("handler.go", 4))
	}, map[string]string{"": "warning slow-handler/backlog ~ handler.go:4"})
}
