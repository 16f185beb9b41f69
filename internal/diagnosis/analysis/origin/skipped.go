package origin

import (
	"go/ast"
	"go/token"
	"regexp"
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
)

// Skip is a call that did not run, in a function that did.
type Skip struct {
	Func  codepath.Func
	Guard int // the line of the branch that left the call out
	Line  int
	Call  string // the name of the callee
	Text  string // the source of Line

	AfterError bool // the call is inside an "if err != nil"
}

// writer matches the names of the functions that usually write to the API server.
var writer = regexp.MustCompile(`^(?i:create|update|patch|apply|delete|remove|ensure|reconcile|sync)`)

// SkippedWrites returns the calls that a path left out and that can write, judged by their names. They are in the
// order of their functions' first run.
func SkippedWrites(path codepath.Path, source func(codepath.Func) []string) (skips []Skip) {
	x, _ := newIndex(path, source)
	for _, u := range x.skippedCalls {
		call := u.node.(*ast.CallExpr)
		if guard, ok := u.guard(); ok && canWrite(call) {
			line := u.in.line(u.node.Pos())
			afterError := slices.ContainsFunc(u.parents, func(parent ast.Node) bool { return handlesError(parent, call) })
			skips = append(skips, Skip{u.in.Func, u.in.line(guard.node.Pos()), line, nameOf(call.Fun), u.in.source[line-u.in.First], afterError})
		}
	}
	return skips
}

// canWrite reports whether a call is a client's write, or passes a context to a function with the name of a write.
func canWrite(call *ast.CallExpr) bool {
	name := nameOf(call.Fun)
	isContext := func(argument ast.Expr) bool {
		if inner, ok := argument.(*ast.CallExpr); ok {
			argument = inner.Fun
		}
		return slices.Contains([]string{"ctx", "TODO", "Background"}, nameOf(argument))
	}
	isClientMethod := slices.Contains([]string{"Create", "Update", "Patch"}, name) // caches and maps have a Delete too
	return isClientMethod || writer.MatchString(name) && slices.ContainsFunc(call.Args, isContext)
}

// guard returns the decision that kept a use from running: a branch around it, or an earlier one that left the block.
// It reports false if there is none, or if the use only handles an error that did not happen.
func (u use) guard() (use, bool) {
	for i, parent := range slices.Backward(u.parents) {
		switch p := parent.(type) {
		case *ast.FuncLit, *ast.FuncDecl:
			return use{}, false
		case *ast.BlockStmt, *ast.CaseClause:
			if earlier := u.lastThatRanIn(p); earlier != nil {
				return decision(u.in, append(slices.Clone(u.parents[:i+1]), earlier))
			}
		case *ast.IfStmt, *ast.SwitchStmt, *ast.ForStmt, *ast.RangeStmt:
			if u.in.ran(p) {
				guard, _ := decision(u.in, u.parents[:i+1])
				return guard, !handlesError(p, u.node)
			}
		}
	}
	return use{}, false
}

// lastThatRanIn returns the last statement of a block or a case that ran before a use, or nil.
func (u use) lastThatRanIn(parent ast.Node) (last ast.Node) {
	var statements []ast.Stmt
	if block, ok := parent.(*ast.BlockStmt); ok {
		statements = block.List
	} else {
		statements = parent.(*ast.CaseClause).Body
	}
	for _, statement := range statements {
		_, isCase := statement.(*ast.CaseClause)
		if !isCase && statement.End() <= u.node.Pos() && u.in.ran(statement) {
			last = statement
		}
	}
	return last
}

// handlesError reports whether a node is in the body of "if err != nil".
func handlesError(branch, node ast.Node) bool {
	check, ok := branch.(*ast.IfStmt)
	if !ok || node.Pos() < check.Body.Pos() || node.Pos() > check.Body.End() {
		return false
	}
	comparison, ok := check.Cond.(*ast.BinaryExpr)
	return ok && nameOf(comparison.X) == "err" && comparison.Op == token.NEQ
}

// decision returns the use of the condition of the last node of a stack. It reports false if that is no branch.
func decision(in *function, stack []ast.Node) (use, bool) {
	last := len(stack) - 1
	u := use{in: in, node: stack[last], parents: stack[:last], result: anyResult}
	var condition ast.Expr
	switch n := u.node.(type) {
	case *ast.IfStmt:
		u.node, u.parents, condition = n.Cond, stack, n.Cond // after the variables that it declares
	case *ast.CaseClause:
		return u.with(n.List...), true
	case *ast.SwitchStmt:
		condition = n.Tag
	case *ast.ForStmt:
		condition = n.Cond
	case *ast.RangeStmt:
		condition = n.X
	default:
		return u, false
	}
	if condition != nil {
		u = u.with(condition)
	}
	return u, true
}
