package follow

import (
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/kube/keyname"
	"github.com/informerscope/informerscope/internal/screen/live/history"
	"github.com/informerscope/informerscope/internal/story/tell"
)

// Look says how a replay is described and drawn.
type Look struct {
	history.Words
	Source string          // what the API server is: "cluster", "demo" or "replay"
	Names  *Pseudonyms     // nil shows the real names
	Legend *diagram.Legend // of the real names; pseudonyms never use it
	// RetriesUnready says that a reconcile fails if its object is not ready, and never by chance.
	RetriesUnready bool
}

func (k Look) say(key string, args ...string) string { return k.Say("live.follow."+key, args...) }

// sentences joins the sentences that are not empty.
func (k Look) sentences(all ...string) string {
	return strings.Join(slices.DeleteFunc(all, func(s string) bool { return s == "" }), k.Say("play.between"))
}

func (k Look) object(c *history.Change) string {
	return k.named(c.Informer, c.Key)
}

func (k Look) named(n *history.Informer, key string) string {
	if hasNamesake := n.Label(key) != keyname.Short(key); hasNamesake && k.Names == nil {
		return k.Of(n).Object(key)
	}
	if k.Names == nil && k.Legend != nil {
		return k.Of(n).Singular() + " `" + k.Legend.Label(key) + "`"
	}
	return k.Of(n).Singular() + " " + code(keyname.Short(k.Names.key(key)))
}

// code returns the label of a name as a code span.
func code(name string) string { return "`" + new(diagram.Names).Label(name) + "`" }

// Title says which change the replay follows, with markup.
func (r *Replay) Title(k Look) string { return k.say("title", "what", k.object(r.Change)) }

// Caption describes a step, with markup.
func (r *Replay) Caption(n int, k Look) string {
	step := &r.Steps[n]
	k.Words = k.Of(r.Change.Informer)
	caption := r.describe(step, k)
	isLast := n == len(r.Steps)-1
	isReconciling := step.Stage == Worker && !r.ended
	switch {
	case !isLast, step.Stage == Done, isReconciling, r.Change.HasNoKey():
		return caption
	case r.ended:
		return k.sentences(caption, k.say("cut"))
	}
	return k.sentences(caption, k.say("waiting"))
}

func (r *Replay) describe(step *Step, k Look) string {
	c, worker := r.Change, r.rec.ActorName(step.event.Actor)
	switch step.Stage {
	case Watch:
		if key, _ := step.State.Key(step.key); key.Bits&trace.Queued != 0 {
			return k.sentences(r.describeEvent(k), k.say("dirty"))
		}
		return r.describeEvent(k)
	case FIFO:
		return k.say("fifo", "delta", trace.DeltaNames[step.event.B])
	case Store:
		_, existed := step.Prev.Store.Get(step.key)
		switch {
		case c.Type == trace.WatchDeleted:
			return k.say("store.delete", "kind", k.Singular())
		case existed:
			return k.say("store.update", "kind", k.Singular())
		}
		return k.say("store.add", "kind", k.Singular())
	case Index:
		return r.describeIndex(step, k)
	case Handler:
		return r.describeHandler(step, k)
	case Queue:
		return r.describeAdd(step, k)
	case Later:
		return k.say("later", "event", k.event(step.other))
	case Requeue:
		return k.say("requeue", "worker", worker)
	case Worker:
		return r.describeWorker(step, k)
	}
	if step.backoff > 0 && k.RetriesUnready {
		return k.say("unready", "worker", worker, "t", tell.Wait(time.Duration(step.backoff)))
	}
	if step.backoff > 0 {
		return k.say("failed", "worker", worker, "t", tell.Wait(time.Duration(step.backoff)))
	}
	if step.event.Pushed() {
		return k.say("again", "worker", worker)
	}
	return k.say("done", "worker", worker)
}

func (r *Replay) describeHandler(step *Step, k Look) string {
	method, first := pipeline.MethodName(state.Note{Kind: step.event.Before}), r.log.Informers[0]
	switch {
	case !r.IsOfChild():
		return k.say("handler", "method", method, "kind", k.Singular())
	case r.Change.Top == "":
		return k.say("handler.none", "method", method, "kind", k.Singular(), "top", k.Of(first).Singular())
	}
	return k.say("handler.owner", "method", method, "kind", k.Singular(), "top", k.named(first, r.Change.Top))
}

func (r *Replay) describeEvent(k Look) string {
	const mostFields = 3
	c := r.Change
	sent := k.say("watch", "type", trace.WatchNames[c.Type], "what", k.object(c))
	if fields := k.Names.fields(c.Fields()); len(fields) > 0 {
		return k.sentences(sent, k.say("fields", "list", k.Fields(fields, mostFields)))
	}
	if c.OwnerName != "" {
		owner := strings.TrimSpace(draw.Plain(c.OwnerKind) + " " + code(k.Names.name(ownerRole, c.OwnerName)))
		return k.sentences(sent, k.say("owner", "owner", owner))
	}
	return sent
}

// event names another change of the same object.
func (k Look) event(c *history.Change) string {
	name := "`" + trace.WatchNames[c.Type] + "`"
	if c.Key != c.Top {
		return k.say("event", "type", name, "field", k.object(c))
	}
	if fields := k.Names.fields(c.Fields()); len(fields) > 0 {
		return k.say("event", "type", name, "field", k.Fields(fields[:1], 1))
	}
	return name
}

func (r *Replay) describeIndex(step *Step, k Look) string {
	before, after := r.values(step.Prev, step.index), r.values(step.State, step.index)
	key := "index.moved"
	switch {
	case len(before)+len(after) == 0:
		key = "index.none"
	case slices.Equal(before, after):
		key = "index.same"
	case len(before) == 0:
		key = "index.added"
	case len(after) == 0:
		key = "index.removed"
	}
	list := func(values []string) string {
		const most = 2
		var shown []string
		for _, value := range values[:min(len(values), most)] {
			shown = append(shown, code(k.Names.value(step.index, value)))
		}
		if len(values) > most {
			shown = append(shown, "…")
		}
		return strings.Join(shown, k.Say("join.list"))
	}
	return k.say(key, "index", code(k.Names.index(step.index)), "before", list(before), "after", list(after), "kind", k.Singular())
}

func (r *Replay) describeAdd(step *Step, k Look) string {
	switch added := step.event.Case(); {
	case added == trace.CaseMerged && step.other != nil:
		return k.say("merged.event", "event", k.event(step.other))
	case added == trace.CaseMerged:
		return k.say("merged")
	case added == trace.CaseOwed:
		return k.say("held")
	}
	if ahead := len(step.State.Queue) - 1; ahead > 0 {
		return k.say("queued.behind", "n", draw.Number(ahead))
	}
	return k.say("queued")
}

func (r *Replay) describeWorker(step *Step, k Look) string {
	read := "read.newer"
	k.Words = k.Of(r.log.Informers[0])
	if step.event.Val == 0 {
		read = "read.none"
	} else if r.IsOfChild() {
		read = "read.owner"
	} else if step.event.Val == r.Change.Object {
		read = "read.same"
	}
	covers := ""
	if events := r.Change.Group.Size; events > 1 {
		covers = k.say("covers", "n", draw.Number(events))
	}
	return k.sentences(k.say("worker", "worker", r.rec.ActorName(step.event.Actor)), k.say(read, "kind", k.Singular()), covers)
}
