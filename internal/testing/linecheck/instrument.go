package linecheck

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"slices"
)

// hooks is the file that each instrumented package gains. A library cannot import an internal package, so
// the linker connects it to log.go.
const hooks = `package %[1]s

import _ "unsafe"

//go:linkname lineEnter %[2]s.enter
func lineEnter(function string, key any) any

//go:linkname lineClosure %[2]s.closure
func lineClosure(frame any) any

//go:linkname lineReach %[2]s.reach
func lineReach(frame any, line int, branches bool)

//go:linkname lineTake %[2]s.take
func lineTake(frame any, line int)

//go:linkname lineLeave %[2]s.leave
func lineLeave(frame any)

//go:linkname lineOrder %[2]s.order
func lineOrder(frame any, line int, keys []any)

func lineRange[M ~map[K]V, K comparable, V any](frame any, line int, m M) func(func(K, V) bool) {
	return func(yield func(K, V) bool) {
		var keys []any
		for key := range m {
			keys = append(keys, key)
		}
		lineOrder(frame, line, keys)
		for _, key := range keys {
			if value, ok := m[key.(K)]; ok && !yield(key.(K), value) {
				return
			}
		}
	}
}
`

// keyParameters are the names of the parameters that tell which key a call is about.
var keyParameters = []string{"item", "key", "obj", "req"}

// rewriter collects the text to insert into one file. It adds no line breaks.
type rewriter struct {
	file     *token.File
	inserts  map[token.Pos]string
	function string // the one that is being rewritten
}

// instrument makes functions log their lines. names has the functions by their last line.
func instrument(source []byte, names map[int]string) (text []byte, pkg string, err error) {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "", source, parser.SkipObjectResolution)
	if err != nil {
		return nil, "", err
	}
	r := rewriter{file: files.File(file.Pos()), inserts: map[token.Pos]string{}}
	for _, decl := range file.Decls {
		name := names[r.file.Line(decl.End())]
		if f, ok := decl.(*ast.FuncDecl); ok && name != "" {
			r.function = name
			r.inserts[f.Body.Lbrace+1] = fmt.Sprintf("lineFrame := lineEnter(%q, %s); defer lineLeave(lineFrame);", name, keyParameter(f))
			ast.PreorderStack(f.Body, nil, r.visit)
		}
	}
	copied := 0
	for _, pos := range slices.Sorted(maps.Keys(r.inserts)) {
		text = append(text, source[copied:r.file.Offset(pos)]...)
		text = append(text, r.inserts[pos]...)
		copied = r.file.Offset(pos)
	}
	return append(text, source[copied:]...), file.Name.Name, nil
}

func keyParameter(f *ast.FuncDecl) string {
	for _, field := range f.Type.Params.List {
		for _, name := range field.Names {
			if slices.Contains(keyParameters, name.Name) {
				return name.Name
			}
		}
	}
	if f.Recv != nil && len(f.Recv.List[0].Names) > 0 {
		return f.Recv.List[0].Names[0].Name
	}
	return "nil"
}

func (r rewriter) visit(node ast.Node, parents []ast.Node) bool {
	switch n := node.(type) {
	case *ast.FuncLit:
		r.inserts[n.Body.Lbrace+1] += "lineFrame := lineClosure(lineFrame); _ = lineFrame;"
	case *ast.BlockStmt:
		r.statements(n.List)
	case *ast.CaseClause:
		r.clause(n, n.Colon, n.Body)
	case *ast.CommClause:
		r.clause(n, n.Colon, n.Body)
	case *ast.IfStmt:
		r.take(n.Body.Lbrace+1, n)
		if next, ok := n.Else.(*ast.IfStmt); ok {
			r.inserts[next.Pos()] += "{"
			r.reach(next.Pos(), next)
			r.inserts[next.End()] += "}"
		}
	case *ast.ForStmt:
		r.loop(n, n.Body)
	case *ast.RangeStmt:
		r.loop(n, n.Body)
		if line := r.file.Line(n.Pos()); slices.Contains(mapRanges[r.function], line) {
			r.inserts[n.X.Pos()] += fmt.Sprintf("lineRange(lineFrame, %d, ", line)
			r.inserts[n.X.End()] += ")"
		}
	case *ast.BranchStmt:
		if n.Tok == token.CONTINUE {
			r.reach(n.Pos(), continued(n, parents))
		}
	}
	return true
}

func (r rewriter) statements(list []ast.Stmt) {
	for _, statement := range list {
		switch s := statement.(type) {
		case *ast.CaseClause, *ast.CommClause:
		case *ast.LabeledStmt:
			r.reach(s.Pos(), s.Stmt)
		default:
			r.reach(s.Pos(), s)
		}
	}
}

func (r rewriter) clause(header ast.Node, colon token.Pos, body []ast.Stmt) {
	r.reach(colon+1, header)
	r.take(colon+1, header)
	r.statements(body)
}

func (r rewriter) loop(header ast.Node, body *ast.BlockStmt) {
	r.take(body.Lbrace+1, header)
	r.reach(body.Rbrace, header)
}

// continued returns the loop that a continue statement repeats.
func continued(s *ast.BranchStmt, parents []ast.Node) ast.Node {
	for _, parent := range slices.Backward(parents) {
		switch p := parent.(type) {
		case *ast.ForStmt, *ast.RangeStmt:
			if s.Label == nil {
				return p
			}
		case *ast.LabeledStmt:
			if s.Label != nil && s.Label.Name == p.Label.Name {
				return p.Stmt
			}
		}
	}
	panic("linecheck: continue outside a loop")
}

// reach logs the first line of a statement.
func (r rewriter) reach(at token.Pos, statement ast.Node) {
	branches := false
	switch statement.(type) {
	case *ast.IfStmt, *ast.ForStmt, *ast.RangeStmt, *ast.CaseClause, *ast.CommClause:
		branches = true
	}
	r.inserts[at] += fmt.Sprintf(";lineReach(lineFrame, %d, %t);", r.file.Line(statement.Pos()), branches)
}

// take logs that a statement's body starts.
func (r rewriter) take(at token.Pos, statement ast.Node) {
	r.inserts[at] += fmt.Sprintf(";lineTake(lineFrame, %d);", r.file.Line(statement.Pos()))
}
