package story

import (
	"slices"
	"strings"
)

const (
	// StatementsBeforeFailure is how many lines before a mark the story of a test shows, if it has the room.
	StatementsBeforeFailure = 10

	maxSkippedBody    = 8 // the lines of a body that Statements keeps although it did not run
	linesBeforeBranch = 2 // the source lines that lead up to a mark which is not a main one
)

// IsNearMark reports whether the i-th of a function's Statements is marked, leads up to a mark, is in the arguments
// of a marked call, or opens a branch around such a statement. Before is how many statements lead up to a main mark,
// and how many of its arguments follow it.
func IsNearMark(statements []Line, i, before int) bool {
	for j, end := i, endOfBranch(statements, i); j < end; j++ {
		if leadsToMark(statements, j, before) {
			return true
		}
	}
	return false
}

// endOfBranch returns the index after the bodies of the i-th statement, or i+1 if it is no branch.
func endOfBranch(statements []Line, i int) int {
	end, depth := i+1, indent(statements[i])
	clauses, isBranch := clausesOf[keyword(statements[i])]
	for ; isBranch && end < len(statements); end++ {
		next := statements[end]
		isClause := indent(next) == depth && slices.Contains(clauses, keyword(next))
		if indent(next) <= depth && !isClause {
			break
		}
	}
	return end
}

// clausesOf holds the keywords that open a branch, with those that continue it at the same depth.
var clausesOf = map[string][]string{
	"if": {"else"}, "else": {"else"}, "switch": {"case", "default:"}, "select": {"case", "default:"},
	"for": nil, "case": nil, "default:": nil,
}

func keyword(line Line) string {
	word, _, _ := strings.Cut(strings.TrimLeft(line.Text, " }"), " ")
	return word
}

func leadsToMark(statements []Line, i, before int) bool {
	return isMarkedArgument(statements, i, before) || slices.ContainsFunc(statements[i:min(len(statements), i+1+before)], func(next Line) bool {
		if next.Mark.IsDecision() {
			return next.Number == statements[i].Number
		}
		return next.Mark.IsMain() || next.Mark.Kind != "" && next.Number-statements[i].Number <= linesBeforeBranch
	})
}

// isMarkedArgument reports whether the i-th statement is among the first lines of the arguments of a write, such as
// the function that CreateOrUpdate calls.
func isMarkedArgument(statements []Line, i, limit int) bool {
	depth := indent(statements[i])
	for _, line := range slices.Backward(statements[max(0, i-limit):i]) {
		isOpen := strings.Count(line.Text, "(") > strings.Count(line.Text, ")")
		if line.Mark.isInStack() && isOpen && indent(line) < depth {
			return true
		}
		depth = min(depth, indent(line))
	}
	return false
}

func indent(line Line) int { return len(line.Text) - len(strings.TrimLeft(line.Text, " ")) }

// Statements leaves out a function's declaration, comments and closing brackets, and the lines that did
// not run. With bodies, it keeps the short bodies that a branch skipped, except for error checks.
func Statements(source []Line, bodies bool) (kept []Line) {
	inComment, bodyEnd := false, 0
	for i, line := range source {
		code := strings.TrimLeft(line.Text, " })")
		inComment = inComment || strings.HasPrefix(code, "/*")
		isStatement := i > 0 && code != "" && !inComment && !strings.HasPrefix(code, "//")
		if line.Mark.Kind != "" || (line.Ran || i < bodyEnd) && isStatement {
			kept = append(kept, line)
		}
		if bodies && line.Ran && strings.HasSuffix(code, "{") && !strings.HasSuffix(code, "err != nil {") {
			n := slices.IndexFunc(source[i+1:], func(next Line) bool { return next.Text != "" && indent(next) <= indent(line) })
			if n > 0 && n <= maxSkippedBody && !slices.ContainsFunc(source[i+1:i+1+n], func(next Line) bool { return next.Ran }) {
				bodyEnd = i + 1 + n
			}
		}
		inComment = inComment && !strings.Contains(code, "*/")
	}
	return kept
}
