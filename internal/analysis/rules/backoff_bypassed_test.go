package rules_test

var _ = addCases([]findingCase{
	{"events during backoff, or none", "backoff-bypassed/events 12 [spec.size]", func(o *operator, bug bool) {
		for range 12 {
			o.Start(web).Fail("unavailable")
			choose(bug, o.edit, func() { o.Fire(web) })()
		}
		o.Start(web).Succeed()
	}},
	{"a failure writes its time, or that event is filtered", "backoff-bypassed/own 10 [status.lastSync]", func(o *operator, bug bool) {
		o.handler.Filter = choose(bug, "", "GenerationChangedPredicate")
		for range 10 {
			r := o.Start(web)
			o.objects.Deliver(r.Update(o.objects, web, lastSync))
			if r.Fail("unavailable"); !bug {
				o.Fire(web)
			}
		}
		o.Start(web).Succeed()
	}},
})
