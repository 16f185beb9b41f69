package scenarios

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/core/lookup"
	"github.com/informerscope/informerscope/core/objectfields"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
)

// checkIdentity warns if the command overrides the name, namespace or node in an object's YAML.
func (p *parser) checkIdentity(c sim.Command, o *cluster.Object) {
	meant := cluster.Object{Namespace: cmp.Or(o.Namespace, c.NS), Name: cmp.Or(o.Name, c.Name)}
	otherNode := o.Node != "" && c.Node != "" && o.Node != c.Node
	if meant.Key() != c.Object().Key() || otherNode {
		p.warn("identity", strings.TrimSpace(c.Verb+" "+meant.Key()+" "+cmp.Or(o.Node, c.Node)))
	}
}

// checkShape warns about a field that is not written as in a Pod, and reports whether there is one.
func (p *parser) checkShape(call Call, o *cluster.Object) (warned bool) {
	isPod := cmp.Or(call.Command.Kind, p.l.config.ObjectKind()) == state.SimulatedType
	if key, meant := objectfields.Misplaced(o); key != "" && isPod {
		p.line = p.lineOfKey(call, key)
		p.warn("misplaced", meant)
		return true
	}
	if key := objectfields.Misshapen(o); key != "" {
		p.line = p.lineOfKey(call, key)
		p.warn("field", key)
		return true
	}
	return false
}

// lineOfKey returns the only line of a command's YAML that starts with a key, or else the command's line.
func (p *parser) lineOfKey(call Call, key string) int {
	var found []int
	for i, line := range strings.Split(call.Command.Body, "\n") {
		if strings.HasPrefix(strings.TrimSpace(line), key+":") {
			found = append(found, p.l.yamlLines[call.Line][i])
		}
	}
	if len(found) != 1 {
		return call.Line
	}
	return found[0]
}

// checkPaths warns about each path that matches none of the objects, if a similar path does.
func (p *parser) checkPaths(objects []*cluster.Object) {
	for _, use := range p.l.fieldUses {
		if correction := use.Suggest(objects); correction != "" {
			p.line = use.line
			p.warn("path", correction)
		}
	}
}

// checkLookups warns about each lookup of an index that is never declared, or of a value that no object ever has.
// A lookup whose result is asserted gets no warning, unless it needs a split.
func (p *parser) checkLookups(objects []*cluster.Object) {
	values := map[string]*objectfields.KnownValues{}
	for _, use := range p.l.fieldUses {
		values[use.index] = cmp.Or(values[use.index], new(objectfields.KnownValues))
		values[use.index].Add(use.Field, objects)
	}
	for _, item := range p.l.Items {
		for i := range item.Calls {
			call := &item.Calls[i]
			verb := call.Command.Verb
			namesIndex := lookup.IsVerb(verb) && verb != "List" && verb != "GetIndexers"
			if !namesIndex {
				continue
			}
			q, _ := lookup.Parse(verb, call.Command.Text) // the line was parsed before
			p.line = call.Line
			call.split = values[q.Index].SplitFor(q.Value)
			switch known := values[q.Index]; {
			case call.split != "" && call.Result != "0" && known.Exclude(q.Value):
				p.warn("split", call.split)
			case call.Result != "":
			case known == nil:
				p.warn("index", q.Index)
			case verb == "ListIndexFuncValues" || verb == "Index":
			case known.Exclude(q.Value) && !assertsLookup(item):
				p.warn("value", known.String())
			}
		}
	}
}

func assertsLookup(item Item) bool {
	isAboutLookup := func(w Want) bool { return w.View == "found" || w.View == "examined" }
	return slices.ContainsFunc(item.Expect, func(x Expect) bool { return slices.ContainsFunc(x.Wants, isAboutLookup) })
}
