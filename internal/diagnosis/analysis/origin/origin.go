// Package origin lists the statements that ran and can have computed a field. It starts at the assignments to the
// field's name, and follows their variables, calls and conditions backwards, nearest first. It has neither types nor
// values, so it can list a field of another type with the same name, and it cannot show code that is missing. It also
// finds the assignments and the writes that a branch left out, and the decisions that led to a line.
package origin

import (
	"go/ast"
	"go/token"
	"regexp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
)

const (
	maxValueLines = 6 // of one value that an assignment to the field shows
	maxSkipped    = 4 // assignments to the field that did not run
)

// Role says why a line is listed.
type Role string

// The roles.
const (
	Input   Role = "input"    // it computes a value or a condition
	Sets    Role = "sets"     // it assigns to the field
	Skipped Role = "skipped"  // it would assign to the field, but did not run
	Decides Role = "decision" // it is a condition that led to a line
)

// Line is a line of source code.
type Line struct {
	Func   codepath.Func
	Number int
	Text   string
	Role   Role
}

var listItem = regexp.MustCompile(`\[[^\]]*\]`)

// Names returns the names in a field such as "spec.ports[0].name", in lower case and without items and map keys.
func Names(field string) []string {
	return strings.FieldsFunc(strings.ToLower(listItem.ReplaceAllString(field, "")), func(c rune) bool { return c == '.' })
}

// Of returns the lines behind a field, and the number of functions for which source returned no usable lines. If
// nothing assigns to the field, it starts from the nearest field around it that has an assignment, but not from the
// whole spec or status. Failing that, it takes the name for that of a variable.
func Of(path codepath.Path, field string, source func(codepath.Func) []string) (lines []Line, missing int) {
	s := &search{seen: map[visit]bool{}, shown: map[Line]bool{}}
	s.index, missing = newIndex(path, source)
	names := Names(field)
	if len(names) == 0 {
		return nil, missing
	}
	s.start(names, false)
	for n := len(names) - 1; n > 1 && len(s.lines) == 0; n-- {
		s.start(names[:n], false)
	}
	if len(s.lines) == 0 {
		s.start(names, true)
	}
	for i := 0; i < len(s.queue); i++ {
		u := s.queue[i]
		s.show(u.in, u.in.line(u.node.Pos()), Input)
		s.follow(u)
	}
	return s.lines, missing
}

// search is a breadth-first search over uses.
type search struct {
	index
	queue []use
	seen  map[visit]bool
	lines []Line
	shown map[Line]bool
	skips int // the lines with the role Skipped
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

func (s *search) show(f *function, number int, role Role) {
	line := Line{Func: f.Func, Number: number}
	i := number - f.First
	hasCode := i >= 0 && i < len(f.source) && strings.Trim(f.source[i], " \t\r{}(),") != ""
	if hasCode && !s.shown[line] {
		s.shown[line] = true
		line.Text, line.Role = strings.TrimSpace(f.source[i]), role
		s.lines = append(s.lines, line)
	}
}

// start adds the assignments to the fields or the variables with the last name. Those that mention more of the other
// names come first. Those that did not run come last, with the branch that left them out.
func (s *search) start(names []string, variables bool) {
	byMentions := make([][]assignment, len(names)+1)
	for _, f := range slices.Backward(s.functions) {
		for _, a := range f.assignments {
			if isVariable := len(a.target) == 1; isVariable == variables && strings.EqualFold(a.target[len(a.target)-1], names[len(names)-1]) {
				rank := len(names) - mentions(a.target, names)
				byMentions[rank] = append(byMentions[rank], a)
			}
		}
	}
	var skipped []assignment
	for _, found := range byMentions {
		for _, a := range found {
			if a.skipped {
				skipped = append(skipped, a)
				continue
			}
			s.push(a.use)
			first := a.in.line(a.node.Pos())
			s.show(a.in, first, Sets)
			for line := first + 1; line <= min(a.in.line(a.node.End()), first+maxValueLines-1); line++ {
				s.show(a.in, line, Input)
			}
		}
	}
	for _, a := range skipped {
		if guard, ok := a.guard(); ok && s.skips < maxSkipped {
			s.skips++
			s.push(guard)
			s.show(a.in, a.in.line(a.node.Pos()), Skipped)
		}
	}
}

// mentions counts the names that a target has.
func mentions(target, names []string) (n int) {
	for _, name := range names {
		if slices.ContainsFunc(target, func(its string) bool { return strings.EqualFold(its, name) }) {
			n++
		}
	}
	return n
}

func (s *search) follow(u use) {
	for _, value := range u.values {
		s.followValue(u, value)
	}
	s.followConditions(u)
	if _, returns := u.node.(*ast.ReturnStmt); returns {
		for _, exit := range u.exitsBefore() {
			s.push(exit)
		}
	}
}

func (s *search) followValue(u use, value ast.Expr) {
	ast.Inspect(value, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncLit:
			s.followLiteral(u, n)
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

// followLiteral adds the returns of a function literal that is called in place, or passed to a function.
func (s *search) followLiteral(u use, literal *ast.FuncLit) {
	for _, ret := range s.returns[""] {
		if ret.in == u.in && literal.Pos() < ret.node.Pos() && ret.node.End() < literal.End() {
			s.push(ret)
		}
	}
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
		reaches := inScope && isEarlier && !a.skipped
		if !reaches || !slices.Equal(path[:common], a.target[:common]) {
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
		switch p := parent.(type) {
		case *ast.BlockStmt:
			for _, statement := range p.List {
				if guard, ok := statement.(*ast.IfStmt); ok && guard.End() < u.node.Pos() && leavesIteration(guard.Body) {
					s.push(use{in: u.in, node: guard, parents: u.parents[:i+1]}.with(guard.Cond))
				}
			}
		case *ast.IfStmt:
			if u.node.Pos() <= p.Cond.Pos() {
				continue
			}
			if p.Else != nil && u.node.Pos() > p.Else.Pos() { // without it, the use seems to be in the first branch
				s.show(u.in, u.in.line(p.Else.Pos()), Input)
			}
		}
		if condition, ok := decision(u.in, u.parents[:i+1]); ok {
			s.push(condition)
			return
		}
	}
}

func leavesIteration(body *ast.BlockStmt) bool {
	return slices.ContainsFunc(body.List, func(statement ast.Stmt) bool {
		branch, ok := statement.(*ast.BranchStmt)
		return ok && (branch.Tok == token.CONTINUE || branch.Tok == token.BREAK)
	})
}
