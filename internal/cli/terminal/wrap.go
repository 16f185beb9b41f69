package terminal

import (
	"regexp"
	"strings"

	"github.com/informerscope/informerscope/internal/text/columns"
	"github.com/informerscope/informerscope/internal/text/linebreak"
)

var (
	// lineStart matches the indentation, and a number or a mark that later lines align behind.
	lineStart  = regexp.MustCompile(`^ *([\d,]+  |\d+\. |[-+^] )?`)
	sourceLine = regexp.MustCompile(`^ +>? +\d+ \|`)
	// command matches a line that ends with a command to copy.
	command = regexp.MustCompile(`[:：] ?informerscope [a-z]+ `)
)

// wrap breaks a line between words, so that each piece fits the width unless one word is too long. A command
// continues with a backslash, so that it can still be copied. A width of 0 sets no limit.
func wrap(line string, width int) []string {
	isCommand := command.MatchString(line)
	hasQuotes := isCommand && strings.Contains(line, "'") // a break inside them would change the argument
	if width <= 0 || columns.Width(line) <= width || hasQuotes || sourceLine.MatchString(line) {
		return []string{line}
	}
	const hanging, continuation = 2, ` \`
	start := lineStart.FindString(line)
	indent := min(max(len(start), len(line)-len(strings.TrimLeft(line, " "))+hanging), width/3)
	breaker := linebreak.Breaker{Rule: linebreak.BetweenWords}
	breaker.Fits = func(piece string) bool { return len(start)+columns.Width(piece) <= width }
	if isCommand {
		breaker.Rule = linebreak.AtSpaces
		width -= len(continuation)
	}
	var lines []string
	for rest := line[len(start):]; rest != ""; start = strings.Repeat(" ", indent) {
		var piece string
		piece, rest = breaker.Cut(rest)
		if isCommand && rest != "" && strings.Contains(line[:len(line)-len(rest)], "informerscope ") {
			piece += continuation
		}
		lines = append(lines, start+piece)
	}
	return lines
}
