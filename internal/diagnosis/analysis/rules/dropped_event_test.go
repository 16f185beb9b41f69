package rules_test

import (
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

var _ = addCases([]findingCase{
	{"a generation predicate filters data, or only labels", "dropped-event/generation 1 [data.token]", func(o *operator, bug bool) {
		secrets := o.Informer("Secret", "")
		h := o.Watch("Owns", secrets)
		secrets.Deliver(secrets.Put(web + "-token"))
		o.Start(web).Succeed()
		h.Filter = "GenerationChangedPredicate"
		secrets.Deliver(secrets.Put(web+"-token", synthetic.Field(choose(bug, "data.token", "metadata.labels.a"))))
	}},
	{"a handler drops a tombstone, or unwraps it", "dropped-event/tombstone 1 []", func(o *operator, bug bool) {
		o.objects.Deliver(o.objects.Put("shop/api"))
		o.objects.Deliver(o.objects.Remove("shop/api"))
		gone := o.objects.Remove(web)
		gone.RV = o.objects.Cache[web].RV
		o.objects.Store(gone, trace.NoteUnknown)
		o.handler.Filter = choose(bug, "isWidget", "")
		o.handler.Run()
	}},
})

func TestAnIgnoredUpdateMarksItsHandler(t *testing.T) {
	o := newOperator("Widget", "")
	r := o.Start(web)
	r.Get(o.objects, web)
	r.Succeed()
	o.handler.Filter = "sameVersion"
	o.edit()
	o.Sleep(2 * time.Second)
	a := analysis.Of(o.Rec)
	checkSentences(t, a)
	checkEvidence(t, "filtered", a)
	if got, want := outline(a), "note dropped-event/filtered"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestChangeOfAnUnwatchedObjectIsANote(t *testing.T) {
	for _, rerun := range []bool{false, true} {
		o := newOperator("Widget", "")
		maps := o.Informer("ConfigMap", "")
		maps.Deliver(maps.Put("shop/settings"))
		r := o.Start(web)
		r.Get(maps, "shop/settings")
		r.Succeed()
		if maps.Deliver(maps.Put("shop/settings", synthetic.Field("data.mode"))); rerun {
			o.edit()
		}
		o.Sleep(2 * time.Second)
		a := analysis.Of(o.Rec)
		checkSentences(t, a)
		checkEvidence(t, "unwatched", a)
		if got, want := outline(a), choose(rerun, "", "note dropped-event/unwatched"); got != want {
			t.Errorf("rerun=%t: got %q, want %q", rerun, got, want)
		}
	}
}

func TestAnyChangeToWhatAKeyRead(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		const secret = "shop/login"
		secrets, key := o.Informer("Secret", ""), choose(is("struct keys"), `{Key:"shop/web" Full:true}`, web)
		if !is("not found") {
			secrets.Deliver(secrets.Put(secret))
		}
		var h *synthetic.Handler
		if is("a predicate") || is("a slow handler") || is("another controller's predicate") {
			h = choose(is("another controller's predicate"), o.Process.Controller("other"), o.Controller).Watch("Watches", secrets)
			h.Filter = "ours"
		}
		if key != web {
			o.Start(web).Succeed()
			o.Add(key)
		}
		r := o.Start(key)
		r.Get(o.objects, web)
		r.Get(secrets, secret)
		changes := choose(is("no field differs"), nil, []trace.Change{synthetic.Field(choose(is("status"), "status.phase", "data.token"))})
		var v version
		switch {
		case is("own write"):
			v = r.Update(secrets, secret, changes...)
		case is("near a gap"):
			o.gap()
			o.Add(key)
			r = o.Start(key)
			r.Get(secrets, secret)
			v = secrets.Put(secret, changes...)
		case is("own write without a response"):
			r.Reject(secrets, request{Verb: trace.VerbUpdate, Key: secret}, 500, "timeout")
			r.Emit(trace.Event{Op: trace.ReconcileEnd, After: trace.ResultError | trace.ResultTerminal}, 0)
			v = secrets.Put(secret, changes...)
		case is("deleted"):
			v = secrets.Remove(secret)
		default:
			v = secrets.Put(secret, changes...)
		}
		r.Succeed()
		if is("a slow handler") {
			secrets.Store(v, 0)
		} else {
			secrets.Deliver(v)
		}
		switch {
		case is("and deleted again"):
			secrets.Deliver(secrets.Remove(secret))
		case is("the reader is deleted"):
			o.handler.Filter = "noDeletes"
			o.objects.Deliver(o.objects.Remove(web))
		case is("its other key runs"):
			o.Add(web)
			o.Start(web).Succeed()
		case is("its own object changes too"):
			o.handler.Filter = "nothing"
			o.edit()
		}
		o.Sleep(choose(is("the recording ends"), time.Millisecond, time.Second))
	}, map[string]string{
		"":                                 "note dropped-event/unwatched ~ data.token",
		"status":                           "note dropped-event/unwatched ~ status.phase",
		"deleted":                          "note dropped-event/unwatched ~ was deleted",
		"not found":                        "note dropped-event/unwatched ~ was created afterwards",
		"not found + and deleted again":    "",
		"no field differs":                 "",
		"own write":                        "",
		"near a gap":                       "",
		"own write without a response":     "",
		"the reader is deleted":            "",
		"the recording ends":               "",
		"a slow handler":                   "",
		"a predicate":                      "note dropped-event/filtered",
		"another controller's predicate":   "note dropped-event/unwatched",
		"its own object changes too":       "note dropped-event/unwatched ~ once",
		"struct keys":                      "note dropped-event/unwatched",
		"struct keys + its other key runs": "",
	})
}

func TestGenerationPredicateWithoutAGeneration(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		const secret = web + "-token"
		secrets := o.Informer("Secret", "")
		h := o.Watch("Owns", secrets)
		if is("a second handler") {
			o.Watch("Owns", secrets)
		}
		h.Filter = choose(is("never enqueued"), "other", "")
		secrets.Deliver(secrets.Put(secret))
		h.Filter = choose(is("another predicate"), "LabelChangedPredicate", choose(is("passes"), "", "GenerationChangedPredicate"))
		r := o.Start(web)
		if is("read before") {
			r.Get(secrets, secret)
		}
		change := synthetic.Field(choose(is("status"), "status.phase", "data.token"))
		var v version
		if is("own write") {
			v = r.Update(secrets, secret, change)
		} else {
			v = secrets.Put(secret, change)
		}
		v.Generation = choose[int64](is("a generation"), 1, 0)
		secrets.Deliver(v)
		if is("read after") {
			r.Get(secrets, secret)
		}
		r.Succeed()
		o.Sleep(time.Second)
	}, map[string]string{
		"":                             "warning dropped-event/generation",
		"read before":                  "warning dropped-event/generation ~ Get Secret",
		"read after":                   "warning dropped-event/generation ~ !Get Secret",
		"never enqueued":               "",
		"never enqueued + read before": "warning dropped-event/generation",
		"status":                       "",
		"own write":                    "",
		"a generation":                 "",
		"another predicate":            "",
		"a second handler":             "",
		"passes":                       "",
	})
}

func TestDroppedTombstones(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		deliver := func(v version, flags uint8, passes bool) {
			o.handler.Filter = choose(passes, "", "isOurs")
			o.objects.Store(v, flags)
			o.handler.Run()
		}
		for key, passes := range map[string]bool{"shop/api": !is("ignores every delete"), "shop/theirs": !is("ignores some deletes") && !is("ignores every delete")} {
			deliver(o.objects.Put(key), 0, true)
			deliver(o.objects.Remove(key), 0, passes)
		}
		const key = "shop/db"
		if is("found by a relist") {
			o.Emit(trace.Event{Op: trace.ReflListed, Part: o.objects.Reflector, Val: o.Rec.Intern("999")}, 0, 0)
		}
		deliver(o.objects.Put(key), 0, !is("never enqueued"))
		gone := o.objects.Remove(key)
		gone.RV = o.objects.Cache[key].RV
		deliver(gone, trace.NoteUnknown, false)
	}, map[string]string{
		"":                                      "warning dropped-event/tombstone",
		"never enqueued":                        "warning dropped-event/tombstone",
		"never enqueued + found by a relist":    "warning dropped-event/tombstone ~ once",
		"ignores some deletes":                  "warning dropped-event/tombstone",
		"ignores some deletes + never enqueued": "",
		"ignores every delete":                  "",
	})
}
