package rules_test

import (
	"fmt"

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
