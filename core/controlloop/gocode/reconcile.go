package gocode

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/controlloop/script"
)

func has(body []*script.Stmt, match func(*script.Stmt) bool) (found bool) {
	script.Walk(body, func(s *script.Stmt) { found = found || match(s) })
	return found
}

// patches reports whether body patches the variable below a line.
func patches(body []*script.Stmt, variable string, line int) bool {
	return has(body, func(s *script.Stmt) bool {
		return s.Var == variable && s.Line > line && (s.Op == script.Patch || s.Op == script.PatchStatus)
	})
}

func (g *generator) reconcile() {
	body := g.c.Body
	g.print("func (r *%s) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {", g.Type)
	g.bases = map[string]bool{}
	g.keepsErr = script.Uses(body, script.ErrorTests...) || has(body, func(s *script.Stmt) bool { return s.Result.Err })
	if g.keepsErr {
		g.print("var err error")
	}
	if script.Uses(body, "attempt") {
		g.print("attempt := r.attempts.add(req.NamespacedName, 1)")
	}
	g.block(body)
	g.print("}")
}

func (g *generator) block(body []*script.Stmt) {
	outer, created := g.source, map[string]bool{}
	for _, s := range body {
		g.begin(s)
		switch s.Op {
		case script.Get, script.List:
			g.read(s, body)
		case script.Create:
			g.create(s, !created[s.Kind])
			created[s.Kind] = true
		case script.Apply:
			g.apply(s, !created["applied"])
			created["applied"] = true
		case script.Set:
			g.set(s.Var, s.Kind, s.Path, s.X)
		case script.AddFinalizer, script.RemoveFinalizer:
			g.print("controllerutil.%s(%s, %q)", s.Op, s.Var, s.Text)
		case script.If:
			g.branch(s, "if")
		case script.Repeat, script.ForEach:
			g.loop(s)
		case script.Sleep:
			g.print("time.Sleep(%s)", duration(s.Duration))
		case script.Panic:
			g.print(`panic("bug")`)
		case script.Return:
			g.result(s.Result)
		default:
			g.write(s)
		}
	}
	g.source = outer
}

// begin maps a statement's source line to the next Go line. In "if err := CALL; …", the call keeps the line.
func (g *generator) begin(s *script.Stmt) {
	g.source = s.Line
	if s.Op != script.If || g.calls[s.Line] == 0 {
		g.mark()
	}
}

func (g *generator) branch(s *script.Stmt, keyword string) {
	g.begin(s)
	g.print("%s %s {", keyword, expr(s.X))
	g.block(s.Body)
	if len(s.Else) == 1 && s.Else[0].Op == script.If {
		g.branch(s.Else[0], "} else if")
		return
	}
	if s.Else != nil {
		g.print("} else {")
		g.block(s.Else)
	}
	g.print("}")
}

// usesIndex reports whether body reads the i of the loop around it.
func usesIndex(body []*script.Stmt) bool {
	for _, s := range body {
		if s.Contains(func(x *script.Expr) bool { return x.Op == "i" }) || s.Op == script.If && (usesIndex(s.Body) || usesIndex(s.Else)) {
			return true
		}
	}
	return false
}

func (g *generator) loop(s *script.Stmt) {
	over, index := s.Text+".Items", ""
	item := s.Op == script.ForEach && has(s.Body, func(t *script.Stmt) bool {
		return t.Var == s.Var || t.Owner == s.Var || t.Contains(func(x *script.Expr) bool { return x.Var == s.Var })
	})
	if s.Op == script.Repeat {
		over = expr(s.X)
	}
	if item || usesIndex(s.Body) {
		index = "i := "
	}
	g.print("for %srange %s {", index, over)
	if item {
		g.print("%s := %s[i].DeepCopy()", s.Var, over)
		g.keepBase(s, s.Body)
	}
	g.loops++
	g.block(s.Body)
	g.loops--
	g.print("}")
}

func assign(declares bool) string {
	if declares {
		return ":="
	}
	return "="
}

func (g *generator) keepBase(s *script.Stmt, scope []*script.Stmt) {
	if s.Declares {
		g.bases[s.Var] = patches(scope, s.Var, s.Line)
	}
	if g.bases[s.Var] {
		g.print("%sBase %s %s.DeepCopy()", s.Var, assign(s.Declares), s.Var)
	}
}

// call prints a client call. At most one of onError and onSuccess is set.
func (g *generator) call(s *script.Stmt, call, onError, onSuccess string) {
	g.mark()
	switch {
	case !s.Try:
		returned := "err"
		if s.Op == script.Get && s.X == nil {
			returned = "client.IgnoreNotFound(err)"
		}
		if onError != "" {
			onError += "\n"
		}
		g.print("if err := %s; err != nil {\n%sreturn ctrl.Result{}, %s\n}", call, onError, returned)
		if onSuccess != "" {
			g.print("%s", onSuccess)
		}
	case onError != "":
		g.print("if err %s %s; err != nil {\n%s\n}", assign(!g.keepsErr), call, onError)
	case onSuccess != "":
		g.print("if err %s %s; err == nil {\n%s\n}", assign(!g.keepsErr), call, onSuccess)
	case g.keepsErr:
		g.print("err = %s", call)
	default:
		g.print("_ = %s", call)
	}
}

func (g *generator) read(s *script.Stmt, scope []*script.Stmt) {
	reader, goType := "r", g.typeOf(s.Kind)
	if s.Live {
		reader = "r.APIReader"
	}
	if s.Op == script.Get {
		key := "req.NamespacedName"
		if s.X != nil && s.X.Op != "name" {
			key = "client.ObjectKey{Namespace: req.Namespace, Name: " + expr(s.X) + "}"
		}
		g.print("%s %s &%s{}", s.Var, assign(s.Declares), goType)
		g.call(s, reader+".Get(ctx, "+key+", "+s.Var+")", "", "")
		g.keepBase(s, scope)
		return
	}
	g.print("%s %s &%sList{}", s.Var, assign(s.Declares), goType)
	options := "client.InNamespace(req.Namespace)"
	if s.Indexed {
		options += ", client.MatchingFields{" + strconv.Quote(s.Path) + ": " + expr(s.X) + "}"
	}
	g.call(s, reader+".List(ctx, "+s.Var+", "+options+")", "", "")
	item, drop := "item", ""
	if s.Owner == item || s.Contains(func(x *script.Expr) bool { return x.Var == item }) {
		item = "item_"
	}
	switch {
	case s.Owner != "":
		drop = "!metav1.IsControlledBy(&" + item + ", " + s.Owner + ")"
	case s.X != nil && !s.Indexed:
		drop = compare(get(item, s.Kind, s.Path), "!=", operand(s.X, script.Precedence("+")), s.X.Type)
	default:
		return
	}
	g.print("%s.Items = slices.DeleteFunc(%s.Items, func(%s %s) bool {\nreturn %s\n})", s.Var, s.Var, item, goType, drop)
}

// expect prints the statement that raises an expectation, and returns the one that lowers it.
func (g *generator) expect(s *script.Stmt) string {
	if !s.Expect {
		return ""
	}
	add := "r." + strings.ToLower(string(s.Op)) + "s.add(req.NamespacedName, "
	g.print("%s1)", add)
	return add + "-1)"
}

func (g *generator) create(s *script.Stmt, declares bool) {
	object, name, reference := "new"+s.Kind, "Name", "Controller"
	if s.Generate {
		name = "GenerateName"
	}
	if s.PlainOwner {
		reference = "Owner"
	}
	g.print("%s %s &%s{}", object, assign(declares), g.typeOf(s.Kind))
	g.print("%s.Namespace = req.Namespace\n%s.%s = %s", object, object, name, expr(s.X))
	for _, f := range s.Fields {
		g.set(object, s.Kind, f.Path, f.X)
	}
	if s.Owner != "" {
		g.call(&script.Stmt{}, "controllerutil.Set"+reference+"Reference("+s.Owner+", "+object+", r.Scheme)", "", "")
	}
	g.call(s, "r.Create(ctx, "+object+")", g.expect(s), "")
}

func (g *generator) write(s *script.Stmt) {
	call, refresh := "r."+strings.Replace(string(s.Op), ".", "().", 1)+"(ctx, "+s.Var, ""
	if s.Op == script.Patch || s.Op == script.PatchStatus {
		call += ", client.MergeFrom(" + s.Var + "Base)"
	}
	if s.Op != script.Delete && g.bases[s.Var] && (g.loops > 0 || patches(g.c.Body, s.Var, s.Line)) {
		refresh = s.Var + "Base = " + s.Var + ".DeepCopy()"
	}
	g.call(s, call+")", g.expect(s), refresh)
}

func (g *generator) result(r script.Result) {
	var fields []string
	if r.Requeue {
		fields = append(fields, "Requeue: true")
	}
	if r.RequeueAfter != 0 {
		fields = append(fields, "RequeueAfter: "+duration(r.RequeueAfter))
	}
	if r.Priority != nil {
		fields = append(fields, fmt.Sprintf("Priority: ptr.To(%d)", *r.Priority))
	}
	err := "errors.New(" + strconv.Quote(r.Error) + ")"
	switch {
	case r.Err:
		err = "err"
	case r.Terminal:
		err = "reconcile.TerminalError(" + err + ")"
	case r.Error == "":
		err = "nil"
	}
	g.print("return ctrl.Result{%s}, %s", strings.Join(fields, ", "), err)
}
