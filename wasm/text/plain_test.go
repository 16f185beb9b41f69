package text

import (
	"slices"
	"testing"
)

func TestSpans(t *testing.T) {
	for _, c := range []struct {
		line, plain string
		want        []Span
	}{
		{"", "", nil},
		{"**W1 takes `a`** *now*", "W1 takes a now", []Span{{Text: "W1 takes ", Bold: true}, {Text: "a", Bold: true, Code: true}, {Text: " "}, {Text: "now", Italic: true}}},
		{"`*v1.Pod` or `**T`", "*v1.Pod or **T", []Span{{Text: "*v1.Pod", Code: true}, {Text: " or "}, {Text: "**T", Code: true}}},
		{"**(*A)(*B)**", "(*A)(*B)", []Span{{Text: "(*A)(*B)", Bold: true}}},
		{"2 * 3", "2 * 3", []Span{{Text: "2 * 3"}}},
		{"`a` and ` **b**", "a and ` b", []Span{{Text: "a", Code: true}, {Text: " and ` "}, {Text: "b", Bold: true}}},
	} {
		if got := Spans(c.line); !slices.Equal(got, c.want) {
			t.Errorf("Spans(%q) = %+v, want %+v", c.line, got, c.want)
		}
		if got := Plain(c.line); got != c.plain {
			t.Errorf("Plain(%q) = %q, want %q", c.line, got, c.plain)
		}
	}
}
