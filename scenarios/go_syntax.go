package scenarios

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/text/pasted"
)

// goCall is a line with one call, such as: item, _ := c.queue.Get() // comment
type goCall struct {
	wait     string   // "+2s " before the call, or ""
	names    []string // that the results are assigned to
	receiver string   // "" if there is none
	method   string   // without type arguments
	args     []string // as typed
	suffix   string   // what follows the call, such as " => a", without a semicolon and a comment
	text     string   // the line without these two
}

var (
	goCallHead = regexp.MustCompile(`^(\+\S+ +)?(?:(?:var +)?(\w+(?: *, *\w+)*) *:?= *)?(?:([\w.]+)\.)?(\w+)(?:\[.+\])?$`)
	stepSuffix = regexp.MustCompile(`^$|^ (=>|x\d|prio=|node=|\| )`)
	goInteger  = regexp.MustCompile(`^(0|-?[1-9]\d*)$`)
	// goStatement matches other lines of Go. Prose can start with a keyword too, but rarely ends like code.
	goStatement = regexp.MustCompile(`^(/\*|<-|\w+(, *\w+)* *:=|var \w+ (\S+$|.*=)|(const|type) \w+ .*=|\w+\+\+|[\w.]+\.\w+(\[.+\])?\(.*[(){,]$|` +
		`(for|if|switch|select|func|go|defer|var|const|type|import|return)( .*)?[{()"]$)`)
)

// readGoCall splits a line's text into the parts of a call.
func readGoCall(text string) (c goCall, ok bool) {
	text = strings.Replace(text, ".(workqueue.Pausable).", ".", 1) // a queue's interface lacks Pause and Resume
	open := strings.IndexAny(text, "(（")
	if open < 0 {
		return c, false
	}
	head := goCallHead.FindStringSubmatch(ascii(text[:open], nil))
	if head == nil {
		return c, false
	}
	c = goCall{wait: head[1], receiver: head[3], method: head[4]}
	c.names = strings.Fields(strings.ReplaceAll(head[2], ",", " "))
	args, rest, isClosed := cutGoList(text[open:])
	c.args = args
	c.suffix = withoutGoComment(rest)
	c.text = strings.TrimSuffix(text, rest) + c.suffix
	isAssertion := len(c.names) > 0 && c.receiver == "" // as in calls=OnAdd(p1)
	return c, isClosed && !isAssertion
}

// cutGoList returns the items between the bracket that starts text and its partner, and the text after them.
func cutGoList(text string) (items []string, rest string, isClosed bool) {
	depth, start, quote, isEscaped := 0, 0, "", false
	for i, r := range text {
		char, next := ascii(string(r), nil), min(i+len(string(r)), len(text))
		switch {
		case isEscaped:
			isEscaped = false
		case quote != "":
			isEscaped = char == `\` && quote != "`"
			if char == quote {
				quote = ""
			}
		case char == `"`, char == "'", char == "`":
			quote = char
		case char == "(", char == "[", char == "{":
			if depth++; depth == 1 {
				start = next
			}
		case char == "," && depth == 1:
			items, start = append(items, trimSpace(text[start:i])), next
		case char == ")", char == "]", char == "}":
			if depth--; depth > 0 {
				continue
			}
			if last := trimSpace(text[start:i]); last != "" {
				items = append(items, last)
			}
			return items, text[next:], true
		}
	}
	return nil, "", false
}

// withoutGoComment removes the comment and the semicolon that end a line. An object's YAML stays as it is.
func withoutGoComment(text string) string {
	if strings.HasPrefix(text, " | ") {
		return text
	}
	text, _, _ = strings.Cut(text, "//")
	return strings.TrimRightFunc(text, func(r rune) bool { return isSpace(r) || r == ';' || r == '；' })
}

// goLiteral returns the value of a string or a decimal integer. Blogs often make the quotes typographic.
func goLiteral(arg string) (value string, ok bool) {
	if goInteger.MatchString(arg) {
		return arg, true
	}
	chars := []rune(arg)
	if len(chars) < 2 {
		return "", false
	}
	quote, last := ascii(string(chars[0]), nil), ascii(string(chars[len(chars)-1]), nil)
	if quote != last {
		return "", false
	}
	if quote == "'" {
		quote = `"`
	}
	value, err := strconv.Unquote(quote + string(chars[1:len(chars)-1]) + quote)
	return value, err == nil
}

// isGoLine reports whether a line's text is Go, which a scenario may or may not support.
func isGoLine(text string) bool {
	if c, ok := readGoCall(text); ok && c.receiver != "" && stepSuffix.MatchString(c.suffix) {
		return true
	}
	return pasted.IsGoComment(text) || isGoStatement(text)
}

func isGoStatement(text string) bool {
	name, _, assigns := strings.Cut(text, " = ")
	isAssignment := assigns && goIdentifier.MatchString(name) && !isScenarioField(name)
	return isAssignment || goStatement.MatchString(ascii(withoutGoComment(text), nil))
}

// isScenarioField reports whether name = value is an assertion, or a mistyped header line.
func isScenarioField(name string) bool {
	return slices.Contains(state.Views, name) || slices.Contains(headerKeys, name)
}
