package program

import (
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/recorder/gosource"
)

// StartCall matches a line that starts an informer, a factory or a reflector. The recording does not have that line,
// because the work runs in another goroutine.
var StartCall = regexp.MustCompile(`^[^/"]*(?i:informer|factory|reflector)\w*(\(\))?\.(Run|Start|ListAndWatch)(WithContext)?\(`)

// Constructs reports whether a line creates a structure of client-go.
func Constructs(line string) bool {
	return strings.Contains(line, "workqueue.New") || strings.Contains(line, "cache.New")
}

// IsMethod reports whether a declaration is the method with a name such as "main.(*Controller).add" or "Controller.add".
func IsMethod(function *ast.FuncDecl, name string) bool {
	if function.Recv.NumFields() != 1 {
		return false
	}
	name = "." + strings.NewReplacer("(*", "", ")", "", "[...]", "").Replace(name)
	for n := range ast.Preorder(function.Recv.List[0].Type) {
		if receiver, ok := n.(*ast.Ident); ok && strings.HasSuffix(name, "."+receiver.Name+"."+function.Name.Name) {
			return true
		}
	}
	return false
}

// SourcesThatRan returns what a figure may hold of the sources: the functions that the recording shows to have run,
// and the types, constants and variables that they name. All other lines are empty, and credentials are hidden.
func (r *Recording) SourcesThatRan() []Source {
	sites := r.sites()
	isTest := slices.ContainsFunc(sites, func(s Site) bool { return strings.HasSuffix(s.File, "_test.go") })
	var files []*parsedSource
	var parts []*sourcePart
	for _, source := range r.Sources {
		f := parseSource(source)
		files, parts = append(files, f), append(parts, f.parts...)
	}
	used := usage{named: map[string]bool{"main": !isTest}, passed: map[string]bool{}}
	for isGrowing := true; isGrowing; {
		isGrowing = false
		for _, p := range parts {
			if !p.isKept && (p.hasSite(sites) || used.needs(p)) {
				p.isKept, isGrowing = true, true
				used.add(p, sites)
			}
		}
	}
	var kept []Source
	for _, f := range files {
		source := f.Source
		source.Text = f.keptText()
		kept = append(kept, source)
	}
	return kept
}

// sites returns the lines and the handlers that ran.
func (r *Recording) sites() []Site {
	all := map[Site]bool{}
	if r.Ending.Site != nil {
		all[*r.Ending.Site] = true
	}
	for _, p := range r.Recorded {
		for _, record := range p.Records {
			if record.Site != nil {
				all[*record.Site] = true
			}
		}
		for _, id := range p.traceSites() {
			for _, frame := range p.Trace.Frames(id) {
				all[Site{File: frame.File, Line: frame.Line}] = true
			}
		}
	}
	var sites []Site
	for site := range all { // the order has no effect
		sites = append(sites, site)
	}
	return sites
}

type parsedSource struct {
	Source
	lines     []string
	positions *token.FileSet
	syntax    *ast.File
	parts     []*sourcePart
}

// sourcePart is a function, or one item of a declaration of types, constants or variables.
type sourcePart struct {
	file        *parsedSource
	node        ast.Node
	names       []string
	first, last int          // its lines, with its comment
	group       *ast.GenDecl // nil for a function
	isKept      bool
}

func parseSource(source Source) *parsedSource {
	source.Text = gosource.Redact(source.Text)
	f := &parsedSource{Source: source, lines: strings.Split(source.Text, "\n"), positions: token.NewFileSet()}
	f.syntax, _ = parser.ParseFile(f.positions, "", source.Text, parser.ParseComments|parser.SkipObjectResolution) // a partial result will do
	for _, declaration := range f.syntax.Decls {
		switch d := declaration.(type) {
		case *ast.FuncDecl:
			f.addPart(d, d.Doc, nil, d.Name)
		case *ast.GenDecl:
			for _, item := range d.Specs {
				switch s := item.(type) {
				case *ast.TypeSpec:
					f.addPart(s, s.Doc, d, s.Name)
				case *ast.ValueSpec:
					f.addPart(s, s.Doc, d, s.Names...)
				}
			}
		}
	}
	return f
}

// lineOf ignores line directives, because lines holds the file as it is.
func (f *parsedSource) lineOf(pos token.Pos) int {
	return min(max(f.positions.PositionFor(pos, false).Line, 1), len(f.lines))
}

func (f *parsedSource) startOf(node ast.Node, comment *ast.CommentGroup) int {
	if comment != nil {
		return f.lineOf(comment.Pos())
	}
	return f.lineOf(node.Pos())
}

func (f *parsedSource) addPart(node ast.Node, comment *ast.CommentGroup, group *ast.GenDecl, names ...*ast.Ident) {
	p := &sourcePart{file: f, node: node, group: group, first: f.startOf(node, comment)}
	p.last = max(p.first, f.lineOf(node.End()))
	for _, name := range names {
		p.names = append(p.names, name.Name)
	}
	f.parts = append(f.parts, p)
}

func (p *sourcePart) hasSite(sites []Site) bool {
	function, isFunction := p.node.(*ast.FuncDecl)
	return slices.ContainsFunc(sites, func(s Site) bool {
		if s.File == "" { // of a handler that is a method, only the name is known
			return isFunction && IsMethod(function, s.Func)
		}
		return s.File == p.file.Path && p.first <= s.Line && s.Line <= p.last
	})
}

// usage holds the names that the kept parts use.
type usage struct {
	named  map[string]bool
	passed map[string]bool // in a recorded call or a constructor of client-go, as in Pop(process) and Add(newPod())
}

func (u usage) add(p *sourcePart, sites []Site) {
	isKnownCall := func(n ast.Node) bool {
		if _, isCall := n.(*ast.CallExpr); !isCall {
			return false
		}
		line := p.file.lineOf(n.Pos())
		isRecorded := slices.ContainsFunc(sites, func(s Site) bool { return s.File == p.file.Path && s.Line == line })
		return isRecorded || Constructs(p.file.lines[line-1])
	}
	ast.PreorderStack(p.node, nil, func(n ast.Node, parents []ast.Node) bool {
		name, isName := n.(*ast.Ident)
		if !isName || name.Name == "_" {
			return true
		}
		u.named[name.Name] = true
		u.passed[name.Name] = u.passed[name.Name] || slices.ContainsFunc(callsAround(parents), isKnownCall)
		return true
	})
}

// callsAround returns the parents of a name inside its innermost function. The body of a function literal is no
// argument: it can name a function in a branch that never ran.
func callsAround(parents []ast.Node) []ast.Node {
	for i, parent := range slices.Backward(parents) {
		if _, isFunction := parent.(*ast.FuncLit); isFunction {
			return parents[i:]
		}
	}
	return parents
}

// needs reports whether a part belongs to the kept ones, although the recording has none of its lines.
func (u usage) needs(p *sourcePart) bool {
	if !slices.ContainsFunc(p.names, func(name string) bool { return u.named[name] }) {
		return false
	}
	function, isFunction := p.node.(*ast.FuncDecl)
	if !isFunction {
		return true
	}
	isPlain := function.Recv == nil
	hasRun := isPlain && (u.passed[function.Name.Name] || function.Name.Name == "main")
	return hasRun || slices.ContainsFunc(p.file.lines[p.first-1:p.last], StartCall.MatchString)
}

// keptText returns the package clause, the imports and the kept parts, each on its own lines.
func (f *parsedSource) keptText() string {
	kept := make([]string, len(f.lines))
	keep := func(first, last int) { copy(kept[first-1:], f.lines[first-1:max(first, last)]) }
	if f.syntax.Package.IsValid() {
		keep(f.lineOf(f.syntax.Package), f.lineOf(f.syntax.Name.End()))
	}
	for _, declaration := range f.syntax.Decls {
		if imports, ok := declaration.(*ast.GenDecl); ok && imports.Tok == token.IMPORT {
			keep(f.lineOf(imports.Pos()), f.lineOf(imports.End()))
		}
	}
	for _, p := range f.parts {
		if !p.isKept {
			continue
		}
		keep(p.first, p.last)
		if p.group != nil {
			keep(f.startOf(p.group, p.group.Doc), f.lineOf(p.group.Pos()))
			keep(f.lineOf(p.group.End()), 0)
		}
	}
	return strings.Join(kept, "\n")
}
