// Package lines inserts a marker into each block of the user's own packages, so that a recording shows
// the lines that each reconcile ran. It also marks the start of each test. The go command runs it as a
// -toolexec wrapper, because the coverage tool ignores an overlay.
//
// A marker never adds a line, so stack traces, log locations and coverage stay valid.
package lines

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/token"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/recorder/goname"
)

// The kinds of block, as in core/trace, which this package cannot import.
const (
	kindFunc = iota
	kindReconcile
	kindWorker
	kindClosure
	kindThen
	kindElse
	kindCase
	kindLoop
	kindAfter
	kindReturn
)

// block is trace.Block.
type block struct {
	Kind   int    `json:"k"`
	First  int    `json:"f"`
	Last   int    `json:"l"`
	Branch int    `json:"b,omitempty"`
	Call   string `json:"c,omitempty"`
}

// callOfValue is the Call of a return statement that calls a local variable.
const callOfValue = "*"

// source is a parsed file with pending edits. The coverage tool or cgo may have processed it.
type source struct {
	text      []byte
	positions *token.FileSet
	file      *ast.File
	edits     []edit
}

type edit struct {
	at   token.Pos
	text string
}

func (s *source) insert(at token.Pos, text string) { s.edits = append(s.edits, edit{at, text}) }

// line returns the line in the user's file.
func (s *source) line(at token.Pos) int { return s.positions.Position(at).Line }

func (s *source) from(at token.Pos) []byte { return s.text[at-s.file.FileStart:] }

// edited returns the text with the edits applied.
func (s *source) edited() []byte {
	slices.SortStableFunc(s.edits, func(a, b edit) int { return cmp.Compare(a.at, b.at) })
	var out []byte
	at := s.file.FileStart
	for _, e := range s.edits {
		out = append(append(out, s.from(at)[:e.at-at]...), e.text...)
		at = e.at
	}
	return append(out, s.from(at)...)
}

// marker marks the blocks of one file. The blocks of a function have consecutive numbers.
type marker struct {
	*source
	number int // of the file in its package
	hash   string
	table  strings.Builder
	base   int     // the number of blocks in earlier functions
	blocks []block // of the current function
	locals map[string]bool
}

// markBlocks marks every function. It returns one line per function, in the form that the runtime's
// sourceFile describes.
func (s *source) markBlocks(number int, hash string) (table string) {
	m := &marker{source: s, number: number, hash: hash}
	for _, declaration := range s.file.Decls {
		name, literals := "init", 0
		m.locals = localNames(declaration)
		if d, ok := declaration.(*ast.FuncDecl); ok {
			// A marker could overflow the stack of a nosplit function.
			isNosplit := func(c *ast.Comment) bool { return c.Text == "//go:nosplit" }
			if d.Body == nil || d.Doc != nil && slices.ContainsFunc(d.Doc.List, isNosplit) {
				continue
			}
			kind := kindFunc
			if d.Name.Name == "Reconcile" {
				kind = kindReconcile
			}
			name = functionName(d)
			s.markDirect(d)
			m.function(name, kind, d.Type, d.Body)
		}
		for n := range ast.Preorder(declaration) {
			if literal, ok := n.(*ast.FuncLit); ok && !s.isCgoCall(literal) {
				literals++
				m.function(fmt.Sprint(name, ".func", literals), kindClosure, literal.Type, literal.Body)
			}
		}
	}
	return m.table.String()
}

// isCgoCall reports whether cgo made a function literal out of a call.
func (s *source) isCgoCall(literal *ast.FuncLit) bool {
	body := bytes.TrimLeft(s.from(literal.Body.Lbrace+1), " ")
	return bytes.HasPrefix(bytes.TrimPrefix(body, []byte("var ")), []byte("_cgo"))
}

// isCounter reports whether the coverage tool inserted a statement.
func (s *source) isCounter(statement ast.Stmt) bool {
	text := s.from(statement.Pos())
	return bytes.HasPrefix(text, []byte("goCover_")) || bytes.HasPrefix(text, []byte("_cover_atomic_."))
}

func functionName(d *ast.FuncDecl) string {
	if d.Recv == nil || len(d.Recv.List) == 0 {
		return d.Name.Name
	}
	receiver := typeName(d.Recv.List[0].Type)
	if strings.HasPrefix(receiver, "*") {
		receiver = "(" + receiver + ")"
	}
	return receiver + "." + d.Name.Name
}

// typeName returns a named type or a pointer to one, without type arguments. go/types would add 1 MB to the command.
func typeName(e ast.Expr) string {
	switch e := ast.Unparen(e).(type) {
	case *ast.StarExpr:
		return "*" + typeName(e.X)
	case *ast.SelectorExpr:
		return typeName(e.X) + "." + e.Sel.Name
	default:
		return goname.Last(e)
	}
}

// localNames returns the parameters and the variables with a short declaration.
func localNames(declaration ast.Decl) map[string]bool {
	names := map[string]bool{}
	for n := range ast.Preorder(declaration) {
		switch n := n.(type) {
		case *ast.Field:
			for _, name := range n.Names {
				names[name.Name] = true
			}
		case *ast.AssignStmt:
			for _, left := range n.Lhs {
				if name, ok := left.(*ast.Ident); ok {
					names[name.Name] = true
				}
			}
		}
	}
	return names
}

func (m *marker) function(name string, kind int, signature *ast.FuncType, body *ast.BlockStmt) {
	if kind != kindReconcile && isWorker(body) {
		kind = kindWorker
	}
	m.base, m.blocks = m.base+len(m.blocks), nil
	first, end := m.line(signature.Pos()), m.line(body.Rbrace)
	next, open := m.list(body.Lbrace+1, block{Kind: kind, First: first, Last: m.line(body.Lbrace)}, body.List)
	if signature.Results.NumFields() == 0 {
		m.insert(body.Rbrace, ";")
		if next.First, next.Last = end, end; !open {
			m.begin(body.Rbrace, next)
		}
		m.begin(body.Rbrace, block{Kind: kindReturn, First: end, Last: end})
	}
	code, _ := json.Marshal(map[string]any{"hash": m.hash, "end": end, "blocks": m.blocks}) // strings and numbers
	fmt.Fprintf(&m.table, "%d\t%s\t%d\t%s\n", m.base, name, first, code)
}

// isWorker reports whether a function looks like the worker of a queue, or like its error handler.
func isWorker(body *ast.BlockStmt) bool {
	for n := range ast.Preorder(body) {
		if call, ok := n.(*ast.CallExpr); ok && len(call.Args) == 1 && slices.Contains([]string{"Done", "Forget"}, goname.Last(call.Fun)) {
			return true
		}
	}
	return false
}

// begin starts a block with a marker.
func (m *marker) begin(at token.Pos, b block) {
	m.insert(at, fmt.Sprintf("%s(%d,%d);", markFunc, m.number, m.base+len(m.blocks)))
	m.blocks = append(m.blocks, b)
}

// list marks a list of statements, which starts with the block b. The block before a return is always
// the one that leads to it. Open says that a further statement would continue the last block, and not
// start the block next.
func (m *marker) list(at token.Pos, b block, statements []ast.Stmt) (next block, open bool) {
	m.begin(at, b)
	open = true
	if b.Kind < kindThen {
		b = block{Kind: kindAfter}
	}
	for _, statement := range statements {
		at := statement.Pos()
		for label, ok := statement.(*ast.LabeledStmt); ok; label, ok = statement.(*ast.LabeledStmt) {
			// A goto must reach the marker, but break and continue need the label on its statement.
			at, open, b = label.Pos(), false, block{Kind: kindAfter}
			if statement = label.Stmt; !isBreakable(statement) {
				at = label.Colon + 1
			}
		}
		if _, empty := statement.(*ast.EmptyStmt); empty || m.isCounter(statement) {
			continue
		}
		first := m.line(statement.Pos())
		end, whole := m.straightEnd(statement)
		if !open {
			b.First, b.Last = first, first
			m.begin(at, b)
		}
		if ret, ok := statement.(*ast.ReturnStmt); ok {
			m.begin(ret.Pos(), block{Kind: kindReturn, First: first, Call: m.returnedCall(ret)})
		}
		m.blocks[len(m.blocks)-1].Last = m.line(end)
		open = whole
		if m.branches(statement) {
			open, b = false, block{Kind: kindAfter, Branch: first}
		}
	}
	return b, open
}

func isBreakable(statement ast.Stmt) bool {
	switch statement.(type) {
	case *ast.ForStmt, *ast.RangeStmt, *ast.SwitchStmt, *ast.TypeSwitchStmt, *ast.SelectStmt:
		return true
	}
	return false
}

// straightEnd returns the end of the part of a statement that always runs, which is the first brace of a
// body or of a function literal. It reports whether the next statement belongs to the same block.
func (m *marker) straightEnd(statement ast.Stmt) (end token.Pos, whole bool) {
	end, whole = statement.End()-1, true
	ast.Inspect(statement, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncLit:
			return !m.isCgoCall(n)
		case *ast.BlockStmt:
			end, whole = min(end, n.Lbrace), false
		}
		return whole
	})
	switch statement.(type) {
	case *ast.ReturnStmt, *ast.BranchStmt:
		whole = false
	}
	return end, whole
}

// branches marks the bodies of a statement, and reports whether it makes a decision.
func (m *marker) branches(statement ast.Stmt) bool {
	line := m.line(statement.Pos())
	body := func(kind int, b *ast.BlockStmt) {
		m.list(b.Lbrace+1, block{Kind: kind, First: m.line(b.Lbrace), Last: m.line(b.Lbrace), Branch: line}, b.List)
	}
	clauses := func(b *ast.BlockStmt) {
		for _, clause := range b.List {
			start := block{Kind: kindCase, First: m.line(clause.Pos()), Branch: m.line(clause.Pos())}
			switch c := clause.(type) {
			case *ast.CaseClause:
				start.Last = m.line(c.Colon)
				m.list(c.Colon+1, start, c.Body)
			case *ast.CommClause:
				start.Last = m.line(c.Colon)
				m.list(c.Colon+1, start, c.Body)
			}
		}
	}
	switch s := statement.(type) {
	case *ast.IfStmt:
		body(kindThen, s.Body)
		switch other := s.Else.(type) {
		case *ast.BlockStmt:
			body(kindElse, other)
		case *ast.IfStmt:
			m.insert(other.Pos(), "{")
			body(kindElse, &ast.BlockStmt{Lbrace: other.Pos() - 1, List: []ast.Stmt{other}})
			m.insert(other.End(), "}")
		}
	case *ast.ForStmt:
		body(kindLoop, s.Body)
	case *ast.RangeStmt:
		body(kindLoop, s.Body)
	case *ast.SwitchStmt:
		clauses(s.Body)
	case *ast.TypeSwitchStmt:
		clauses(s.Body)
	case *ast.SelectStmt:
		clauses(s.Body)
	case *ast.BlockStmt:
		m.list(s.Lbrace+1, block{Kind: kindAfter, First: line, Last: line}, s.List)
		return false
	default:
		return false
	}
	return true
}

// returnedCall returns the name of the function whose call is a return statement's last result.
func (m *marker) returnedCall(ret *ast.ReturnStmt) string {
	if len(ret.Results) == 0 {
		return ""
	}
	call, ok := ret.Results[len(ret.Results)-1].(*ast.CallExpr)
	if !ok {
		return ""
	}
	if name, ok := call.Fun.(*ast.Ident); !ok || !m.locals[name.Name] {
		return goname.Last(call.Fun)
	}
	for n := range ast.Preorder(ret) {
		if other, ok := n.(*ast.CallExpr); ok && other != call {
			return "" // the other call would be taken for the variable's
		}
	}
	return callOfValue
}
