package steps

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/lookup"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/figure/program"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

var lookupMethods = map[string]uint8{
	"ByIndex": trace.LookupByIndex, "IndexKeys": trace.LookupKeys, "ListIndexFuncValues": trace.LookupValues,
	"Index": trace.LookupObject, "GetIndexers": trace.LookupIndexers,
	"ListAll": trace.LookupList, "ListAllByNamespace": trace.LookupList,
}

func isLookup(method string) bool {
	_, found := lookupMethods[method]
	return found
}

// lookup adds the step of a query by an index or through a lister.
func (r *run) lookup(a *action, scene *Scene, isLone bool) {
	c := a.call
	method := lookupMethods[c.Name]
	query := fact{op: trace.IndexLookup, part: storePart, before: method, text: c.argument(0).Text}
	answer := fact{op: trace.IndexResult, part: storePart, continues: true, list: scene.refs(c.result(0).List, method != trace.LookupKeys)}
	name, arguments := c.Name, texts(c.Values)
	var passed []ref
	switch method {
	case trace.LookupByIndex, trace.LookupKeys:
		query.text += "=" + c.argument(1).Text
	case trace.LookupValues, trace.LookupIndexers:
		answer.list = nil
	case trace.LookupObject:
		query.key = probeName(c.argument(1))
		passed, arguments = []ref{{key: query.key}}, []string{query.text, query.key}
		for _, e := range c.effectsNamed("computed") {
			if values := texts(e.Values); len(values) > 1 {
				query.text += "=" + strings.Join(values[1:], "\n")
			}
		}
	case trace.LookupList:
		name, arguments = "List", nil
		query, answer = listed(c, scene, query, answer)
	}
	result, outcome := returnsList(answer.list), state.OutcomeOK
	query.b = int64(len(answer.list))
	switch {
	case c.failed() && scene.hasIndex(c.argument(0).Text), !c.returned, c.panicked:
		r.failure(a, scene)
		return
	case c.failed():
		query.after, result, outcome = trace.LookupNoIndex, say("result.error"), state.OutcomeNoIndex
	case method == trace.LookupValues || method == trace.LookupIndexers:
		query.b, result = int64(len(c.result(0).List)), returns(texts(c.result(0).List)...)
	case method == trace.LookupByIndex || method == trace.LookupObject:
		query.a = query.b
	}
	shown := *a
	shown.call = &call{Record: c.Record}
	shown.call.Name = name
	step := r.stepOf(&shown, scene, result, arguments...)
	step.Walks = !c.of.isThreadSafeStore()
	facts := []fact{query, answer}
	if isLone {
		facts = direct(name, passed, facts, outcome, answer.list)
	} else if method != trace.LookupList {
		step.View = viewname.Index
	}
	r.addRead(a, step, func() {
		for _, f := range facts {
			scene.put(r.now, f)
		}
	})
}

// listed completes the facts of a lister's List.
func listed(c *call, scene *Scene, query, answer fact) (fact, fact) {
	var keys []program.Value
	for _, e := range c.effectsNamed("listed") { // an inner ListAll reports each object again
		if v := valueAt(e.Values, 0); !slices.ContainsFunc(keys, func(other program.Value) bool { return other.Key == v.Key }) {
			keys = append(keys, v)
		}
	}
	answer.list, query.text, query.after = scene.refs(keys, true), "", trace.LookupNoIndex
	namespace := ""
	if answer.text = c.argument(0).Text; c.Name == "ListAllByNamespace" {
		namespace, answer.text = c.argument(0).Text, c.argument(1).Text
	}
	if namespace != "" {
		query.text = lookup.NamespaceIndex + "=" + namespace
	}
	for _, inner := range c.inner {
		if (inner.Name == "Index" || inner.Name == "List") && !inner.failed() {
			query.a = int64(len(inner.result(0).List))
			if inner.Name == "Index" {
				query.after = 0
			}
		}
	}
	return query, answer
}

// probeName names the object that is passed to Index. Its key is unknown, because Index does not compute it.
func probeName(v program.Value) string {
	if v.Key != "" {
		return v.Key
	}
	return v.Kind + "{…}"
}

func (s *Scene) hasIndex(name string) bool {
	return slices.ContainsFunc(s.state.Indexers, func(x state.Indexer) bool { return x.Name == name })
}

func texts(values []program.Value) (all []string) {
	for _, v := range values {
		all = append(all, v.Text)
	}
	return all
}
