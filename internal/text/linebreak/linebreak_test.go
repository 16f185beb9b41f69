package linebreak

import (
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
)

var colour = regexp.MustCompile("\x1b[^m]*m")

func within(limit int) func(string) bool {
	return func(line string) bool {
		columns := 0
		for _, r := range colour.ReplaceAllString(line, "") {
			columns++
			if IsWide(r) {
				columns++
			}
		}
		return columns <= limit
	}
}

func TestLines(t *testing.T) {
	words := Breaker{Rule: BetweenWords, Fits: within(8)}
	hanging := Breaker{Rule: BetweenWords, Fits: within(8), Hang: true}
	for _, c := range []struct {
		breaker    Breaker
		text, want string
	}{
		{words, "", ""},
		{words, "  one two   three ", "  one|two|three"},
		{words, "unbreakable .status", "unbreakable|.status"},
		{words, "一二三四。五", "一二三|四。五"},
		{words, "一二三（四）", "一二三|（四）"},
		{words, "一二三。Handler", "一二三。|Handler"},
		{words, "one two \x1b[1mthree\x1b[0m four", "one two|\x1b[1mthree\x1b[0m|four"},
		{words, "一二三四\x1b[0m。", "一二三|四\x1b[0m。"},
		{hanging, "一二三四。五", "一二三四。|五"},
		{hanging, "一二三四）。", "一二三|四）。"},
		{hanging, "one four.", "one|four."},
		{Breaker{Rule: AtSpaces, Fits: within(4)}, "一二三 四", "一二三|四"},
		{Breaker{Rule: Anywhere, Fits: within(4)}, "abcdefgh。", "abcd|efg|h。"},
	} {
		if got := strings.Join(c.breaker.Lines(c.text), "|"); got != c.want {
			t.Errorf("Lines(%q) = %q, want %q", c.text, got, c.want)
		}
	}
}

func TestLinesKeepTheTextAndItsPunctuation(t *testing.T) {
	words := []string{"队", "列，", "（键）", "queue ", "a ", "Handler。", "\xff"}
	stray := regexp.MustCompile(`\n[，。）\n ]|[（ ]\n`)
	withoutSpace := strings.NewReplacer(" ", "", "\n", "")
	for seed := range uint64(2000) {
		random := rand.New(rand.NewPCG(seed, 0))
		text := ""
		for range random.IntN(20) {
			text += words[random.IntN(len(words))]
		}
		b := Breaker{Rule: BetweenWords, Fits: within(random.IntN(20) - 1), Hang: seed%2 == 0}
		got := strings.Join(b.Lines(text), "\n")
		if stray.MatchString(got) || withoutSpace.Replace(got) != withoutSpace.Replace(text) {
			t.Fatalf("seed %d: %q became %q", seed, text, got)
		}
	}
}
