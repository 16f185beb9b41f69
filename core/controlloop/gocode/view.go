package gocode

import (
	"slices"
	"strings"
)

// ShownLine is a line of a listing as a code pane shows it.
type ShownLine struct {
	Text      string
	Number    int  // in the listing; 0 for a line that a diff removes
	OldNumber int  // in the listing that a diff starts from; 0 for a line that it adds
	Folded    bool // the call's error check is left out
	// Check is the call with its error check, one element per line. It is nil if the line cannot be folded.
	Check []string
}

// Unfold returns the lines that a folded line stands for. The first keeps Check.
func (l ShownLine) Unfold() []ShownLine {
	lines := make([]ShownLine, len(l.Check))
	for i, text := range l.Check {
		lines[i].Text = text
		if l.Number != 0 {
			lines[i].Number = l.Number + i
		}
		if l.OldNumber != 0 {
			lines[i].OldNumber = l.OldNumber + i
		}
	}
	lines[0].Check = l.Check
	return lines
}

// Show returns the listing's lines. With fold, it reduces each check that only returns the error to
// its call, and leaves out the reconciler's type and the helper functions.
func (l *Listing) Show(fold bool) (lines []ShownLine) {
	for i := 0; i < len(l.Lines); i++ {
		line := ShownLine{Text: strings.TrimRight(l.Lines[i].Text, "\t"), Number: i + 1, OldNumber: i + 1}
		if fold && strings.HasPrefix(line.Text, "type ") {
			return lines[:len(lines)-1] // without the blank line above
		}
		if call, ok := l.checkedCall(i); ok && fold {
			line.Text, line.Folded = call, true
			line.Check = []string{l.Lines[i].Text, l.Lines[i+1].Text, l.Lines[i+2].Text}
			i += 2
		}
		lines = append(lines, line)
	}
	return lines
}

// checkedCall returns the indented call if the three lines from index i only call it and return its error.
func (l *Listing) checkedCall(i int) (string, bool) {
	indent, rest, isCheck := strings.Cut(l.Lines[i].Text, "if err := ")
	call, failed := strings.CutSuffix(rest, "; err != nil {")
	if !isCheck || !failed || i+2 >= len(l.Lines) {
		return "", false
	}
	returns := strings.HasPrefix(strings.TrimSpace(l.Lines[i+1].Text), "return ")
	return indent + call, returns && l.Lines[i+1].Source == l.Lines[i].Source
}

func sameCode(a, b string) bool { return strings.TrimSpace(a) == strings.TrimSpace(b) }

// maxDiffCells limits the table that Diff fills.
const maxDiffCells = 250_000

// Diff merges two listings, with removed lines above the lines that replace them. It ignores
// indentation, and returns after unchanged if the listings are too long to compare.
func Diff(before, after []ShownLine) (lines []ShownLine) {
	if len(before)*len(after) > maxDiffCells {
		return after
	}
	same := func(i, j int) bool {
		return sameCode(before[i].Text, after[j].Text) && slices.EqualFunc(before[i].Check, after[j].Check, sameCode)
	}
	// common[i][j] is the length of the longest common subsequence of before[i:] and after[j:].
	common := make([][]int, len(before)+1)
	for i := len(before); i >= 0; i-- {
		common[i] = make([]int, len(after)+1)
		for j := len(after) - 1; j >= 0 && i < len(before); j-- {
			common[i][j] = max(common[i+1][j], common[i][j+1])
			if same(i, j) {
				common[i][j] = common[i+1][j+1] + 1
			}
		}
	}
	for i, j := 0, 0; i < len(before) || j < len(after); {
		var line ShownLine
		switch {
		case i < len(before) && j < len(after) && same(i, j):
			line = after[j]
			line.OldNumber = before[i].Number
			i, j = i+1, j+1
		case j == len(after) || i < len(before) && common[i+1][j] >= common[i][j+1]:
			line = before[i]
			line.Number = 0
			i++
		default:
			line = after[j]
			line.OldNumber = 0
			j++
		}
		lines = append(lines, line)
	}
	return lines
}
