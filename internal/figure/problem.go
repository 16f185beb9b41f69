package figure

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/suggest"
	"github.com/informerscope/informerscope/scenarios"
)

// Problem is an error or a warning that can be shown in any language, for a block or for a command line.
type Problem struct {
	// Option is the option that the user should change, or "" if the problem has another cause.
	Option string

	key   string
	args  []any
	cause error
}

// NewProblem returns a message of internal/text/locales/figure. key omits the prefix "figure.". args are pairs of a name and a
// value. A []string lists alternatives, and an error is translated too.
func NewProblem(key string, args ...any) *Problem { return &Problem{key: key, args: args} }

func badOption(option, key string, args ...any) *Problem {
	return &Problem{Option: option, key: key, args: append(args, "option", option)}
}

// Error returns the message in English, with flags in the place of options.
func (p *Problem) Error() string { return p.say("en", "--") }

// Unwrap returns the cause, or nil.
func (p *Problem) Unwrap() error { return p.cause }

// In returns the message for the author of a block.
func (p *Problem) In(lang string) string { return p.say(lang, "") }

// say fills the message. dashes go before the name of each option.
func (p *Problem) say(lang, dashes string) string {
	if p == nil {
		return ""
	}
	args := []string{"--", dashes}
	for i := 0; i < len(p.args); i += 2 {
		var value string
		switch v := p.args[i+1].(type) {
		case *Problem:
			value = v.say(lang, dashes)
		case error:
			value = scenarios.ErrorText(lang, v.Error())
		case func(dashes string) string:
			value = v(dashes)
		case []string:
			value = either(lang, v)
		default:
			value = fmt.Sprint(v)
		}
		args = append(args, p.args[i].(string), value)
	}
	return text.In(lang, "figure."+p.key, args...)
}

func either(lang string, words []string) string {
	last := len(words) - 1
	if last <= 0 {
		return strings.Join(words, "")
	}
	return text.In(lang, "figure.either", "others", strings.Join(words[:last], text.In(lang, "figure.comma")), "last", words[last])
}

// near returns a suggestion for a mistyped word, or nil.
func near(word string, known []string) *Problem {
	if similar := suggest.Similar(word, known); similar != "" {
		return NewProblem("near", "word", strconv.Quote(similar))
	}
	return nil
}

// instead is like near, but lists the known words if none is similar.
func instead(word string, known []string) *Problem {
	if suggestion := near(word, known); suggestion != nil {
		return suggestion
	}
	return NewProblem("expected", "values", known)
}

// shortened returns a user's value as a message has room for it.
func shortened(value string) string {
	const most = 400 // characters
	if r := []rune(value); len(r) > most {
		value = string(r[:most]) + "…"
	}
	return text.Visible(value)
}
