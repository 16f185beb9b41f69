package programfigure

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"strings"

	"github.com/informerscope/informerscope/internal/figure/program"
	"github.com/informerscope/informerscope/internal/figure/program/steps"
)

// sourceFile is a file of the program.
type sourceFile struct {
	name      string
	title     string   // of a figure that starts in this file
	lines     []string // line n is at index n-1
	syntax    *ast.File
	positions *token.FileSet
	used      map[int]bool // the lines that some step runs
	starts    []int        // the lines that match program.StartCall
}

func newSourceFile(source program.Source) *sourceFile {
	f := &sourceFile{name: source.Name, lines: strings.Split(source.Text, "\n"), positions: token.NewFileSet(), used: map[int]bool{}}
	f.title = strings.TrimSuffix(path.Base(source.Path), ".go")
	if f.title == "main" && path.Dir(source.Path) != "." {
		f.title = path.Base(path.Dir(source.Path))
	}
	for i, line := range f.lines {
		if program.StartCall.MatchString(line) {
			f.starts = append(f.starts, i+1)
		}
	}
	f.syntax, _ = parser.ParseFile(f.positions, source.Name, source.Text, parser.SkipObjectResolution) // a partial result will do
	return f
}

// lineOf ignores line directives, because lines holds the file as it is.
func (f *sourceFile) lineOf(pos token.Pos) int { return f.positions.PositionFor(pos, false).Line }

func (f *sourceFile) covers(n ast.Node, line int) bool {
	return f.lineOf(n.Pos()) <= line && line <= f.lineOf(n.End())
}

// place is a line of a file.
type place struct {
	file *sourceFile
	line int
}

// sources are the program's files, by their recorded paths.
type sources struct {
	byPath map[string]*sourceFile
	all    []*sourceFile
}

func newSources(recorded []program.Source) sources {
	s := sources{byPath: map[string]*sourceFile{}}
	for _, source := range recorded {
		s.byPath[source.Path] = newSourceFile(source)
		s.all = append(s.all, s.byPath[source.Path])
	}
	return s
}

// locate returns where a reader sees a step's call or handler, or false if the recording lacks that source.
func (s sources) locate(l steps.Line) (place, bool) {
	if starts := s.starts(); l.Starts && len(starts) == 1 {
		return starts[0], true
	}
	if isHandler := l.Method == "" && l.Func != ""; isHandler {
		for _, file := range s.all {
			if line := file.methodLine(l.Func); line > 0 {
				return place{file, line}, true
			}
		}
	}
	file := s.byPath[l.File]
	if file == nil || l.Line < 1 || l.Line > len(file.lines) {
		return place{}, false
	}
	return place{file, file.callLine(l.Line, l.Method)}, true
}

func (s sources) starts() (places []place) {
	for _, file := range s.all {
		for _, line := range file.starts {
			places = append(places, place{file, line})
		}
	}
	return places
}

// methodLine returns the line of a method with a name such as "main.(*Controller).add" or "Controller.add", or 0.
func (f *sourceFile) methodLine(name string) int {
	for _, declaration := range f.syntax.Decls {
		if method, ok := declaration.(*ast.FuncDecl); ok && program.IsMethod(method, name) {
			return f.lineOf(method.Pos())
		}
	}
	return 0
}

// callLine returns the line of a call of a method. Go reports a deferred call at the line where its function
// returns, and a reader looks for it at the defer statement.
func (f *sourceFile) callLine(reported int, method string) int {
	if method == "" || strings.Contains(f.lines[reported-1], "."+method+"(") {
		return reported
	}
	found := reported
	ast.PreorderStack(f.syntax, nil, func(n ast.Node, parents []ast.Node) bool {
		statement, isDefer := n.(*ast.DeferStmt)
		if !isDefer || f.lineOf(n.Pos()) > reported {
			return true
		}
		selector, isMethod := statement.Call.Fun.(*ast.SelectorExpr)
		if isMethod && selector.Sel.Name == method && f.covers(innermostFunction(parents), reported) {
			found = f.lineOf(n.Pos())
		}
		return true
	})
	return found
}

// innermostFunction returns the last function among some nodes, or else the first node.
func innermostFunction(nodes []ast.Node) ast.Node {
	found := nodes[0]
	for _, n := range nodes {
		switch n.(type) {
		case *ast.FuncDecl, *ast.FuncLit:
			found = n
		}
	}
	return found
}
