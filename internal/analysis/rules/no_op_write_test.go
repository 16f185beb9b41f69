package rules_test

import (
	"time"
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
})
