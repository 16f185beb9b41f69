package origin

import (
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/recorder/goname"
)

// function is a declared function that ran, with the literals inside it.
type function struct {
	codepath.Func
	source      []string
	syntax      ast.Node
	file        *token.File
	path        codepath.Path
	assignments []assignment
}

func (f *function) ran(n ast.Node) bool { return f.path.Ran(f.File, f.line(n.Pos())) }

func (f *function) line(at token.Pos) int { return f.First + f.file.Line(at) - 1 }

// A use is a place in a statement, with the expressions there that a value comes from.
type use struct {
	in      *function
	node    ast.Node
	parents []ast.Node // outermost first
	values  []ast.Expr
	result  int  // which result of a call with several, or anyResult
	skipped bool // it did not run
}

const anyResult = -1

// with returns the same place with other expressions.
func (u use) with(values ...ast.Expr) use {
	u.values, u.result = values, anyResult
	return u
}

// An assignment sets a variable or a field.
type assignment struct {
	use
	target []string // see pathOf; the first name is "" for a key in a literal
	scope  ast.Node // of a variable that it declares, or nil
}

// index holds the statements of the functions that ran.
type index struct {
	functions []*function
	returns   map[string][]use // by the name of their function
	calls     map[string][]use // by the name of the callee

	skippedCalls []use
}

// newIndex also returns the number of functions for which source returned no usable lines.
func newIndex(path codepath.Path, source func(codepath.Func) []string) (x index, missing int) {
	x = index{returns: map[string][]use{}, calls: map[string][]use{}}
	for _, b := range path.Blocks {
		if b.Index == 0 && !isNested(path, b.Func) && !x.add(path, b.Func, source(b.Func)) {
			missing++
		}
	}
	return x, missing
}

func isNested(path codepath.Path, f codepath.Func) bool {
	return slices.ContainsFunc(path.Blocks, func(b codepath.Block) bool {
		return b.Func.First < f.First && f.End <= b.Func.End && b.Func.File == f.File
	})
}

// add reports whether the source is that of a whole function.
func (x *index) add(path codepath.Path, ran codepath.Func, source []string) bool {
	positions := token.NewFileSet()
	file, err := parser.ParseFile(positions, "", "package p;"+declaration(strings.Join(source, "\n")), parser.SkipObjectResolution)
	if err != nil || len(file.Decls) == 0 {
		return false
	}
	f := &function{Func: ran, source: source, syntax: file.Decls[0], file: positions.File(file.Pos()), path: path}
	x.functions = append(x.functions, f)
	ast.PreorderStack(file.Decls[0], nil, func(n ast.Node, parents []ast.Node) bool {
		switch n.(type) {
		case *ast.AssignStmt, *ast.ValueSpec, *ast.IncDecStmt, *ast.RangeStmt, *ast.KeyValueExpr, *ast.CallExpr, *ast.ReturnStmt:
			if ran := f.ran(n); ran || !path.Truncated { // a truncated path does not show what was skipped
				x.note(use{in: f, node: n, parents: slices.Clone(parents), result: anyResult, skipped: !ran})
			}
		}
		return true
	})
	return true
}

// declaration returns a function's lines as a declaration. A literal can run without the function around it.
func declaration(source string) string {
	start := strings.Index(source, "func(")
	if strings.HasPrefix(source, "func ") || start < 0 || strings.Contains(source[:start], "\n") {
		return source
	}
	literal := source[start:]
	return "var _ = " + literal[:strings.LastIndexByte(literal, '}')+1]
}

func (x *index) note(u use) {
	switch n := u.node.(type) {
	case *ast.AssignStmt:
		for i, left := range n.Lhs {
			u.assignResult(left, n.Rhs, i, len(n.Lhs), n.Tok == token.DEFINE)
		}
	case *ast.ValueSpec:
		for i, name := range n.Names {
			u.assignResult(name, n.Values, i, len(n.Names), true)
		}
	case *ast.IncDecStmt:
		u.assign(pathOf(n.X), nil)
	case *ast.RangeStmt:
		u.with(n.X).assign(pathOf(n.Key), n)
		u.with(n.X).assign(pathOf(n.Value), n)
	case *ast.KeyValueExpr:
		if literal, ok := u.parents[len(u.parents)-1].(*ast.CompositeLit); ok && slices.Contains(keyTypes, nameOf(literal.Type)) {
			return
		}
		target := []string{""}
		for _, outer := range append(u.parents, n) {
			if pair, ok := outer.(*ast.KeyValueExpr); ok {
				target = append(target, nameOf(pair.Key))
			}
		}
		u.with(n.Value).assign(target, nil)
	case *ast.CallExpr:
		x.noteCall(u.with(n.Args...), n)
	case *ast.ReturnStmt:
		name, signature := u.enclosing(len(u.parents))
		if u.values = n.Results; len(n.Results) == 0 {
			u.values = namesIn(signature.Results)
		}
		if !u.skipped {
			x.returns[name] = append(x.returns[name], u)
		}
	}
}

// keyTypes name an object, so their Name and Namespace are not the fields of one.
var keyTypes = []string{"NamespacedName", "ObjectKey"}

// setters holds the field that a function of apimachinery or controller-runtime changes in its argument.
var setters = map[string]string{
	"AddFinalizer": "finalizers", "RemoveFinalizer": "finalizers",
	"SetControllerReference": "ownerReferences", "SetOwnerReference": "ownerReferences", "RemoveOwnerReference": "ownerReferences",
	"SetMetaDataAnnotation": "annotations", "SetMetaDataLabel": "labels",
}

// reader matches the names of the functions that usually take the address of a field only to read it.
var reader = regexp.MustCompile(`^(?i:is|has|get|find|contains)[A-Z]|Equal$`)

// noteCall also takes these for assignments: WithX, SetX, a setter, a change to a map, and an argument such as
// &object.Status.Conditions.
func (x *index) noteCall(u use, call *ast.CallExpr) {
	name := nameOf(call.Fun)
	if u.skipped {
		x.skippedCalls = append(x.skippedCalls, u)
	} else {
		x.calls[name] = append(x.calls[name], u)
	}
	if changesMap := name == "delete" || name == "Copy"; changesMap && len(call.Args) == 2 {
		u.assign(pathOf(call.Args[0]), nil)
	}
	if field := setters[name]; field != "" {
		u.assign([]string{"", "metadata", field}, nil)
		return
	}
	for _, argument := range call.Args {
		if address, ok := argument.(*ast.UnaryExpr); ok && address.Op == token.AND {
			if target := pathOf(address.X); len(target) == 1 || !reader.MatchString(name) {
				u.assign(target, nil)
			}
		}
	}
	method, isMethod := call.Fun.(*ast.SelectorExpr)
	if field := strings.TrimPrefix(strings.TrimPrefix(name, "With"), "Set"); isMethod && field != name {
		u.node = method.Sel // a chain of calls spans lines
		u.assign([]string{"", field}, nil)
	}
}

func (u use) assign(target []string, scope ast.Node) {
	if len(target) > 0 {
		u.in.assignments = append(u.in.assignments, assignment{u, target, scope})
	}
}

// assignResult notes the i-th of the n targets of a statement.
func (u use) assignResult(left ast.Expr, right []ast.Expr, i, n int, declares bool) {
	if len(right) == n {
		u.values = right[i : i+1]
	} else {
		u.values, u.result = right, i
	}
	var scope ast.Node
	for _, parent := range u.parents {
		_, isStatement := parent.(ast.Stmt)
		if _, isDeclaration := parent.(*ast.DeclStmt); declares && isStatement && !isDeclaration {
			scope = parent
		}
	}
	u.assign(pathOf(left), scope)
}

// enclosing returns the innermost function among the first n parents. A literal has the name of its variable, or "".
func (u use) enclosing(n int) (name string, signature *ast.FuncType) {
	for i, parent := range slices.Backward(u.parents[:n]) {
		switch f := parent.(type) {
		case *ast.FuncDecl:
			return f.Name.Name, f.Type
		case *ast.FuncLit:
			if assigned, ok := u.parents[i-1].(*ast.AssignStmt); ok {
				name = nameOf(assigned.Lhs[0])
			}
			return name, f.Type
		}
	}
	return "", &ast.FuncType{}
}

func namesIn(fields *ast.FieldList) (names []ast.Expr) {
	for i := 0; fields != nil && i < len(fields.List); i++ {
		for _, name := range fields.List[i].Names {
			names = append(names, name)
		}
	}
	return names
}

// pathOf returns a variable and the fields that an expression selects from it, without indexes, or nil.
func pathOf(e ast.Expr) []string {
	switch e := ast.Unparen(e).(type) {
	case *ast.Ident:
		return []string{e.Name}
	case *ast.StarExpr:
		return pathOf(e.X)
	case *ast.IndexExpr:
		return pathOf(e.X)
	case *ast.SelectorExpr:
		if path := pathOf(e.X); path != nil {
			return append(path, e.Sel.Name)
		}
	}
	return nil
}

// nameOf returns the last name in an expression, the text of a literal, or "".
func nameOf(e ast.Expr) string {
	if literal, ok := e.(*ast.BasicLit); ok {
		return strings.Trim(literal.Value, `"`)
	}
	return goname.Last(e)
}
