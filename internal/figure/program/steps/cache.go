package steps

import (
	"cmp"

	"github.com/informerscope/informerscope/core/trace"
)

// cacheCall adds the step of a call of a running informer's store.
func (r *run) cacheCall(a *action) {
	c, s := a.call, a.call.of
	r.closeWork(false)
	scene, key := s.scene, keyOf(c)
	for _, other := range s.scenes {
		if other.workerName(a.goroutine) != "" {
			scene = other
		}
	}
	isGet := c.Name == "Get" || c.Name == "GetByKey"
	switch facts := r.informerFacts(s, a.events); {
	case isLookup(c.Name):
		r.lookup(a, scene, false)
	case c.failed():
		r.failure(a, scene)
	case len(facts) > 0:
		step := r.stepOf(a, scene, foldedResult(c), key)
		step.Walks, step.After = false, []Message{say("cache.written")}
		r.change(a, s, step, facts...)
	case isGet:
		r.cacheGet(a, scene, key)
	case c.Name == "List" || c.Name == "ListKeys":
		keys := keysIn(scene.refs(c.result(0).List, false))
		step := r.stepOf(a, scene, returns(keys...)).explain(say("cache.list", "method", c.Name).about(keys...))
		step.Subject = "store"
		r.addRead(a, step, func() {})
	default:
		r.addRead(a, r.stepOf(a, scene, Message{}).explain(say("called", "method", c.Name)), func() {})
	}
}

func (r *run) cacheGet(a *action, scene *Scene, key string) {
	read := fact{op: trace.WorkerRead, part: worldPart, actor: scene.workerName(a.goroutine), key: key}
	result, caption := say("result.notFound"), say("cache.missing").about(key)
	if a.call.result(1).Text == "true" {
		result, caption = returns(key), say("cache.found").about(key)
		read.object = scene.stored(key)
		read.a = trace.Number(cmp.Or(read.object, &trace.Object{}).RV)
	}
	step := r.stepOf(a, scene, result, key)
	step.Walks = false // the listing starts in a lister, which the program may not use
	// The diagram shows a worker's read by its resourceVersion.
	isDrawable := read.actor != "" && (read.object == nil || read.a > 0)
	if !isDrawable {
		step = step.explain(caption)
		step.Subject = "store"
	}
	r.addRead(a, step, func() {
		if isDrawable {
			scene.put(r.now, read)
		}
	})
}
