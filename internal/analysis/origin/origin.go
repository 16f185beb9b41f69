// Package origin lists the statements that ran and can have computed a field. It starts at the assignments to the
// field's name, and follows their variables, calls and conditions backwards, nearest first. It has neither types nor
// values, so it can list a field of another type with the same name, and it cannot show code that is missing.
package origin

import (
	"go/ast"
	"go/token"
	"regexp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/analysis/codepath"
)

// maxValueLines limits the lines of one value that an assignment to the field shows.
const maxValueLines = 6

// Line is a line of source code.
type Line struct {
	Func   codepath.Func
	Number int
	Text   string
	Sets   bool // it assigns to the field
}

var listItem = regexp.MustCompile(`\[[^\]]*\]`)

// Names returns the names in a field such as "spec.ports[0].name", in lower case and without items and map keys.
func Names(field string) []string {
	return strings.FieldsFunc(strings.ToLower(listItem.ReplaceAllString(field, "")), func(c rune) bool { return c == '.' })
}

// Of returns the lines behind a field, and the number of functions for which source returned no usable lines. If
// nothing assigns to the field, it starts from the nearest field around it that has an assignment.
func Of(path codepath.Path, field string, source func(codepath.Func) []string) (lines []Line, missing int) {
	s := &search{index: index{returns: map[string][]use{}, calls: map[string][]use{}}, seen: map[visit]bool{}, shown: map[Line]bool{}}
	for _, b := range path.Blocks {
		if b.Index == 0 && !isNested(path, b.Func) && !s.add(path, b.Func, source(b.Func)) {
			missing++
		}
	}
	for names := Names(field); len(names) > 0 && len(s.queue) == 0; names = names[:len(names)-1] {
		s.start(names)
	}
	for i := 0; i < len(s.queue); i++ {
		u := s.queue[i]
		s.show(u.in, u.in.line(u.node.Pos()), false)
		s.follow(u)
	}
	return s.lines, missing
}

func isNested(path codepath.Path, f codepath.Func) bool {
	return slices.ContainsFunc(path.Blocks, func(b codepath.Block) bool {
		return b.Func.First < f.First && f.End <= b.Func.End && b.Func.File == f.File
	})
}

// search is a breadth-first search over uses.
type search struct {
	index
	queue []use
	seen  map[visit]bool
	lines []Line
	shown map[Line]bool
}

type visit struct {
	node, value ast.Node
	result      int
}

func (s *search) push(u use) {
	v := visit{node: u.node, result: u.result}
	if len(u.values) > 0 {
		v.value = u.values[0]
	}
	if !s.seen[v] {
		s.seen[v], s.queue = true, append(s.queue, u)
	}
}

func (s *search) show(f *function, number int, sets bool) {
	line := Line{Func: f.Func, Number: number}
	if i := number - f.First; i >= 0 && i < len(f.source) && !s.shown[line] && strings.Trim(f.source[i], " \t\r{}(),") != "" {
		s.shown[line] = true
		line.Text, line.Sets = strings.TrimSpace(f.source[i]), sets
		s.lines = append(s.lines, line)
	}
}

// start adds the assignments to the last name. Those that mention more of the other names come first.
func (s *search) start(names []string) {
	var found []assignment
	for _, f := range slices.Backward(s.functions) {
		for _, a := range f.assignments {
			if len(a.target) > 1 && strings.EqualFold(a.target[len(a.target)-1], names[len(names)-1]) {
				found = append(found, a)
			}
		}
	}
	mentions := func(a assignment) (n int) {
		for _, name := range a.target {
			if slices.Contains(names, strings.ToLower(name)) {
				n++
			}
		}
		return n
	}
	slices.SortStableFunc(found, func(a, b assignment) int { return mentions(b) - mentions(a) })
	for _, a := range found {
		s.push(a.use)
		first := a.in.line(a.node.Pos())
		for line := first; line <= min(a.in.line(a.node.End()), first+maxValueLines-1); line++ {
			s.show(a.in, line, line == first)
		}
	}
}

func (s *search) follow(u use) {
	for _, value := range u.values {
		s.followValue(u, value)
	}
	s.followConditions(u)
}

func (s *search) followValue(u use, value ast.Expr) {
	ast.Inspect(value, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncLit:
			return false
		case *ast.KeyValueExpr:
			s.followValue(u, n.Value)
			return false
		case *ast.CallExpr:
			return !s.followCall(u, n) // the arguments of a known function count only where it uses them
		case ast.Expr:
			if path := pathOf(n); path != nil {
				s.followVariable(u, path)
				return false
			}
		}
		return true
	})
}

// followCall adds the returns of the callee, and reports whether it ran any.
func (s *search) followCall(u use, call *ast.CallExpr) bool {
	name := nameOf(call.Fun)
	if name == "" {
		return false
	}
	for _, ret := range s.returns[name] {
		switch {
		case u.result == anyResult || call != u.values[0]:
		case len(ret.values) == 1:
			ret.result = u.result
		case u.result < len(ret.values):
			ret = ret.with(ret.values[u.result])
		}
		s.push(ret)
	}
	return len(s.returns[name]) > 0
}

// followVariable adds the assignments that can reach a use, latest first, and the arguments for a parameter.
func (s *search) followVariable(u use, path []string) {
	if path[0] == "ctx" || path[0] == "_" {
		return
	}
	for _, a := range slices.Backward(u.in.assignments) {
		common := min(len(path), len(a.target))
		inScope := a.scope == nil || slices.Contains(u.parents, a.scope)
		sharesLoop := a.loop() != nil && a.loop() == u.loop() && a.scope == nil
		isEarlier := a.node.Pos() < u.node.Pos() || sharesLoop
		if !slices.Equal(path[:common], a.target[:common]) || !inScope || !isEarlier {
			continue
		}
		s.push(a.use)
		if a.scope != nil { // it hides all earlier values
			return
		}
	}
	for n := len(u.parents); n > 0; n-- {
		name, signature := u.enclosing(n)
		i := slices.IndexFunc(namesIn(signature.Params), func(e ast.Expr) bool { return nameOf(e) == path[0] })
		if i < 0 {
			continue
		}
		for _, call := range s.calls[name] {
			if name != "" && i < len(call.values) {
				s.push(call.with(call.values[i]))
			}
		}
		return
	}
}

// loop returns the body of the innermost loop around a use, or nil.
func (u use) loop() *ast.BlockStmt {
	for _, parent := range slices.Backward(u.parents) {
		switch loop := parent.(type) {
		case *ast.ForStmt:
			return loop.Body
		case *ast.RangeStmt:
			return loop.Body
		}
	}
	return nil
}

// followConditions adds the innermost decision around a use, and the earlier ones in its loop that can skip it.
func (s *search) followConditions(u use) {
	for i, parent := range slices.Backward(u.parents) {
		decision := use{in: u.in, node: parent, parents: u.parents[:i]}
		switch p := parent.(type) {
		case *ast.BlockStmt:
			for _, statement := range p.List {
				if guard, ok := statement.(*ast.IfStmt); ok && guard.End() < u.node.Pos() && leavesIteration(guard.Body) {
					s.push(use{in: u.in, node: guard, parents: u.parents[:i+1]}.with(guard.Cond))
				}
			}
			continue
		case *ast.IfStmt:
			decision.node, decision.parents = p.Cond, u.parents[:i+1] // after the variables that it declares
			if u.node.Pos() <= p.Cond.Pos() {
				continue
			}
			s.push(decision.with(p.Cond))
		case *ast.CaseClause:
			s.push(decision.with(p.List...))
		case *ast.SwitchStmt:
			s.pushIfSet(decision, p.Tag)
		case *ast.ForStmt:
			s.pushIfSet(decision, p.Cond)
		case *ast.RangeStmt:
			s.push(decision.with(p.X))
		default:
			continue
		}
		return
	}
}

func (s *search) pushIfSet(u use, value ast.Expr) {
	if value != nil {
		u = u.with(value)
	}
	s.push(u)
}

func leavesIteration(body *ast.BlockStmt) bool {
	return slices.ContainsFunc(body.List, func(statement ast.Stmt) bool {
		branch, ok := statement.(*ast.BranchStmt)
		return ok && (branch.Tok == token.CONTINUE || branch.Tok == token.BREAK)
	})
}
