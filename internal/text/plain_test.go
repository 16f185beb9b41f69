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

func TestOnlyDeliberateStarsAreMarkup(t *testing.T) {
	for _, typed := range []string{
		"a[*].image and b[*].image", "2*3*4", "2 * 3 * 4", "a*b*c", "(*Store).List and (*Indexer).ByIndex", "*v1.Pod or *v1.Node", "*Pod, *Node",
		"*.go and *.md", "web-* and db-*", "*/5 * * * *", "*/*", "*v1.Pod has labels.*", `"*" or "*"`, "“*”或“*”", "把*v1.Pod转成*v1.Node",
		"2**10 and 2**20", "2 ** 3 ** 4", "**/*.go and a/**/b", "**T and **U", "*** or ***", "one ** only",
	} {
		if got := Plain(typed); got != typed {
			t.Errorf("%q became %q", typed, got)
		}
		if got := Plain("**Note.** " + typed + " is *so*."); got != "Note. "+typed+" is so." {
			t.Errorf("%q beside markup became %q", typed, got)
		}
	}
	for line, want := range map[string]string{"这*不是*错误": "这不是错误", "**好。**W1 继续": "好。W1 继续", "**web-***": "web-*", "(*all of a[*].b*)": "(all of a[*].b)"} {
		if got := Plain(line); got != want {
			t.Errorf("Plain(%q) = %q, want %q", line, got, want)
		}
	}
}
