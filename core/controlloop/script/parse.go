package script

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/controlloop/apiserver"
	"github.com/informerscope/informerscope/internal/text/suggest"
)

// The words that can appear in each position, for suggestions and completion.
var (
	Declarations = []string{"kind", "object", "controller", "cache", "client", "variant"}
	Settings     = []string{"For", "Owns", "Watches", "WithEventFilter", "MaxConcurrentReconciles", "ReconciliationTimeout", "RateLimiter", "UsePriorityQueue", "Channel", "Setup", "Reconcile"}
	Mappings     = []string{string(ReferencedBy), string(NamedIn), string(All), string(SameName)}
	Predicates   = []string{"GenerationChanged", "ResourceVersionChanged", "LabelChanged", "AnnotationChanged", "FieldChanged", "LabelSelector"}
)

// maxRate limits a client's QPS and burst.
const maxRate = 10_000

type parser struct {
	scanner
	program *Program
	objects int
	seen    []string // controllers that the current variant has declared

	variables []variable // in scope
	depth     int        // of blocks in the reconciler
	loops     int
	tried     bool // the reconciler has a try above this line
	owner     pendingOwner
}

// Parse reads declarations. The error, if any, is an *Error.
func Parse(text string) (program *Program, err error) {
	defer func() {
		switch r := recover().(type) {
		case nil:
		case *Error:
			program, err = nil, r
		default:
			panic(r)
		}
	}()
	original := &Variant{Name: Original}
	p := &parser{program: &Program{Source: text, Variants: []*Variant{original}}}
	p.lines = strings.Split(text, "\n")

	// Kinds come first and variants last, so that the order in the file does not matter.
	for p.nextLine() {
		if strings.HasPrefix(p.rest, "kind ") && !strings.Contains(p.rest, " = ") {
			p.declareKind(p.fields()[1:])
		}
		p.rest = ""
	}
	p.program.Kinds = append(p.program.Kinds, builtin...)
	var variants []scanner
	for p.line = 0; p.nextLine(); {
		switch word := p.oneOf("declaration", Declarations...); word {
		case "kind":
			p.kind()
			p.rest = ""
		case "object":
			p.object()
		case "variant":
			variants = append(variants, p.scanner)
			for depth := Nesting(p.rest); depth > 0 && p.line < len(p.lines); p.line++ {
				depth += Nesting(p.lines[p.line])
			}
			p.rest = ""
		default:
			p.member(original, word)
		}
	}
	if len(original.Controllers) == 0 {
		p.line = 0
		p.nextLine()
		p.fail("there is no controller: add a block that starts with controller NAME {")
	}
	for _, p.scanner = range variants {
		p.variant(original)
	}
	for _, v := range p.program.Variants {
		p.checkIndexes(v)
	}
	return p.program, nil
}

func (p *parser) limit(have, most int, what string) {
	if have >= most {
		p.fail("too many %s: the limit is %d", what, most)
	}
}

func (p *parser) declareKind(words []string) {
	k := &Kind{Name: words[0]}
	p.limit(len(p.program.Kinds), MaxKinds, "kinds")
	p.limit(len(words)-2, MaxTokens, "fields")
	switch {
	case !madeOf(k.Name, upper, lower+upper+digits):
		p.fail("invalid kind %q: use letters and digits and start with a capital, as in Widget", k.Name)
	case !apiserver.KindOf(k.Name).Custom():
		p.fail("%s is a Kubernetes kind and is built in: remove this line, or choose another name", k.Name)
	case p.program.Kind(k.Name) != nil:
		p.fail("kind %s is declared twice: merge the two lines", k.Name)
	}
	for _, word := range words[1:] {
		if word == "external" {
			k.External = true
			continue
		}
		path, kind, typed := strings.Cut(strings.TrimSuffix(word, ","), ":")
		if section, name, _ := strings.Cut(path, "."); section != "spec" && section != "status" || !isIdentifier(name) {
			p.fail("invalid field %q: expected spec.NAME or status.NAME, as in spec.replicas:int", word)
		}
		if types := []string{"string", "int", "bool", "time"}; !typed {
			kind = "string"
		} else if !slices.Contains(types, kind) {
			p.unknown("type", kind, types)
		}
		for _, f := range k.Fields {
			if f.Path == path {
				p.fail("%s is listed twice: remove one", path)
			}
		}
		k.Fields = append(k.Fields, Field{path, Type(kind)})
	}
	p.program.Kinds = append(p.program.Kinds, k)
}

func (p *parser) kind() *Kind {
	k, err := p.program.FindKind(p.word("a kind, such as Pod"))
	p.check(err)
	return k
}

func (p *parser) field(k *Kind) Field {
	f, err := k.Field(p.word("a field of " + k.Name))
	p.check(err)
	return f
}

func (p *parser) object() {
	edit, err := p.program.edit("create", p.fields())
	p.check(err)
	p.objects += len(edit.Names)
	p.limit(p.objects-1, MaxObjects, "objects")
	edit.Line = p.line
	p.program.Objects = append(p.program.Objects, edit)
}

func (p *parser) name(what string) string {
	if !madeOf(p.peek(), lower, lower+digits+"-") {
		p.expected("the " + what + "'s name, in a-z, 0-9 and -")
	}
	return p.take()
}

func (p *parser) variant(original *Variant) {
	p.limit(len(p.program.Variants)-1, MaxVariants, "variants")
	v := &Variant{Name: p.name("variant"), Client: original.Client}
	if p.program.Variant(v.Name) != nil {
		p.fail("the variant name %s is taken: choose another", v.Name)
	}
	v.Controllers, v.Caches = append(v.Controllers, original.Controllers...), append(v.Caches, original.Caches...)
	p.seen = nil
	p.block(func() { p.member(v, p.oneOf("line in a variant", "controller", "cache", "client", "}")) })
	p.endLine()
	p.program.Variants = append(p.program.Variants, v)
}

func (p *parser) client() Client {
	p.once("client")
	c := Client{text: "client " + p.rest}
	if p.oneOf("client option", "qps", "unlimited") == "qps" {
		p.want("=")
		c.QPS = p.rate(maxRate)
		p.want("burst")
		p.want("=")
		c.Burst = p.number(1, maxRate)
	}
	return c
}

// member reads a controller, cache or client declaration, which replaces an inherited one.
func (p *parser) member(v *Variant, word string) {
	if word == "client" {
		v.Client = p.client()
		return
	}
	if word == "cache" {
		c := Cache{Line: p.line, text: "cache " + p.rest}
		c.Kind = p.kind().Name
		switch p.oneOf("cache option", "selector", "disabled", "index", "default") {
		case "selector":
			c.Label, c.Value = p.label()
		case "disabled":
			c.Disabled = true
		case "index":
			if inner, ok := strings.CutPrefix(strings.TrimSpace(p.rest), "split("); ok && strings.HasSuffix(inner, ")") {
				p.rest, c.Splits = strings.TrimSuffix(inner, ")"), true
			}
			c.Index = p.indexedField(p.program.Kind(c.Kind))
		}
		p.once("cache " + c.Kind)
		for i := range v.Caches {
			if v.Caches[i].Kind == c.Kind {
				v.Caches[i] = c
				return
			}
		}
		v.Caches = append(v.Caches, c)
		return
	}
	c := &Controller{Name: p.name("controller"), Workers: 1}
	if slices.Contains([]string{"server", "cache", "count"}, c.Name) {
		p.fail("%s has a meaning in assertions: choose another name for the controller", c.Name)
	}
	p.once("controller " + c.Name)
	for i, inherited := range v.Controllers {
		if inherited.Name == c.Name {
			*c, v.Controllers[i] = *inherited, c
		}
	}
	if c.Line == 0 {
		p.limit(len(v.Controllers), MaxControllers, "controllers")
		v.Controllers = append(v.Controllers, c)
	}
	p.controller(c)
}

func (p *parser) once(what string) {
	if slices.Contains(p.seen, what) {
		p.fail("%s appears twice: remove one, or move it to a variant", what)
	}
	p.seen = append(p.seen, what)
}

func (p *parser) label() (key, value string) {
	key = p.word("a label, as in app=web")
	p.want("=")
	return key, p.word("the label's value")
}

func (p *parser) controller(c *Controller) {
	c.Line = p.line
	var own Controller // the watches and the filter of this block
	p.block(func() {
		first, text := p.line, p.rest
		word := p.take()
		if word != "Owns" && word != "Watches" {
			p.once(word + " of " + c.Name)
		}
		switch word {
		case "For", "Owns", "Watches":
			p.watch(&own, word)
			own.watchText = append(own.watchText, text)
			return
		case "WithEventFilter":
			own.Filter = p.filter(nil)
			return
		case "Reconcile":
			c.Body = p.reconciler()
			c.bodyText = p.lines[first-1 : p.line]
			return
		case "Channel":
			c.Channel = p.line
		case "Setup":
			c.Setup = p.setup()
		case "MaxConcurrentReconciles":
			c.Workers = p.number(1, MaxWorkers)
		case "ReconciliationTimeout":
			c.Timeout = p.duration()
		case "RateLimiter":
			if c.Base, c.Max = p.twoDurations(); c.Base == 0 || c.Max < c.Base {
				p.fail("expected a positive first delay and then the longest delay, as in RateLimiter 1s 5m")
			}
		case "UsePriorityQueue":
			if c.Queue = "priority"; p.oneOf("value", "true", "false") == "false" {
				c.Queue = "client-go"
			}
		default:
			p.fail("unknown line %q in controller %s%s", word, c.Name, suggest.Instead(word, append(slices.Clone(Settings), "} to close the controller")))
		}
		c.optionText = append(slices.DeleteFunc(slices.Clone(c.optionText), func(s string) bool { return strings.HasPrefix(s, word) }), text)
	})
	if own.Watches != nil {
		c.Watches, c.watchText, c.Filter = own.Watches, own.watchText, nil
	}
	if own.Filter != nil {
		c.Filter = own.Filter
	}
	p.complete(c)
}

// complete checks what depends on the whole controller.
func (p *parser) complete(c *Controller) {
	end := p.line
	p.line = c.Line
	if c.Watches == nil {
		p.fail("controller %s watches nothing: add a line such as For %s", c.Name, p.program.Kinds[0].Name)
	}
	if c.Body == nil {
		p.fail("controller %s has no reconciler: add a block that starts with Reconcile {", c.Name)
	}
	Walk(c.Body, func(s *Stmt) {
		owned := false
		for _, w := range c.Watches {
			owned = owned || w.Builder == "Owns" && w.Kind == s.Kind
		}
		if p.line = s.Line; s.Expect && !owned {
			p.fail("nothing would satisfy this expectation: add Owns %s to the controller", s.Kind)
		}
	})
	p.line = end
}

func (p *parser) watch(c *Controller, builder string) {
	p.limit(len(c.Watches), MaxWatches, "watches")
	if builder != "For" && c.Watches == nil {
		p.fail("%s needs a For line above it, also in a variant", builder)
	}
	k := p.kind()
	w := Watch{Line: p.line, Builder: builder, Kind: k.Name, Map: SameName}
	switch builder {
	case "Owns":
		if w.Map = Owner; p.accept("MatchEveryOwner") {
			w.Map = EveryOwner
		}
	case "Watches":
		if !p.accept("->") {
			p.expected("-> and a mapping, as in Watches " + k.Name + " -> all")
		}
		f := Field{Type: String}
		switch w.Map = Mapping(p.oneOf("mapping", Mappings...)); w.Map {
		case ReferencedBy:
			f = p.field(p.program.Kind(c.For()))
		case NamedIn:
			f = p.field(k)
		}
		if w.Path = f.Path; f.Type != String {
			p.fail("%s cannot hold a name: use a string field", f.Path)
		}
	}
	if p.accept("with") {
		w.Filter = p.filter(k)
	} else if p.rest != "" {
		p.expected("with before predicates, as in with GenerationChanged")
	}
	c.Watches = append(c.Watches, w)
	for i := len(c.Watches) - 1; builder == "Owns" && c.Watches[i-1].Builder == "Watches"; i-- {
		c.Watches[i], c.Watches[i-1] = c.Watches[i-1], w
	}
}

// filter reads predicates for a kind, or for every kind if k is nil.
func (p *parser) filter(k *Kind) (f Filter) {
	for f == nil || p.accept(",") {
		var group []Predicate
		for group == nil || p.accept("or") {
			pred := Predicate{Name: strings.TrimSuffix(p.word("a predicate, such as GenerationChanged"), "Predicate")}
			switch {
			case !slices.Contains(Predicates, pred.Name):
				p.unknown("predicate", pred.Name, Predicates)
			case pred.Name == "LabelSelector":
				pred.Key, pred.Value = p.label()
			case pred.Name == "FieldChanged" && k == nil:
				p.fail("FieldChanged applies to one kind: put it after with on a For, Owns or Watches line")
			case pred.Name == "FieldChanged":
				pred.Key = p.field(k).Path
			}
			group = append(group, pred)
		}
		f = append(f, group)
	}
	if p.rest != "" {
		p.expected("or, or a comma, between predicates")
	}
	return f
}
