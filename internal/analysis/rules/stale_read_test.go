package rules_test

var _ = addCases([]findingCase{
	{"duplicates, or expectations", "stale-read/duplicate 1 []", func(o *operator, bug bool) {
		pods := o.owned()
		for i := range 2 {
			r := o.Start(web)
			if r.List(pods); i == 0 || bug {
				r.Create(pods, web+"-")
			}
			r.Succeed()
			o.edit()
		}
	}},
	{"a second head, or the first child of another group", "stale-read/duplicate 1 []", func(o *operator, bug bool) {
		pods := o.owned()
		for _, groups := range [][]string{{"-head-", "-worker-"}, {choose(bug, "-head-", "-proxy-")}} {
			r := o.Start(web)
			for _, group := range groups {
				r.List(pods)
				r.Create(pods, web+group)
			}
			r.Succeed()
			o.edit()
		}
	}},
	{"repeated conflicts, or one", "stale-read/conflict 4 []", func(o *operator, bug bool) {
		for range choose(bug, 5, 2) {
			r := o.Start(web)
			r.Update(o.objects, web, lastSync)
			r.Fail("conflict")
			o.Fire(web)
		}
	}},
})
