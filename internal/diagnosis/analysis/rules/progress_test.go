package rules_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func TestAChainThatMakesProgressIsNoLoop(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		pods := o.owned()
		pod := func(i int) string { return fmt.Sprint(web, "-", i) }
		for i := range 80 {
			pods.Deliver(pods.Put(pod(i)))
		}
		previous := ""
		for i := range choose(is("twelve laps"), 12, 60) {
			r := o.Start(web)
			r.Get(o.objects, web)
			remove := func(key string) {
				v := pods.Remove(key)
				r.Send(pods, request{Verb: trace.VerbDelete, Key: key})(200, v, 0)
				pods.Deliver(v)
			}
			switch field := fmt.Sprint("status.step", i); {
			case is("a new field each time"):
				o.objects.Deliver(r.Update(o.objects, web, synthetic.Field(field)))
			case is("a new time each time"):
				o.objects.Deliver(r.Update(o.objects, web, synthetic.Field(field+"Time")))
			case is("a new order each time"):
				o.objects.Deliver(r.Update(o.objects, web, trace.Change{Path: []string{field}, Kind: "reordered"}))
			case is("a new time is added each time"):
				o.objects.Deliver(r.Update(o.objects, web, trace.Change{Path: []string{field + "Time"}, Kind: "added"}))
			case is("three updates of each child"):
				pods.Deliver(r.Update(pods, pod(i/3), synthetic.Field("spec.state")))
			case is("deletes one child after another"):
				remove(pod(i))
			case is("replaces a child of its own"):
				created := r.Create(pods, web+"-")
				pods.Deliver(created)
				if previous != "" {
					remove(previous)
				}
				previous = created.Key
			case is("creates children"):
				pods.Deliver(r.Create(pods, web+"-"))
			default:
				r.Reject(pods, request{Verb: trace.VerbDelete, Key: pod(i)}, 404, "not found") // it changes nothing
				o.objects.Deliver(r.Update(o.objects, web, lastSync))
			}
			r.Succeed()
		}
		if is("ends") {
			o.Start(web).Succeed()
		}
	}, map[string]string{
		"ends":                                        "warning hot-loop/status",
		"a new field each time + twelve laps":         "",
		"a new field each time":                       "warning hot-loop/status",
		"a new time each time + twelve laps":          "warning hot-loop/status",
		"a new order each time + twelve laps":         "warning hot-loop/order",
		"a new time is added each time + twelve laps": "",
		"three updates of each child":                 "",
		"deletes one child after another":             "",
		"replaces a child of its own + ends":          "warning hot-loop/recreate",
		"creates children":                            "warning hot-loop/recreate",
		"creates children + ends":                     "note hot-loop/settled",
	})
}

func TestHowAChainEnds(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		pods := o.owned()
		for i := range 15 {
			o.handler.Filter = choose(i == 14 && is("the last event is filtered"), "changed", "")
			write(o.Controller, o.objects, web, lastSync)
		}
		switch {
		case is("a user edits the object"):
			o.edit()
			o.Start(web).Succeed()
		case is("a child changes"):
			pods.Deliver(pods.Put(web + "-0"))
			o.Start(web).Succeed()
		case is("a timer fires"):
			o.Add(web)
			o.Start(web).Succeed()
		case is("a user's edit runs it again"):
			o.edit()
			o.Start(web).Succeed()
		case is("a gap"):
			o.gap()
		case is("a poll is due"):
			o.Start(web).RequeueAfter(time.Hour)
		case is("an error"):
			o.Start(web).Fail("no luck")
		}
		o.Sleep(choose(is("then silence"), time.Minute, 0))
	}, map[string]string{
		"":                           "warning hot-loop/status",
		"then silence":               "warning hot-loop/status",
		"the last event is filtered": "warning hot-loop/status",
		"the last event is filtered + then silence":                "note hot-loop/settled",
		"a user edits the object":                                  "warning hot-loop/status",
		"the last event is filtered + a user's edit runs it again": "note hot-loop/settled",
		"a gap + then silence":                                     "warning hot-loop/status",
		"a poll is due + then silence":                             "note hot-loop/settled",
		"an error":                                                 "warning hot-loop/status",
		"a child changes":                                          "note hot-loop/settled",
		"a timer fires":                                            "note hot-loop/settled",
	})
}

func TestAChainThroughTwoControllers(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		gadgets, other := o.Informer("Gadget", ""), o.Process.Controller("gadget")
		other.Watch("For", gadgets)
		gadgets.Deliver(gadgets.Put(web))
		for i := range 30 {
			r := o.Start(web)
			if !is("only now and then") || i%10 == 5 {
				gadgets.Deliver(r.Update(gadgets, web, synthetic.Field("spec.a")))
			}
			if is("it also writes its status") || is("only now and then") {
				o.objects.Deliver(r.Update(o.objects, web, lastSync))
			}
			r.Succeed()
			if is("a timer triggers the other") {
				other.Add(web)
			}
			if !is("only now and then") || i%10 == 5 {
				write(other, o.objects, web, synthetic.Field("spec.b"))
			}
		}
		if is("ends") {
			o.Start(web).Succeed()
		}
		if is("the other is queued") || is("the other runs") || is("the other writes") {
			other.Add(web)
		}
		if is("the other runs") {
			other.Start(web)
		} else if is("the other writes") {
			r := other.Start(web)
			r.Update(o.objects, web, synthetic.Field("spec.b"))
			r.Succeed()
		}
		o.Sleep(choose(is("then silence"), time.Minute, 0))
	}, map[string]string{
		"":                           "warning hot-loop/mutual ~ 1 key",
		"it also writes its status":  "warning hot-loop/mutual ~ Update Gadget",
		"only now and then":          "warning hot-loop/status",
		"a timer triggers the other": "",
		"ends":                       "note hot-loop/settled",
		"ends + the other runs":      "warning hot-loop/mutual",
		"ends + the other writes":    "warning hot-loop/mutual",
		"ends + then silence":        "note hot-loop/settled",
		"ends + the other is queued": "warning hot-loop/mutual",
	})
}

func TestShortChainsOfManyKeys(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		keys, rounds := choose(is("four keys"), 4, choose(is("six keys"), 6, 12)), choose(is("eight laps"), 8, 3)
		key := func(i int) string { return fmt.Sprint("shop/w", i) }
		for i := range keys {
			o.objects.Deliver(o.objects.Put(key(i)))
		}
		for range rounds {
			for i := range keys {
				r := o.Start(key(i))
				v := r.Update(o.objects, key(i), synthetic.Field(choose(is("a counter"), "status.count", "status.lastUpdateTime")))
				v.Changes = choose(is("no field is recorded"), nil, v.Changes)
				r.Succeed()
				o.objects.Deliver(v)
			}
		}
		for i := range choose(is("ends") || is("long ago"), keys, 0) {
			choose(is("long ago"), func() { o.objects.Deliver(o.objects.Put(key(i), synthetic.Field("spec.size"))) }, func() {})()
			o.Start(key(i)).Succeed()
			for range choose(is("long ago"), 2, 0) {
				o.Add(key(i))
				o.Start(key(i)).Succeed()
			}
		}
	}, map[string]string{
		"": "warning hot-loop/status", "a counter + eight laps": "warning hot-loop/status",
		"a counter": "", "no field is recorded": "", "ends": "", "long ago": "", "six keys": "", "four keys + eight laps": "",
	})
}

func TestTheWordingOfALoop(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		o.Plain = is("client-go")
		c, objects, key := o.Controller, o.objects, web
		if is("a plain handler") {
			c, objects, key = o.Process.Controller("plain"), o.Informer("Service", ""), choose(is("another name"), "shop/other", web)
			c.Watch(choose(is("Owns"), "Owns", ""), objects).Map = func(string) string { return web }
			objects.Put(key)
			objects.Server[key] = version{UID: "uid-1", OwnerUID: choose(is("owned"), "uid-0", "")}
			objects.Deliver(objects.Put(key))
		}
		for i := range 30 {
			changes := []trace.Change{{Path: []string{choose(is("spec"), "spec", "status"), "a"}, NewHash: choose(is("one value"), "x", "")}}
			if i%5 == 0 {
				changes = append(changes, synthetic.Field("status.rare"))
			}
			r := c.Start(web)
			v := r.Update(objects, key, changes...)
			v.Changes = choose(is("most fields are not recorded") && i%3 > 0, nil, v.Changes)
			objects.Deliver(v)
			if is("a second write") {
				objects.Deliver(r.Update(objects, key, synthetic.Field("status.b")))
			}
			r.Succeed()
		}
	}, map[string]string{
		"":                               "warning hot-loop/status ~ GenerationChangedPredicate ~ Fields: status.a\n",
		"client-go":                      "warning hot-loop/status ~ !GenerationChangedPredicate",
		"one value":                      "warning hot-loop/status ~ !cycles through",
		"one value + a second write":     "warning hot-loop/status",
		"most fields are not recorded":   "warning hot-loop/status ~ Fields: status.a\n",
		"a plain handler + spec":         "warning hot-loop/self",
		"a plain handler + Owns":         "warning hot-loop/child",
		"a plain handler + owned":        "warning hot-loop/status",
		"a plain handler + owned + spec": "warning hot-loop/child",
		"a plain handler + another name": "warning hot-loop/child",
	})
}
