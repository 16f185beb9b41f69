package loopplay

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// Sentence says at which step an exercise's test failed, and why.
func Sentence(l *scenarios.Lesson, f scenarios.Failure, lang string) string {
	return text.In(lang, "loop.failure", "n", strconv.Itoa(f.Step), "step", l.Label(lang, f.Label), "text", Reason(f, lang))
}

// Reason says in words why an exercise's test failed.
func Reason(f scenarios.Failure, lang string) string {
	view, want, _ := strings.Cut(f.Item, "=")
	_, got, _ := strings.Cut(f.Got, "=")
	value := func(s string) string {
		if s = strings.ReplaceAll(strings.Trim(s, "{}[]"), " ", ", "); s == "" || s == "none" {
			return text.In(lang, "loop.failure.none")
		}
		if low, high, isRange := strings.Cut(s, ".."); isRange {
			return text.In(lang, "loop.failure.range", "low", low, "high", high)
		}
		return text.Visible(tell.Middle(s, 80))
	}
	message, what, field := "other", view, ""
	prefix, kind, _ := strings.Cut(view, ".")
	switch object, key, hasName := strings.Cut(view, "/"); {
	case view == "loop", view == "errors", view == "heap", view == "p":
		message = view
	case prefix == "count", prefix == "server":
		message, what = prefix, kind
	case object == "reconciles" && hasName:
		message, what = object, key
	case hasName && got == "NotFound":
		key, _, _ = strings.Cut(key, ".")
		message, what = "missing", object+" "+key
	case hasName:
		key, field, _ = strings.Cut(key, ".")
		message, what = "field", object+" "+key
	}
	return text.In(lang, "loop.failure."+message, "what", what, "field", field, "want", value(want), "got", value(got))
}
