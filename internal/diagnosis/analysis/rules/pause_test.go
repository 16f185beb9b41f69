package rules_test

import (
	"fmt"
	"testing"
	"time"
)

// during lets a minute pass, with the queue paused unless the story has the difference "no pause".
func during(o *operator, is func(string) bool, meanwhile func()) {
	isPaused := !is("no pause")
	if isPaused {
		o.Pause()
	}
	meanwhile()
	o.Sleep(time.Minute)
	if isPaused && !is("it never ends") {
		o.Resume()
	}
}

func addKeys(o *operator, prefix string, n int) {
	for i := range n {
		o.Add(fmt.Sprint(prefix, i))
	}
}

func workOff(o *operator, prefix string, from, to int, each time.Duration) {
	for i := from; i < to; i++ {
		r := o.Start(fmt.Sprint(prefix, i))
		o.Sleep(each)
		r.Succeed()
	}
}

func TestKeysThatGatherDuringAPauseAreABurst(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		o.Start(web).Succeed()
		during(o, is, func() { addKeys(o, "shop/k", 25) })
		if !is("it never ends") {
			workOff(o, "shop/k", 0, 25, choose(is("fast workers"), time.Millisecond, time.Second))
		}
	}, map[string]string{
		"no pause": "warning saturated/busy", "": "note saturated/busy ~ busy for 24 s ~ !1 min",
		"fast workers": "", "it never ends": "",
	})
}

func TestAPauseDoesNotLengthenABacklog(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		o.Start(web).Succeed()
		addKeys(o, "shop/k", 12)
		workOff(o, "shop/k", 0, 6, time.Second)
		during(o, is, func() {})
		workOff(o, "shop/k", 6, 12, time.Second)
	}, map[string]string{"no pause": "warning saturated/busy", "": "note saturated/busy"})
}

func TestAKeyDoesNotFailDuringAPause(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		for range 5 {
			o.Start(web).Fail("refused")
			o.Fire(web)
		}
		during(o, is, func() {})
		if is("it recovers") {
			o.Start(web).Succeed()
		}
	}, map[string]string{
		"no pause": "warning keeps-failing/error", "": "", "it never ends": "",
		"no pause + it recovers": "note keeps-failing/recovered", "it recovers": "",
	})
}

func TestADeletionIsNotStuckDuringAPause(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		deleteWithFinalizer(o, "")
		o.Start(web).RequeueAfter(time.Second)
		during(o, is, func() { o.Fire(web) })
	}, map[string]string{"no pause": "note stuck-deletion/polling", "": "", "it never ends": ""})
}
