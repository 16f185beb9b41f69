package script

import (
	"regexp"
	"strings"
)

var (
	goWrite   = regexp.MustCompile(`^r\.(?:Status\(\)\.)?(?:Update|Patch|Delete)\(ctx,`)
	ifWithErr = regexp.MustCompile(`^if err ?(:?=) ?([^=;][^;]*); *(.+)`)

	returnsCall   = regexp.MustCompile(`^return (?:ctrl|reconcile)\.Result\{\}, *((?:r\.|client\.Ignore).+)`)
	ignoresReason = regexp.MustCompile(`^client\.Ignore(NotFound|AlreadyExists)\((.+)\)$`)
)

// UncheckedWrites returns the numbers of the lines that are bare Go calls of a write. The simulator returns
// such a call's error, whereas Go would discard it.
func UncheckedWrites(source string) (lines []int) {
	for i, line := range strings.Split(source, "\n") {
		if goWrite.MatchString(strings.TrimSpace(line)) {
			lines = append(lines, i+1)
		}
	}
	return lines
}

// statements reads one statement, or a line of Go that stands for several, such as "if err := CALL; CONDITION {".
func (p *parser) statements() []*Stmt {
	if m := returnsCall.FindStringSubmatch(p.rest); m != nil {
		return p.returnOf(m[1])
	}
	m := ifWithErr.FindStringSubmatch(p.rest)
	if m == nil {
		return []*Stmt{p.statement()}
	}
	declares, callText, condition := m[1] == ":=", strings.TrimSpace(m[2]), m[3]
	if !goWrite.MatchString(callText) {
		p.fail("an if can call only r.Update, r.Patch, r.Delete or their Status() forms: put other calls on their own line, as in p = try Get Pod name")
	}
	hasOuterErr := p.tried
	p.rest = "err = " + callText
	call := p.statement()
	p.endLine()
	p.rest = "if " + condition
	check := p.statement()
	if !declares {
		return []*Stmt{call, check}
	}
	p.tried = hasOuterErr
	if onlyReturnsErr(check) {
		call.Try = false
		return []*Stmt{call}
	}
	if hasOuterErr { // the simulator has one err, so the outer value would be lost
		p.line = call.Line
		p.fail("err := hides the err of an earlier call, which is not simulated: remove the colon")
	}
	return []*Stmt{call, check}
}

// returnOf reads the error of a Go return: a write, or client.IgnoreNotFound or IgnoreAlreadyExists of err or a write.
func (p *parser) returnOf(value string) (all []*Stmt) {
	ignored := ""
	if m := ignoresReason.FindStringSubmatch(value); m != nil {
		ignored, value = m[1], m[2]
	}
	if value != "err" {
		if !goWrite.MatchString(value) {
			p.fail("a return can call only r.Update, r.Patch, r.Delete or their Status() forms: put other calls on their own line, as in p = try Get Pod name")
		}
		p.rest = value
		call := p.statement()
		call.Try = ignored != ""
		all = append(all, call)
	} else {
		p.needsTry(value)
		p.rest = ""
	}
	success := &Stmt{Line: p.line, Op: Return}
	if ignored == "" {
		return append(all, success)
	}
	check := &Stmt{Line: p.line, Op: If, X: &Expr{Op: ignored, Type: Bool}, Body: []*Stmt{success}}
	return append(all, check, &Stmt{Line: p.line, Op: Return, Result: Result{Err: true}})
}

// onlyReturnsErr reports whether s is "if err != nil { return err }", which a call without try does itself.
func onlyReturnsErr(s *Stmt) bool {
	return s.X.Op == "err" && s.Else == nil && len(s.Body) == 1 && s.Body[0].Result == Result{Err: true}
}
