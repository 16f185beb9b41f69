package rules_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func fill(o *operator, inf *synthetic.Informer, objectBytes int64) {
	for i := range 200 {
		inf.Deliver(inf.Put(fmt.Sprint("other/s", i)))
	}
	o.Emit(trace.Event{Op: trace.ObjectSize, Part: inf.Reflector, A: objectBytes, B: 200}, 0, 0)
}

var _ = addCases([]findingCase{
	{"one Get fills a cache, or a List needs it", "large-cache/lazy 200 []", func(o *operator, bug bool) {
		r := o.Start(web)
		secrets := r.StartInformer("Secret")
		fill(o, secrets, 100<<10)
		if r.Get(secrets, "other/s1"); !bug {
			r.List(secrets)
		}
		r.Succeed()
	}},
	{"a watch filters a huge cache, or a small one", "large-cache/watched 200 []", func(o *operator, bug bool) {
		secrets := o.Informer("Secret", "")
		o.Watch("Watches", secrets).Filter = "main.isOurs"
		fill(o, secrets, choose[int64](bug, 1<<20, 1<<10))
	}},
})

func TestCachesThatAreNeeded(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		r := o.Start(web)
		secrets := r.StartInformer("Secret")
		if is("started at set-up") {
			secrets = o.InformerLike(trace.Component{ObjectKind: "Secret", Site: choose(is("no site"), 0, o.site("main.go", 4)), Namespace: "shop"})
		}
		if is("watched") {
			o.Watch("Watches", secrets).Filter = choose(is("every event enqueues"), "", "isOurs")
		}
		objects := choose(is("fifty objects"), 50, 200)
		for i := range objects {
			secrets.Deliver(secrets.Put(fmt.Sprint("other/s", i)))
			if is("short-lived") {
				secrets.Deliver(secrets.Remove(fmt.Sprint("other/s", i)))
			}
		}
		o.Emit(trace.Event{Op: trace.ObjectSize, Part: secrets.Reflector, A: choose[int64](is("large"), 300<<10, choose[int64](is("no sizes"), 0, 1<<10)), B: 1}, 0, 0)
		for i := range choose(is("restated after a gap") || is("deleted later"), objects, 0) {
			key := fmt.Sprint("other/s", i)
			if is("deleted later") {
				secrets.Deliver(secrets.Remove(key))
				continue
			}
			if i == 0 {
				o.Emit(trace.Event{Op: trace.Gap, Part: secrets.Reflector}, 0, 0)
			}
			delete(secrets.Cache, key)
			secrets.Deliver(secrets.Server[key])
		}
		o.Sleep(choose(is("a slow list"), 15*time.Second, 0))
		for i := range choose(is("never read"), 0, choose(is("many Gets") || is("many NotFound"), 30, 1)) {
			r.Get(secrets, fmt.Sprint(choose(is("many NotFound"), "none/s", "other/s"), i))
		}
		r.Succeed()
	}, map[string]string{
		"":                                       "note large-cache/lazy ~ whole cluster",
		"deleted later":                          "note large-cache/lazy ~ holds 200",
		"fifty objects + restated after a gap":   "",
		"no sizes":                               "note large-cache/lazy ~ !Size",
		"many NotFound":                          "note large-cache/lazy",
		"large + fifty objects":                  "warning large-cache/lazy",
		"large + a slow list":                    "warning large-cache/lazy (stuck-worker/slow)",
		"a slow list":                            "warning stuck-worker/slow; note large-cache/lazy",
		"large + watched + started at set-up":    "note large-cache/watched ~ !whole cluster",
		"large + watched + every event enqueues": "",
		"fifty objects":                          "", "short-lived": "", "many Gets": "", "watched": "",
		"started at set-up": "", "started at set-up + no site + never read": "",
	})
}
