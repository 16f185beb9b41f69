package load

import (
	"strconv"
	"strings"
)

// Text looks a message up in the user's language. args are pairs of a placeholder's name and its value.
type Text = func(key string, args ...string) string

// Problem says why a value or a run is refused.
type Problem struct {
	Field string // the setting to correct

	key  string
	args []string
}

// Say returns the problem as a sentence. label is the field's name as the user sees it.
func (p *Problem) Say(t Text, label string) string {
	return t(p.key, append([]string{"name", label}, p.args...)...)
}

// maxQuoted limits the characters of a value that a problem quotes.
const maxQuoted = 24

func shorten(typed string) string {
	if runes := []rune(typed); len(runes) > maxQuoted {
		return string(runes[:maxQuoted]) + "…"
	}
	return typed
}

func (f *Field) problem(typed string) *Problem {
	key := "load.bad." + string(f.Kind())
	if f.Word != "" {
		key += ".or"
	}
	return &Problem{f.Name, key, []string{
		"value", strconv.Quote(shorten(typed)), "min", f.Format(f.Min), "max", f.Format(f.Max),
		"word", f.Word, "choices", strings.Join(f.Choices, ", "),
	}}
}

// Check returns the first reason why the settings cannot run, or nil. It does not run them.
func (s *Settings) Check() *Problem {
	for i := range Fields {
		f := &Fields[i]
		if problem := f.Set(&Settings{}, f.Get(s)); problem != nil {
			return problem
		}
	}
	field, end := "duration", s.Duration
	if end == Auto {
		field, end = "change-at", max(s.ChangeAt, 0)
	} else if s.Changes > 0 && s.ChangeAt >= end {
		return &Problem{"change-at", "load.bad.late", []string{"end", FormatTime(end)}}
	}
	if steps := s.stepsUntil(end); steps > MaxSteps {
		return tooLarge(field, "load.bad.long", steps)
	}
	if steps, field := s.size(); steps > MaxSteps {
		return tooLarge(field, "load.bad.large", steps)
	}
	return nil
}

// tooLarge returns the problem of a run that needs too many steps.
func tooLarge(field, key string, steps float64) *Problem {
	const million = 1_000_000
	return &Problem{field, key, []string{"n", strconv.Itoa(int(steps/million) + 1), "max", strconv.Itoa(MaxSteps / million)}}
}
