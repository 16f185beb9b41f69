package origin

import (
	"go/ast"
	"go/token"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
)

const (
	maxExits         = 3 // the nearest ones before a statement
	maxDecisions     = 6 // conditions
	maxDecisionLines = 32

	// MaxInputs limits the lines behind one decision.
	MaxInputs = 12
)

// Outcome holds the lines that Decisions explains.
type Outcome struct {
	Reached []trace.Frame // calls and returns, innermost first
	Guards  []trace.Frame // branches
	Results []trace.Frame // returns whose values matter too
	Fields  []string      // that a write changed, whose values matter too
}

// Decisions returns the conditions that led to an outcome, and then the statements that computed them,
// in the same order. It passes over error checks.
func Decisions(path codepath.Path, outcome Outcome, source func(codepath.Func) []string) []Line {
	s := &search{shown: map[Line]bool{}}
	s.index, _ = newIndex(path, source)
	var entered, passed []use
	for _, frame := range outcome.Reached {
		u := s.useAt(frame, startOfAction)
		entered = append(entered, u.branchesAround()...)
		passed = append(passed, u.exitsBefore()...)
	}
	for _, frame := range outcome.Guards {
		if u := s.useAt(frame, startOfBranch); u.node != nil {
			if condition, _ := decision(u.in, append(u.parents, u.node)); !condition.checksError() {
				entered = append(entered, condition)
			}
		}
	}
	// A loop comes first, because it chose the object, and the conditions inside it only let that object pass.
	loops := slices.DeleteFunc(slices.Clone(entered), func(u use) bool { return !u.isLoop() })
	var roots []use
	for _, u := range slices.Concat(loops, slices.DeleteFunc(entered, use.isLoop), passed) {
		if len(s.lines) < maxDecisions {
			s.show(u.in, u.in.line(u.node.Pos()), Decides)
			roots = append(roots, u)
		}
	}
	for _, frame := range outcome.Results {
		u := s.useAt(frame, startOfAction)
		if statement, ok := u.node.(*ast.ReturnStmt); ok {
			roots = append(roots, u.with(statement.Results...))
		}
	}
	for _, field := range outcome.Fields {
		roots = append(roots, s.assignmentsTo(Names(field))...)
	}
	for _, u := range roots {
		s.showInputs(u)
	}
	return s.lines
}

// assignmentsTo returns the assignments that ran and whose targets have all the names of a field.
func (x *index) assignmentsTo(names []string) (found []use) {
	for _, f := range x.functions {
		for _, a := range f.assignments {
			isField := len(names) > 0 && len(a.target) > 1 && mentions(a.target, names) == len(names)
			if isField && !a.skipped {
				found = append(found, a.use)
			}
		}
	}
	return found
}

// showInputs adds the nearest statements behind one use. Each has its own limit, so that many shallow conditions do
// not hide the function behind a deep one.
func (s *search) showInputs(root use) {
	s.queue, s.seen = nil, map[visit]bool{}
	s.push(root)
	limit := min(len(s.lines)+MaxInputs, maxDecisionLines)
	for i := 0; i < len(s.queue) && len(s.lines) < limit; i++ {
		u := s.queue[i]
		s.show(u.in, u.in.line(u.node.Pos()), Input)
		s.follow(u)
	}
}

// startOfAction returns the position that a stack has for a call or a return, or else token.NoPos.
func startOfAction(n ast.Node) token.Pos {
	switch n := n.(type) {
	case *ast.CallExpr:
		return n.Lparen
	case *ast.ReturnStmt:
		return n.Pos()
	}
	return token.NoPos
}

func startOfBranch(n ast.Node) token.Pos {
	if condition, ok := decision(nil, []ast.Node{n}); ok {
		return condition.node.Pos()
	}
	return token.NoPos
}

// useAt returns the first node whose start is on a line. It has no parents if there is none.
func (x *index) useAt(line trace.Frame, start func(ast.Node) token.Pos) (found use) {
	for _, f := range x.functions {
		if f.File != line.File || line.Line < f.First || line.Line > f.End {
			continue
		}
		ast.PreorderStack(f.syntax, nil, func(n ast.Node, parents []ast.Node) bool {
			at := start(n)
			if found.node == nil && at.IsValid() && f.line(at) == line.Line {
				found = use{in: f, node: n, parents: slices.Clone(parents)}
			}
			return found.node == nil
		})
	}
	return found
}

// branchesAround returns the conditions of the branches whose bodies hold a use, innermost first.
func (u use) branchesAround() (conditions []use) {
	for i, parent := range slices.Backward(u.parents) {
		condition, ok := decision(u.in, u.parents[:i+1])
		_, isSwitch := parent.(*ast.SwitchStmt) // its case stands for it
		inHeader := slices.ContainsFunc(condition.values, func(e ast.Expr) bool { return u.node.Pos() < e.End() })
		if ok && !isSwitch && !inHeader {
			conditions = append(conditions, condition)
		}
	}
	return slices.DeleteFunc(conditions, use.checksError)
}

// exitsBefore returns the conditions that could have left a block before it reached a use, nearest first.
func (u use) exitsBefore() (conditions []use) {
	if len(u.parents) == 0 {
		return nil
	}
	ast.PreorderStack(u.parents[0], nil, func(n ast.Node, parents []ast.Node) bool {
		exit := use{in: u.in, node: n, parents: parents}
		leaves := false
		switch n.(type) {
		case *ast.FuncLit:
			return slices.Contains(u.parents, n)
		case *ast.ReturnStmt:
			leaves = true
		case *ast.BranchStmt:
			leaves = slices.Contains(u.parents, ast.Node(exit.loop()))
		}
		if leaves && n.End() <= u.node.Pos() {
			exit.parents = slices.Clone(parents)
			if condition, ok := exit.lastTested(); ok && !condition.checksError() {
				conditions = append(conditions, condition)
			}
		}
		return n.Pos() < u.node.Pos()
	})
	slices.Reverse(conditions)
	conditions = slices.CompactFunc(conditions, func(a, b use) bool { return a.node == b.node })
	return conditions[:min(len(conditions), maxExits)]
}

// lastTested returns the innermost condition around a use that ran, if there is one.
func (u use) lastTested() (use, bool) {
	for i, parent := range slices.Backward(u.parents) {
		if clause, isCase := parent.(*ast.CaseClause); isCase && len(clause.List) > 0 && !isValueSwitch(u.parents[i-2]) {
			parent = u.parents[i-2] // a case counts as having run only if it was chosen
		}
		if condition, ok := decision(u.in, u.parents[:i+1]); ok && u.in.ran(parent) {
			return condition, true
		}
	}
	return use{}, false
}

func (u use) isLoop() bool {
	switch u.node.(type) {
	case *ast.ForStmt, *ast.RangeStmt:
		return true
	}
	return false
}

func isValueSwitch(n ast.Node) bool {
	statement, ok := n.(*ast.SwitchStmt)
	return ok && statement.Tag != nil
}

// checksError reports whether a condition only compares an error with nil.
func (u use) checksError() bool {
	comparison, ok := u.node.(*ast.BinaryExpr)
	return ok && nameOf(comparison.Y) == "nil" && strings.HasSuffix(strings.ToLower(nameOf(comparison.X)), "err")
}
