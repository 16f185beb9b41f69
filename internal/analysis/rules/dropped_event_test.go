package rules_test

import (
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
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
