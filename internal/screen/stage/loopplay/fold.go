package loopplay

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/controlloop/gocode"
)

// maxOpenChecks is the most error checks that a controller can have and still be shown without folds.
const maxOpenChecks = 2

// Folds is the set of error checks that the user has opened. It is a string so that it can be part of a cache key.
type Folds string

// foldKey includes the call, because another controller has another call on the same line.
func foldKey(line gocode.ShownLine) string {
	return "\t" + strconv.Itoa(cmp.Or(line.Number, line.OldNumber)) + strings.TrimSpace(line.Check[0]) + "\n"
}

// Toggle returns the set with a line's error check added or removed.
func (f Folds) Toggle(line gocode.ShownLine) Folds {
	if line.Check == nil {
		return f
	}
	if before, after, found := strings.Cut(string(f), foldKey(line)); found {
		return Folds(before + after)
	}
	return f + Folds(foldKey(line))
}

// Unfold opens the error checks that the user has opened, and those that run or that the diff is about, which
// the user cannot close. It changes the indexes of Lines.
func (c *Code) Unfold(opened Folds, running gocode.Range) {
	lines := make([]gocode.ShownLine, 0, len(c.Lines))
	for i, line := range c.Lines {
		number := c.Running(i)
		runs := number != 0 && number >= running.First && number <= running.Last
		switch {
		case line.Folded && (runs || c.changesCheck(line)):
			lines = append(lines, withoutFolds(c.Lines[i:i+1])...)
		case line.Folded && strings.Contains(string(opened), foldKey(line)):
			lines = append(lines, line.Unfold()...)
		default:
			lines = append(lines, line)
		}
	}
	c.Lines = lines
}

// changesCheck reports whether the diff keeps a folded line's call and changes how its error is handled.
func (c *Code) changesCheck(line gocode.ShownLine) bool {
	return slices.ContainsFunc(c.Lines, func(other gocode.ShownLine) bool {
		replaces := line.OldNumber == 0 && other.Number == 0
		isReplaced := line.Number == 0 && other.OldNumber == 0
		return (replaces || isReplaced) && strings.HasSuffix(other.Text, "= "+strings.TrimSpace(line.Text))
	})
}

// withoutFolds returns the lines with each error check as ordinary lines.
func withoutFolds(lines []gocode.ShownLine) (plain []gocode.ShownLine) {
	for _, line := range lines {
		if !line.Folded {
			plain = append(plain, line)
			continue
		}
		check := line.Unfold()
		check[0].Check = nil
		plain = append(plain, check...)
	}
	return plain
}

func countFolded(lines []gocode.ShownLine) (n int) {
	for _, line := range lines {
		if line.Folded {
			n++
		}
	}
	return n
}

// HasFolds reports whether any error check is folded.
func (c *Code) HasFolds() bool { return countFolded(c.Lines) > 0 }
