// Package gocode prints a scenario's controller as the Go that a Kubebuilder project would contain.
//
// A listing has no package clause or imports. Custom resources are in the package v1, with fields of
// the types string, int, bool and metav1.MicroTime.
package gocode

import (
	"fmt"
	"strings"

	"github.com/informerscope/informerscope/core/controlloop/script"
)

// Listing is the Go source of one controller. Line numbers start at 1.
type Listing struct {
	Name             string // "widget_controller.go", or "fixed/widget_controller.go" in a variant
	Type             string // "WidgetReconciler"
	Lines            []Line
	Reconcile, Setup Range

	calls map[int]int
}

// Line is a line of Go, indented with tabs.
type Line struct {
	Text   string
	Source int // the line of the scenario, or 0
}

// Range is the first and the last line of a function.
type Range struct{ First, Last int }

// LineOf returns the Go line that carries out a statement or watch, given its line in the scenario.
func (l *Listing) LineOf(source int) int { return l.calls[source] }

// String returns the source text.
func (l *Listing) String() string {
	var b strings.Builder
	for _, line := range l.Lines {
		b.WriteString(line.Text + "\n")
	}
	return b.String()
}

func fileName(v *script.Variant, c *script.Controller) string {
	return strings.TrimPrefix(v.Name+"/", script.Original+"/") + c.Name + "_controller.go"
}

// Find returns the listing with that name, or nil.
func Find(p *script.Program, name string) *Listing {
	for _, v := range p.Variants {
		for _, c := range v.Controllers {
			if fileName(v, c) == name {
				return File(p, v, c)
			}
		}
	}
	return nil
}

// File returns the listing of a controller in a variant.
func File(p *script.Program, v *script.Variant, c *script.Controller) *Listing {
	g := &generator{program: p, c: c, Listing: &Listing{Name: fileName(v, c), Type: exported(c.Name) + "Reconciler", calls: map[int]int{}}}
	g.reconcile()
	g.Reconcile = Range{1, len(g.Lines)}
	g.source = 0
	g.print("")
	g.setup(v)
	g.Setup = Range{g.Reconcile.Last + 2, len(g.Lines)}
	g.mapFuncs()
	g.source = 0
	g.managerOptions(v)
	g.helpers()
	return g.Listing
}

type generator struct {
	*Listing
	program  *script.Program
	c        *script.Controller
	source   int
	indent   int
	keepsErr bool            // the function has an err variable
	bases    map[string]bool // variables that have a copy for MergeFrom
	loops    int
}

// print adds lines and indents them by their braces.
func (g *generator) print(format string, args ...any) {
	for _, text := range strings.Split(fmt.Sprintf(format, args...), "\n") {
		if strings.HasPrefix(text, "}") {
			g.indent--
		}
		g.Lines = append(g.Lines, Line{strings.Repeat("\t", g.indent) + text, g.source})
		if strings.HasSuffix(text, "{") {
			g.indent++
		}
	}
}

// mark makes the next line the one that LineOf returns for the current scenario line.
func (g *generator) mark() { g.calls[g.source] = len(g.Lines) + 1 }

func exported(name string) (goName string) {
	for _, part := range strings.Split(name, "-") {
		if part != "" {
			goName += strings.ToUpper(part[:1]) + part[1:]
		}
	}
	return goName
}

func (g *generator) typeOf(kind string) string {
	if pkg := g.program.Kind(kind).Package; pkg != "" {
		return pkg + "." + kind
	}
	return "v1." + kind
}

// helpers prints the reconciler type and the functions that the code above calls.
func (g *generator) helpers() {
	text := g.String()
	g.print("\ntype %s struct {\nclient.Client\nScheme *runtime.Scheme", g.Type)
	if g.c.Channel != 0 {
		g.print("Events chan event.GenericEvent")
	}
	for _, field := range [...]string{"APIReader client.Reader", "attempts counter", "creates counter", "deletes counter"} {
		if name, _, _ := strings.Cut(field, " "); strings.Contains(text, "r."+name+".") || strings.Contains(text, "&r."+name) {
			g.print("%s", field)
		}
	}
	g.print("}")
	if strings.Contains(text, ".add(") || strings.Contains(text, ".get(") {
		g.print(counterSource)
	}
	if strings.Contains(text, "observe(") {
		g.print(observeSource, g.c.For())
	}
	if strings.Contains(text, "withKey(") {
		g.print(withKeySource)
	}
}

const counterSource = `
// counter holds a non-negative number for each key.
type counter struct {
mu sync.Mutex
n  map[client.ObjectKey]int
}

func (c *counter) get(key client.ObjectKey) int { return c.add(key, 0) }

func (c *counter) add(key client.ObjectKey, n int) int {
c.mu.Lock()
defer c.mu.Unlock()
if c.n == nil {
c.n = map[client.ObjectKey]int{}
}
c.n[key] = max(c.n[key]+n, 0)
return c.n[key]
}`

const observeSource = `
// observe lowers the owner's expectations and passes every event.
func observe(creates, deletes *counter) predicate.Predicate {
lower := func(c *counter, o client.Object) bool {
if ref := metav1.GetControllerOf(o); ref != nil && ref.Kind == %q {
c.add(client.ObjectKey{Namespace: o.GetNamespace(), Name: ref.Name}, -1)
}
return true
}
return predicate.Funcs{
CreateFunc: func(e event.CreateEvent) bool { return lower(creates, e.Object) },
DeleteFunc: func(e event.DeleteEvent) bool { return lower(deletes, e.Object) },
}
}`

const withKeySource = `
// withKey sets a key, or removes it if the value is empty.
func withKey[V string | []byte](m map[string]V, key, value string) map[string]V {
if m == nil {
m = map[string]V{}
}
if m[key] = V(value); value == "" {
delete(m, key)
}
return m
}`
