package replay

import (
	"cmp"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
)

// wordCause says why a key was enqueued.
func (s *narration) wordCause(id analysis.CauseID) (lead, rest string) {
	a, c := s.a, &s.a.Causes[id]
	call, from := &a.Calls[c.Call], &a.Reconciles[c.From]
	message, wait := c.Kind.String(), c.Due-a.At(c.Seq)
	switch c.Kind {
	case analysis.ByEvent:
		if !a.Changes[call.Change].Initial {
			return s.wordEvent(id)
		}
		message = analysis.ByInitialList.String() // older versions of client-go do not mark the notification
	case analysis.ByRetry:
		wait = cmp.Or(s.backoffOf(from), wait)
		if s.isKnownToFail(from) {
			rest = s.count("cause.failures", s.failureStreak(from))
		}
	case analysis.ByRequeueAfter:
		if !from.Reported || a.Event(from.Returned).A == 0 {
			message = "add-after"
		}
		if e := a.Event(c.Seq); e.Op == trace.Enqueue {
			wait = e.A
		}
	case analysis.ByAdd:
		if site := a.Site(c.Site); site != "" {
			rest = s.say("cause.site", "site", sentenceExcerpt(site, 50))
		}
	}
	return s.say("cause."+message, "t", explain.Duration(wait), "informer", s.informerName(call.Listener)), rest
}

// wordEvent says whose change of which object enqueued a key.
func (s *narration) wordEvent(id analysis.CauseID) (lead, rest string) {
	a, key := s.a, s.a.Causes[id].Key
	link, trigger := a.Link(id), a.TriggerOf(id)
	call, write := &a.Calls[link.Call], &a.Writes[link.Write]
	informer, edge := a.Rec.ComponentOf(call.Listener), a.Edge(call.Listener, s.controller)
	object := s.objectName(informer, call.Object)
	if edge.Kind == "Owns" {
		object = s.say("child", "object", object)
	}
	// A trace of one informer has no writers and no kinds.
	if informer == 0 && call.Object == a.Keys[key].Name {
		return s.say("own." + s.verbOf(call, 0)), ""
	}
	if trigger.Source == analysis.UnknownSource || s.awaitsResponse(link) || informer == 0 {
		return s.say("event."+s.verbOf(call, 0), "object", object), ""
	}

	certainty, who := link.Confidence.String(), trigger.Source.String()
	switch {
	case a.Reconciles[link.From].Key == key:
		who = "self"
		if n := s.ownWriteStreak(id); n > 1 {
			rest = s.say("streak", "nth", s.ordinal(n))
		}
		if a.WritesStatus(write) && s.isObjectOf(key, call, edge) {
			return s.say("status." + certainty), rest
		}
	case trigger.Source == analysis.OtherController:
		rest = s.say("controller", "name", sentenceExcerpt(a.Controllers[trigger.By].Name, 36))
	case link.Write != 0 && a.ByTest(write):
		who = "test"
	case trigger.Manager != "":
		rest = s.say("manager", "name", sentenceExcerpt(trigger.Manager, sentenceNameColumns))
	}
	return s.say("because."+certainty, "who", s.say("who."+who), "verb", s.say("verb."+s.verbOf(call, link.Write)), "object", object), rest
}

// isObjectOf reports whether a handler call is about the object that a key names. A child can have the same name.
func (s *narration) isObjectOf(key analysis.KeyID, call *analysis.Call, edge trace.Edge) bool {
	if edge.Kind != "" {
		return edge.Kind == "For"
	}
	object, _ := s.a.KeyObject(key)
	owner := s.a.Rec.Meta(s.a.Changes[call.Change].Value).OwnerName
	return object == s.a.Rec.Text(call.Object) && sentenceName(s.a.Rec.Text(owner)) != sentenceName(object)
}

// verbOf names the change behind a handler call. The write can be 0.
func (s *narration) verbOf(call *analysis.Call, write analysis.WriteID) string {
	w := &s.a.Writes[write]
	// With a selector, an update can also add an object to the cache or remove it.
	hasSelector := s.a.Rec.Components()[s.a.Rec.ComponentOf(call.Listener)].Selector != ""
	switch {
	case w.Verb >= trace.VerbDelete:
		return "deleted"
	case w.Code == 201 && w.Subresource == 0:
		return "added"
	case write != 0, call.Type == analysis.Updated:
		return "updated"
	case hasSelector, call.Type == 0:
		return "changed"
	}
	return call.Type.String()
}

// wordAdd says why an Add put no key into the queue, or returns "".
func (s *narration) wordAdd(key analysis.KeyID, add *trace.Event) string {
	last := s.a.ReconcileAt(key, s.seq)
	switch {
	case s.isPlaying:
		return ""
	case add.Op == trace.QueueAdd && add.Before&(trace.Dirty|trace.Queued) != 0:
		return s.say("add.merged")
	case last != 0 && !s.isPast(s.a.Reconciles[last].End):
		return s.say("add.processing")
	}
	return ""
}
