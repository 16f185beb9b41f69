package script

import (
	"slices"
	"strings"
)

// The words of reconcilers, for suggestions and completion.
var (
	Reads      = []string{"Get", "List", "APIReader.Get", "APIReader.List"}
	Writes     = []string{"Create", "Update", "Status.Update", "Patch", "Status.Patch", "Apply", "Delete"}
	Statements = append([]string{"if", "for", "repeat", "return", "try", "expect", "AddFinalizer", "RemoveFinalizer", "Sleep", "panic"}, Writes...)
	Results    = []string{"RequeueAfter", "Requeue", "Priority", "error", "TerminalError", "err"}
)

// reserved lists the names that would clash with the generated Go.
const reserved = " break case chan const continue default defer else fallthrough func go goto import interface map package range select struct switch type var" +
	" nil new int int32 int64 string byte error r ctx req ctrl client errors apierrors fmt time reconcile controllerutil v1 corev1 appsv1 metav1 withKey kind ptr slices corev1ac appliedConfigMap "

type variable struct {
	name string
	kind *Kind
	list bool
}

func (p *parser) reconciler() []*Stmt {
	p.tried = false
	body := p.body()
	if !ends(body) {
		body = append(body, &Stmt{Line: p.line, Op: Return})
	}
	return body
}

func ends(body []*Stmt) bool {
	return len(body) > 0 && (body[len(body)-1].Op == Return || body[len(body)-1].Op == Panic)
}

func (p *parser) body() (body []*Stmt) {
	p.limit(p.depth, MaxNesting, "nested blocks")
	p.depth++
	outer := len(p.variables)
	p.block(func() {
		if ends(body) {
			p.fail("this line can never run: move it above the %s, or add a missing }", body[len(body)-1].Op)
		}
		if !p.setOwner() {
			body = append(body, p.statements()...)
		}
	})
	p.checkOwnerUsed()
	p.depth--
	p.variables = p.variables[:outer]
	return body
}

func (p *parser) statement() *Stmt {
	p.rest = fromGo(p.rest)
	s := &Stmt{Line: p.line}
	word := p.word("a statement")
	if p.accept("=") || p.accept(":=") {
		if name, path, ok := strings.Cut(word, "."); ok {
			k := p.lookup(name, false)
			s.Op, s.Var, s.Kind = Set, name, k.Name
			s.Path, s.X = p.assignment(k, path)
		} else {
			p.read(s, word)
		}
		return s
	}
	switch s.Op = Op(word); s.Op {
	case If:
		s.X, s.Body = p.typed(Bool, "the condition"), p.body()
		if !p.accept("else") {
			break
		}
		if p.peek() == "if" {
			s.Else = p.statements()
		} else {
			s.Else = p.body()
		}
	case Repeat, ForEach:
		p.loop(s)
	case AddFinalizer, RemoveFinalizer:
		s.Var, s.Kind = p.variable(false)
		s.Text = p.quoted("example.com/cleanup")
	case Sleep:
		s.Duration = p.duration()
	case Return:
		p.result(&s.Result)
	case Panic:
	case Get, List:
		p.fail("%s needs a variable for its result, as in x = %s %s", word, word, p.rest)
	case "else":
		p.fail("put else on the line that closes the if, as in } else {")
	default:
		p.write(s, word)
	}
	return s
}

func (p *parser) loop(s *Stmt) {
	outer := len(p.variables)
	if s.Op == Repeat {
		s.X = p.typed(Int, "the count")
	} else {
		name := p.word("a variable, as in for p in pods {")
		p.want("in")
		s.Text, s.Kind = p.variable(true)
		if p.declare(s, variable{name, p.program.Kind(s.Kind), false}); !s.Declares {
			p.fail("%s is already a variable: choose another name", name)
		}
	}
	p.loops++
	s.Body = p.body()
	p.loops--
	p.variables = p.variables[:outer]
}

func (p *parser) declare(s *Stmt, v variable) {
	s.Var = v.name
	if !isIdentifier(v.name) || strings.HasSuffix(v.name, "Base") || strings.HasPrefix(v.name, "new") && p.program.Kind(v.name[3:]) != nil ||
		strings.Contains(reserved, " "+v.name+" ") || slices.Contains(Operands, v.name) || slices.Contains(Statements, v.name) {
		p.fail("%q cannot be a variable: choose another name, such as obj", v.name)
	}
	for _, old := range p.variables {
		if old == v {
			return
		}
		if old.name == v.name {
			p.fail("%s already has another type: choose another name", v.name)
		}
	}
	p.variables, s.Declares = append(p.variables, v), true
}

func (p *parser) lookup(name string, list bool) *Kind {
	var names []string
	for _, v := range p.variables {
		switch {
		case v.name != name:
			names = append(names, v.name)
		case v.list == list:
			return v.kind
		case list:
			p.fail("%s is one object: expected the result of a List", name)
		default:
			p.fail("%s is a list: use len(%s), or for item in %s {", name, name, name)
		}
	}
	p.unknown("variable", name, append(names, "a variable that a Get or List above sets"))
	return nil
}

func (p *parser) variable(list bool) (name, kind string) {
	name = p.word("a variable")
	return name, p.lookup(name, list).Name
}

func (p *parser) assignment(k *Kind, path string) (string, *Expr) {
	f, err := k.writable(path)
	p.check(err)
	return f.Path, p.typed(f.Type, f.Path)
}

func (p *parser) read(s *Stmt, name string) {
	s.Try = p.accept("try")
	verb, live := strings.CutPrefix(p.oneOf("read", Reads...), "APIReader.")
	k := p.kind()
	s.Op, s.Live, s.Kind = Op(verb), live, k.Name
	switch {
	case p.rest == "":
	case s.Op == Get:
		s.X = p.typed(String, "the name")
	case p.accept("matching"):
		s.Indexed, s.Path = true, p.indexedField(k)
		p.want("==")
		s.X = p.typed(String, s.Path)
	case p.oneOf("list filter", "ownedBy", "where", "matching") == "ownedBy":
		s.Owner, _ = p.variable(false)
	default:
		f := p.field(k)
		p.want("==")
		s.Path, s.X = f.Path, p.typed(f.Type, f.Path)
	}
	if s.Contains(func(x *Expr) bool { return x.Var == name }) {
		p.fail("%s is both an argument and the result: choose another name for the result", name)
	}
	p.declare(s, variable{name, k, s.Op == List})
	p.tried = p.tried || s.Try
}

func (p *parser) write(s *Stmt, word string) {
	known := append(slices.Clone(Statements), "}")
	for word == "try" || word == "expect" {
		s.Try, s.Expect = s.Try || word == "try", s.Expect || word == "expect"
		word, known = p.word("a write, such as Create"), Writes
	}
	if p.peek() == "=" {
		p.fail("put try after the equals sign, as in %s = try Get Pod", word)
	}
	if word = strings.Replace(word, "()", "", 1); !slices.Contains(Writes, word) {
		p.unknown("statement", word, known)
	}
	if s.Op = Op(word); s.Op == Create {
		p.create(s)
	} else if s.Op == Apply {
		p.apply(s)
	} else {
		s.Var, s.Kind = p.variable(false)
	}
	if s.Expect && s.Op != Create && s.Op != Delete {
		p.fail("expect applies only to Create and Delete: remove it")
	}
	if plain, ok := strings.CutPrefix(word, "Status."); ok && (s.Kind == "ConfigMap" || s.Kind == "Secret") {
		p.fail("a %s has no status: use %s", s.Kind, plain)
	}
	p.tried = p.tried || s.Try
}

func (p *parser) create(s *Stmt) {
	k := p.kind()
	s.Owner, s.PlainOwner, p.owner = p.owner.variable, p.owner.plain, pendingOwner{}
	for s.Kind = k.Name; p.rest != ""; p.accept(",") {
		key := p.word("name=, generateName=, owner= or a field")
		if strings.HasSuffix(key, "SetControllerReference") {
			p.fail(misplacedOwner)
		}
		p.want("=")
		named, owned := key == "name" || key == "generateName", key == "owner" || key == "plainOwner"
		switch {
		case named && s.X != nil, owned && s.Owner != "":
			p.fail("Create takes one name and one owner: remove %s=", key)
		case named:
			s.X, s.Generate = p.typed(String, key), key != "name"
		case owned:
			s.Owner, _ = p.variable(false)
			s.PlainOwner = key != "owner"
		case !strings.Contains(key, "."):
			p.unknown("argument", key, []string{"name", "generateName", "owner", "plainOwner", "a field"})
		default:
			path, x := p.assignment(k, key)
			s.Fields = append(s.Fields, Assignment{path, x})
		}
	}
	if s.X == nil {
		p.fail(`the new %s has no name: add name=name or generateName=name+"-"`, k.Name)
	}
}

func (p *parser) apply(s *Stmt) {
	k := p.kind()
	if s.Kind = k.Name; s.Kind != "ConfigMap" {
		p.fail("Apply is simulated only for a ConfigMap: use Patch for a %s", s.Kind)
	}
	p.want("name")
	p.want("=")
	s.X = p.typed(String, "name")
	for p.accept(","); p.rest != "" || s.Fields == nil; p.accept(",") {
		if p.accept("force") {
			s.Force = true
			continue
		}
		key := p.word("a field, as in data.color=w.spec.color")
		if !strings.HasPrefix(key, "data.") || slices.ContainsFunc(s.Fields, func(f Assignment) bool { return f.Path == key }) {
			p.fail("Apply takes each data.KEY once, and force: remove %s", key)
		}
		p.want("=")
		path, x := p.assignment(k, key)
		s.Fields = append(s.Fields, Assignment{path, x})
	}
}

func (p *parser) result(r *Result) {
	for ; p.rest != ""; p.accept(",") {
		if p.accept("nil") {
			continue
		}
		switch word := p.oneOf("result", Results...); {
		case word == "RequeueAfter" && p.accept("-"):
			r.RequeueAfter = -p.duration()
		case word == "RequeueAfter":
			r.RequeueAfter = p.duration()
		case word == "Requeue":
			r.Requeue = true
		case word == "Priority":
			n := p.number(-maxNumber, maxNumber)
			r.Priority = &n
		case r.Err || r.Error != "":
			p.fail("a reconciler returns one error: remove %s", word)
		case word == "err":
			p.needsTry(word)
			r.Err = true
		default:
			r.Error, r.Terminal = p.quoted("not ready"), word == "TerminalError"
		}
	}
}

func (p *parser) needsTry(word string) {
	if !p.tried {
		p.fail("%s refers to the error of a call with try: add try to a call above, as in x = try Get Pod or try Update x", word)
	}
}
