package engine

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/text/suggest"
)

// Shape is the form of a view's value.
type Shape int

// The shapes.
const (
	Word Shape = iota
	Number
	List
	Set
)

// View is a field that an assertion can name.
type View struct {
	Shape Shape
	Name  string // "q", "reconciles", "server", "cache" and so on

	controller, kind, key string
	field                 script.Field
}

var controllerViews = [...][]string{
	Number: {"reconciles", "errors", "conflicts"},
	List:   {"q", "heap", "events", "reads", "writes", "results"},
	Set:    {"d", "p", "rq", "blocked", "loop"},
}

// ViewNames returns the views that need no controller or object name.
func ViewNames(kinds []string) []string {
	all := slices.Concat(controllerViews[:]...)
	for _, kind := range kinds {
		all = append(all, "server."+kind, "cache."+kind, "count."+kind)
	}
	return append(all, "synced", "running", "t")
}

// ParseView parses the left side of an assertion, such as widget.q or Widget/web.status.phase.
func ParseView(p *script.Program, text string) (View, error) {
	head, rest, dotted := strings.Cut(text, ".")
	switch {
	case text == "synced" || text == "running" || text == "t":
		return View{Name: text}, nil
	case dotted && head == "count":
		_, err := p.FindKind(rest)
		return View{Shape: Number, Name: head, kind: rest}, err
	case dotted && (head == "server" || head == "cache"):
		return objectView(p, head, rest)
	case strings.Contains(head, "/") && head[0] <= 'Z':
		return objectView(p, "server", text)
	}
	v := View{}
	if dotted && !strings.Contains(head, "/") {
		known := []string{"server", "cache", "count"}
		for _, variant := range p.Variants {
			for _, c := range variant.Controllers {
				if !slices.Contains(known, c.Name) {
					known = append(known, c.Name)
				}
			}
		}
		if v.controller, text = head, rest; !slices.Contains(known, head) {
			return v, fmt.Errorf("unknown prefix %q%s", head, suggest.Instead(head, append(known, "KIND/NAME")))
		}
	}
	v.Name, v.key, _ = strings.Cut(text, "/")
	var known []string
	for shape, views := range controllerViews {
		if v.Shape = Shape(shape); slices.Contains(views, v.Name) && (v.key == "" || v.Name == "reconciles") {
			return v, nil
		}
		known = append(known, views...)
	}
	return v, fmt.Errorf("unknown field %q%s", text, suggest.Instead(text, append(known, "server.KIND", "cache.KIND", "count.KIND", "KIND/NAME.FIELD")))
}

func objectView(p *script.Program, where, text string) (View, error) {
	kind, rest, single := strings.Cut(text, "/")
	v := View{Shape: Set, Name: where, kind: kind}
	k, err := p.FindKind(kind)
	if err != nil || !single {
		return v, err
	}
	extended := *k
	extended.Fields = append([]script.Field{{Path: "resourceVersion", Type: script.Int}, {Path: "deleting", Type: script.Bool}, {Path: "finalizers"}, {Path: "owner"}}, k.Fields...)
	// A name can contain dots, so the field starts at the first dot after which it is valid.
	for i := 1; i < len(rest) && script.ValidName(rest[:i]+"x"); i++ {
		if rest[i] != '.' {
			continue
		}
		if f, err := extended.Field(rest[i+1:]); err == nil {
			if v.Shape, v.key, v.field = Word, rest[:i], f; f.Type == script.Int {
				v.Shape = Number
			}
			return v, nil
		}
	}
	_, path, _ := strings.Cut(rest, ".")
	if _, err = extended.Field(path); err == nil || path == "" {
		err = fmt.Errorf("%q: expected a kind, a name and a field, as in %s/web.generation", text, kind)
	}
	return v, err
}

// Value prints a view. The views of one step cover the History from the index since.
func (e *simulation) Value(v View, since int) string {
	var items []string
	count := 0
	switch v.Name {
	case "synced":
		return strconv.FormatBool(e.Synced())
	case "running":
		return strconv.FormatBool(e.running)
	case "t":
		return state.Duration(e.now())
	case "server", "cache", "count":
		var objects []object
		if f := e.findInformer(v.kind); v.Name != "cache" {
			objects = e.server.List(v.kind, nil)
		} else if f != nil {
			objects = f.store.List()
		}
		if items, count = names(objects), len(objects); v.key == "" {
			break
		}
		if i := slices.Index(items, v.key); i >= 0 {
			return cmp.Or(asWord(v.field.Type.Format(field(objects[i], v.field.Path))), "none")
		}
		return "NotFound"
	case "events", "reads", "writes", "results":
		for _, r := range e.history[since:] {
			switch {
			case v.controller != "" && v.controller != r.Controller:
			case v.Name == "results" && r.Type == "return":
				items = append(items, asWord(r.Key)+":"+r.Outcome)
			case v.Name == "events" && r.Type == "handled", v.Name == r.Type+"s":
				items = append(items, r.Verb+"("+asWord(cmp.Or(r.Name, r.Kind))+"):"+r.Outcome)
			}
		}
	default:
		for _, c := range e.controllers {
			if v.controller == "" || v.controller == c.Name {
				items, count = append(items, c.items(v.Name)...), count+c.count(v)
			}
		}
	}
	switch v.Shape {
	case Number:
		return strconv.Itoa(count)
	case Set:
		slices.Sort(items)
		return "{" + strings.Join(items, " ") + "}"
	}
	return "[" + strings.Join(items, " ") + "]"
}

// asWord replaces the characters that have a meaning in assertions.
func asWord(s string) string {
	return strings.Map(func(r rune) rune {
		if strings.ContainsRune(" []{}()\"'`", r) {
			return '_'
		}
		return r
	}, s)
}

func (c *controller) count(v View) int {
	switch {
	case v.Name == "errors":
		return c.errors
	case v.Name == "conflicts":
		return c.conflicts
	case v.key == "":
		return c.reconciles
	case c.keys[v.key] == nil:
		return 0
	}
	return c.keys[v.key].reconciles
}

func (c *controller) items(view string) (items []string) {
	switch view {
	case "q":
		return c.entries(trace.Queued)
	case "d":
		return c.entries(trace.Dirty)
	case "heap":
		for _, d := range c.delayed() {
			items = append(items, trace.Ranked(d.Key, int64(d.Priority))+"@"+state.Duration(d.Due))
		}
	case "rq":
		for _, key := range c.keyNames() {
			if n := c.limiter.NumRequeues(key); n > 0 {
				items = append(items, key+":"+strconv.Itoa(n))
			}
		}
	case "loop":
		if name, key := c.e.Looping(); name == c.Name {
			items = []string{key}
		}
	}
	for _, w := range c.workers {
		if view == "p" && w.key != nil {
			items = append(items, w.key.name+":"+w.name)
		} else if view == "blocked" && w.blockedOn != nil {
			items = append(items, w.name+":"+w.blockedOn.kind)
		}
	}
	return items
}
