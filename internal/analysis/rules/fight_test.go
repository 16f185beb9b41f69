package rules_test

var _ = addCases([]findingCase{
	{"a field flips, or two writers count up", "fight/field 6 [spec.replicas]", func(o *operator, bug bool) {
		for i := range 6 {
			o.objects.Deliver(o.objects.Put(web, choose(bug, replicas(2, 5), replicas(2*i, 2*i+1))))
			write(o.Controller, o.objects, web, choose(bug, replicas(5, 2), replicas(2*i+1, 2*i+2)))
		}
	}},
})
