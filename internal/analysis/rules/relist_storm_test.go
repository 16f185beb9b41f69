package rules_test

import (
	"time"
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
