package rules_test

import (
	"time"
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
