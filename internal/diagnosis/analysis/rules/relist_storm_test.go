package rules_test

import (
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

var _ = addCases([]findingCase{
	{"frequent relists, or rare ones", "relist-storm/relist 6 []", func(o *operator, bug bool) {
		for range 6 {
			o.list(0)
			o.Sleep(choose(bug, time.Second, time.Hour))
		}
	}},
	{"forbidden, or permitted a moment later", "relist-storm/unsynced 2 []", func(o *operator, bug bool) {
		o.objects = o.Informer("Secret", "")
		o.list(403)
		o.list(choose[int64](bug, 403, 0))
	}},
})

func TestAnInformerThatHasNotSyncedYet(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		o.objects = o.Informer("Secret", "")
		for range choose(is("twice"), 2, 1) {
			if is("no answer") {
				o.Emit(trace.Event{Op: trace.ReflList, Part: o.objects.Reflector}, 0, 0)
			} else {
				o.list(choose[int64](is("403"), 403, 500))
			}
		}
		o.Sleep(choose(is("for a minute"), time.Minute, time.Second))
	}, map[string]string{
		"": "", "no answer + twice": "",
		"twice": "warning relist-storm/unsynced", "403": "warning relist-storm/unsynced", "no answer + for a minute": "warning relist-storm/unsynced",
	})
}

func TestAStormThatHasEndedIsStillReported(t *testing.T) {
	vary(t, func(o *operator, _ func(string) bool) {
		for range 6 {
			o.list(0)
		}
		o.Sleep(time.Hour)
		o.list(0)
	}, map[string]string{"": "warning relist-storm/relist ~ 6 lists"})
}
