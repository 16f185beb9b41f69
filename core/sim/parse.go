package sim

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/internal/text/quantity"
)

// ParseCommand reads one command: "Add a", "Add a x10", "W1 Get", "W1 Done a",
// "AddAfter a 5s", "create p1@5 n1", "reflector read", "worker W1 = get, sleep 3s, ok".
// Errors name the word that was not understood and what would have been.
// It also reads the calls of a structure, as Command.String prints them; see ParseLineFor.
func ParseCommand(text string) (Command, error) {
	c, err := parseVerb(text)
	if err != nil && looksLikeCall(text) {
		return parseCall("", text)
	}
	return c, err
}

// parseVerb reads a command of a World without a Config.Structure.
func parseVerb(text string) (Command, error) {
	c, err := parseCommand(text)
	if at := strings.LastIndex(text, " x"); err != nil && at > 0 { // x1k is a count only if it cannot be a name
		times, notCount := quantity.Count(text[at+2:])
		if err = quantity.Explain(notCount, err); notCount == nil {
			c, err = parseCommand(text[:at] + " x" + strconv.Itoa(times))
		}
	}
	// A worker or handler can have the name of a control loop verb, so the other reading comes first.
	if err != nil || c.Actor != "" && verbs[c.Verb].writes() {
		if loop, ok := parseLoopCommand(text); ok {
			return loop, nil
		}
	}
	return c, err
}

func parseCommand(text string) (Command, error) {
	var c Command
	if name, script, ok := strings.Cut(text, "="); ok {
		if f := strings.Fields(name); len(f) == 2 && verbs[f[0]] != nil && verbs[f[0]].form.script {
			script, err := quantity.Respell(script, beforeDuration[f[0]])
			c = Command{Verb: f[0], Actor: f[1], Text: strings.TrimSpace(script)}
			if err == nil {
				_, err = parseScript(c.Text)
			}
			return c, err
		}
	}
	words := strings.Fields(text)
	if len(words) == 0 {
		return c, fmt.Errorf("sim: empty command: expected a verb such as %s", usual)
	}
	if n := len(words) - 1; endsWithCount(words) {
		if c.Times, _ = strconv.Atoi(words[n][1:]); c.Times < 1 || c.Times > MaxTimes {
			return Command{}, fmt.Errorf("sim: %q: expected x1 to x%d", words[n], MaxTimes)
		}
		words = words[:n]
	}
	// "error(410)" and "heal error(410)" carry their status in brackets.
	for i, word := range words {
		head, rest, ok := strings.Cut(word, "(")
		if !ok || head != "error" || !strings.HasSuffix(rest, ")") {
			continue
		}
		code, err := strconv.Atoi(strings.TrimSuffix(rest, ")"))
		if err != nil || !slices.Contains(cluster.Statuses(), code) {
			var known []string
			for _, code := range cluster.Statuses() {
				known = append(known, statusOf(code))
			}
			return c, fmt.Errorf("sim: %q: expected %s", word, either(known))
		}
		if c.Code = code; i == 0 {
			words[0] = "error"
		} else {
			words = slices.Delete(words, i, i+1)
		}
		break
	}
	// The actor of the timer has the name of a verb: "resync step".
	if words[0] == "resync" && len(words) == 2 && words[1] == "step" {
		return Command{Verb: "step", Actor: "resync", Times: c.Times}, nil
	}
	if first := verbs[words[0]]; (first == nil || first.late) && len(words) > 1 {
		if _, ok := verbs[words[1]]; ok {
			c.Actor, words = words[0], words[1:]
		}
	}
	c.Verb, words = words[0], words[1:]
	v := verbs[c.Verb]
	if v == nil {
		return c, unknownVerb{c.Verb, strings.Join(words[:min(1, len(words))], "")}
	}
	if v.who == nobody && c.Actor != "" && !v.writes() {
		return c, fmt.Errorf("sim: %q: %s takes no actor: remove %s", text, c.Verb, c.Actor)
	}
	words = takeKind(&c, words)
	if before := beforeDuration[c.Verb]; before != nil {
		arguments, err := quantity.Respell(strings.Join(words, " "), before)
		if err != nil {
			return c, err
		}
		words = strings.Fields(arguments)
	}
	return c, v.form.read(&c, words, func(what string) error {
		return fmt.Errorf("sim: %s: expected %s", strings.Join(append([]string{c.Verb}, words...), " "), what)
	})
}

// beforeDuration matches, by verb, what precedes a duration in the arguments. A Command holds Go's spelling,
// because the programs that repeat it on client-go read no other.
var beforeDuration = map[string]*regexp.Regexp{
	"add-handler": regexp.MustCompile(`=`),
	"latency":     regexp.MustCompile(`^`),
	"restart":     regexp.MustCompile(`resync=`),
	"run":         regexp.MustCompile(`^for |\bt=`),
	"set":         regexp.MustCompile(`^duration `),
	"worker":      regexp.MustCompile(`sleep `),
}

// duration reads how long something takes: not less than nothing, not more than MaxTime.
func duration(text string) (time.Duration, error) {
	d, err := quantity.Duration(text)
	if err == nil && (d < 0 || int64(d) > MaxTime) {
		err = fmt.Errorf("sim: %s: expected 0s to %s", d, time.Duration(MaxTime))
	}
	return d, err
}

// wantDuration is what is wanted instead of a text that duration does not take: one such as that, or where
// it is too long or less than nothing, how long it can be.
func wantDuration(such, text string) string {
	if _, err := quantity.Duration(strings.TrimPrefix(text, "+")); !errors.Is(err, quantity.ErrSyntax) {
		return fmt.Sprintf("a duration of 0s to %s, not %q", time.Duration(MaxTime), text)
	}
	return fmt.Sprintf("a duration such as %s, not %q", such, text)
}

// Line is a command with the time to pass before it.
type Line struct {
	Wait time.Duration
	Command
}

// ParseInline reads commands as links carry them: "Add a; W1 Get; +2s W1 Done a".
func ParseInline(text string) ([]Line, error) {
	var lines []Line
	for i, part := range SplitInline(text) {
		l, err := ParseLine(part)
		if err != nil {
			return nil, fmt.Errorf("command %d: %w", i+1, err)
		}
		lines = append(lines, l)
	}
	return lines, nil
}

// SplitInline returns the commands in the text that ParseInline reads. `\;` is a semicolon inside a command.
func SplitInline(text string) (commands []string) {
	command := ""
	for part := range strings.SplitSeq(text+" ", ";") {
		if head, isEscaped := strings.CutSuffix(part, `\`); isEscaped {
			command += head + ";"
			continue
		}
		if command = strings.TrimSpace(command + part); command != "" {
			commands = append(commands, command)
		}
		command = ""
	}
	return commands
}

// JoinInline is the inverse of SplitInline.
func JoinInline(commands []string) string {
	var text strings.Builder
	for i, command := range commands {
		if i > 0 {
			text.WriteString("; ")
		}
		text.WriteString(strings.ReplaceAll(command, ";", `\;`))
		if strings.HasSuffix(command, `\`) { // it would escape the separator
			text.WriteByte(' ')
		}
	}
	return text.String()
}

// ParseLine reads a command that may begin with the time to pass before it: "+2s W1 Done a".
func ParseLine(text string) (l Line, err error) { return parseLine(text, ParseCommand) }

// ParseLineFor is ParseLine for a World with that Config.Structure, which can be "". A call can have
// parentheses and any letter case: "replace(a, c)".
func ParseLineFor(structure, text string) (Line, error) {
	return parseLine(text, func(text string) (Command, error) {
		if structure == "" || strings.HasPrefix(text, "run ") {
			return parseVerb(text)
		}
		return parseCall(structure, text)
	})
}

func parseLine(text string, parse func(string) (Command, error)) (l Line, err error) {
	if rest, ok := strings.CutPrefix(strings.TrimSpace(text), "+"); ok {
		word, command, _ := strings.Cut(rest, " ")
		if _, after, err := quantity.Cut(rest, quantity.Duration); err == nil && len(after) <= len(command) {
			word, command = strings.TrimSuffix(rest, after), strings.TrimSpace(after)
		}
		if l.Wait, err = duration(word); err != nil {
			return l, quantity.Explain(err, fmt.Errorf("sim: expected %s", wantDuration("+2s", "+"+word)))
		}
		text = command
	}
	l.Command, err = parse(text)
	return l, err
}

// String prints what ParseLine reads.
func (l Line) String() string {
	if l.Wait == 0 {
		return l.Command.String()
	}
	return "+" + l.Wait.String() + " " + l.Command.String()
}
