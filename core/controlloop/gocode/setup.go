package gocode

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/controlloop/script"
)

// beforeBuilder prints the reads and indexes at the start of SetupWithManager.
func (g *generator) beforeBuilder(v *script.Variant) {
	const orReturn = "; err != nil {\nreturn err\n}"
	if s := g.c.Setup; s != nil {
		reader := "GetClient"
		if s.Live {
			reader = "GetAPIReader"
		}
		g.source = s.Line
		g.print("key := client.ObjectKey{Namespace: \"default\", Name: %q}", s.Text)
		g.mark()
		g.print("if err := mgr.%s().Get(context.Background(), key, &%s{})"+orReturn, reader, g.typeOf(s.Kind))
	}
	for _, c := range v.Caches {
		if c.Index != "" && v.Watcher(c.Kind) == g.c {
			g.source = c.Line
			g.mark()
			g.print("if err := mgr.GetFieldIndexer().IndexField(context.Background(), &%s{}, %q, func(o client.Object) []string {", g.typeOf(c.Kind), c.Index)
			values := "[]string{%s}"
			if c.Splits {
				values = `strings.Split(%s, ",")`
			}
			g.print("return "+values+"\n})"+orReturn, get("o.(*"+g.typeOf(c.Kind)+")", c.Kind, c.Index))
		}
	}
	g.source = 0
}

func (g *generator) setup(v *script.Variant) {
	c := g.c
	g.print("func (r *%s) SetupWithManager(mgr ctrl.Manager) error {", g.Type)
	g.beforeBuilder(v)
	g.print("return ctrl.NewControllerManagedBy(mgr).")
	g.indent++
	for i, w := range c.Watches {
		arguments := "&" + g.typeOf(w.Kind) + "{}"
		switch {
		case w.Map == script.EveryOwner:
			arguments += ", builder.MatchEveryOwner"
		case hasMapFunc(w):
			arguments += ", handler.EnqueueRequestsFromMapFunc(r." + g.mapFuncName(i) + ")"
		case w.Builder == "Watches":
			arguments += ", &handler.EnqueueRequestForObject{}"
		}
		predicates := g.predicates(w.Filter, w.Kind)
		if c.Observes(w) {
			predicates = append([]string{"observe(&r.creates, &r.deletes)"}, predicates...)
		}
		if predicates != nil {
			arguments += ", builder.WithPredicates(" + strings.Join(predicates, ", ") + ")"
		}
		g.source = w.Line
		g.mark()
		g.print("%s(%s).", w.Builder, arguments)
	}
	if c.Channel != 0 {
		g.source = c.Channel
		g.mark()
		g.print("WatchesRawSource(source.Channel(r.Events, &handler.EnqueueRequestForObject{})).")
	}
	g.source = c.Line
	for _, p := range g.predicates(c.Filter, "") {
		g.print("WithEventFilter(%s).", p)
	}
	options := ""
	if c.Workers > 1 {
		options += "MaxConcurrentReconciles: " + strconv.Itoa(c.Workers) + ",\n"
	}
	if c.Timeout > 0 {
		options += "ReconciliationTimeout: " + duration(c.Timeout) + ",\n"
	}
	if c.Base > 0 {
		options += "RateLimiter: workqueue.NewTypedItemExponentialFailureRateLimiter[ctrl.Request](" + duration(c.Base) + ", " + duration(c.Max) + "),\n"
	}
	if c.Queue != "" {
		options += "UsePriorityQueue: ptr.To(" + strconv.FormatBool(c.Queue == "priority") + "),\n"
	}
	if options != "" {
		g.print("WithOptions(controller.Options{\n%s}).", options)
	}
	g.print("Named(%q).\nComplete(r)", c.Name)
	g.indent--
	g.print("}")
}

func (g *generator) predicates(f script.Filter, kind string) (all []string) {
	for _, group := range f {
		var parts []string
		for _, p := range group {
			parts = append(parts, g.predicate(p, kind))
		}
		if len(parts) > 1 {
			parts[0] = "predicate.Or(" + strings.Join(parts, ", ") + ")"
		}
		all = append(all, parts[0])
	}
	return all
}

func (g *generator) predicate(p script.Predicate, kind string) string {
	switch p.Name {
	case "LabelSelector":
		return fmt.Sprintf("predicate.NewPredicateFuncs(func(o client.Object) bool {\nreturn o.GetLabels()[%q] == %q\n})", p.Key, p.Value)
	case "FieldChanged":
		f, _ := g.program.Kind(kind).Field(p.Key) // the parser has checked it
		cast := ".(*" + g.typeOf(kind) + ")"
		changed := compare(get("e.ObjectOld"+cast, kind, p.Key), "!=", get("e.ObjectNew"+cast, kind, p.Key), f.Type)
		return "predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {\nreturn " + changed + "\n}}"
	}
	return "predicate." + p.Name + "Predicate{}"
}

func hasMapFunc(w script.Watch) bool { return w.Builder == "Watches" && w.Map != script.SameName }

func (g *generator) mapFuncName(i int) string {
	kind := g.c.Watches[i].Kind
	for _, w := range g.c.Watches[:i] {
		if w.Kind == kind && hasMapFunc(w) {
			return "requestsFor" + kind + strconv.Itoa(i)
		}
	}
	return "requestsFor" + kind
}

func (g *generator) mapFuncs() {
	const request = "reqs = append(reqs, ctrl.Request{NamespacedName: client.ObjectKey{Namespace: o.GetNamespace(), Name: %s}})"
	for i, w := range g.c.Watches {
		if !hasMapFunc(w) {
			continue
		}
		g.source = w.Line
		g.print("\nfunc (r *%s) %s(ctx context.Context, o client.Object) (reqs []ctrl.Request) {", g.Type, g.mapFuncName(i))
		if w.Map == script.NamedIn {
			g.print("if name := %s; name != \"\" {\n"+request, get("o.(*"+g.typeOf(w.Kind)+")", w.Kind, w.Path), "name")
		} else {
			g.print("list := &%sList{}", g.typeOf(g.c.For()))
			g.print("if err := r.List(ctx, list, client.InNamespace(o.GetNamespace())); err != nil {\nreturn nil\n}\nfor _, item := range list.Items {")
			if w.Map == script.ReferencedBy {
				g.print("if %s != o.GetName() {\ncontinue\n}", get("item", g.c.For(), w.Path))
			}
			g.print(request, "item.Name")
		}
		g.print("}\nreturn reqs\n}")
	}
}

func (g *generator) managerOptions(v *script.Variant) {
	if limit := v.Client; limit.QPS > 0 {
		g.print("\nfunc managerConfig() *rest.Config {\nconfig := ctrl.GetConfigOrDie()\nconfig.QPS, config.Burst = %d, %d\nreturn config\n}", limit.QPS, limit.Burst)
	}
	selectors, disabled := "", ""
	for _, c := range v.Caches {
		if c.Disabled {
			disabled += "&" + g.typeOf(c.Kind) + "{},\n"
		} else if c.Label != "" {
			selectors += fmt.Sprintf("&%s{}: {Label: labels.SelectorFromSet(labels.Set{%q: %q})},\n", g.typeOf(c.Kind), c.Label, c.Value)
		}
	}
	if selectors != "" {
		selectors = "Cache: cache.Options{ByObject: map[client.Object]cache.ByObject{\n" + selectors + "}},\n"
	}
	if disabled != "" {
		disabled = "Client: client.Options{Cache: &client.CacheOptions{DisableFor: []client.Object{\n" + disabled + "}}},\n"
	}
	if selectors+disabled != "" {
		g.print("\nvar managerOptions = ctrl.Options{\n%s%s}", selectors, disabled)
	}
}
