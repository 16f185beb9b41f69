package script

import (
	"regexp"
	"strings"
)

var (
	goWrite   = regexp.MustCompile(`^r\.(?:Status\(\)\.)?(?:Update|Patch|Delete)\(ctx,`)
	ifWithErr = regexp.MustCompile(`^if err ?(:?=) ?([^=;][^;]*); *(.+)`)
)

// statements reads one statement, or the two of Go's "if err := CALL; CONDITION {".
func (p *parser) statements() []*Stmt {
	if goWrite.MatchString(p.rest) {
		p.program.UncheckedWrites = append(p.program.UncheckedWrites, p.line)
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

// onlyReturnsErr reports whether s is "if err != nil { return err }", which a call without try does itself.
func onlyReturnsErr(s *Stmt) bool {
	return s.X.Op == "err" && s.Else == nil && len(s.Body) == 1 && s.Body[0].Result == Result{Err: true}
}
