package draw

import (
	"slices"
	"strings"
	"testing"
)

func TestNoLineStartsWithChinesePunctuation(t *testing.T) {
	width := TextWidth("三次中有两次", 14, false, false)
	if got, want := Wrap("三次中有两次，一秒内", width, width, 14, false, 2), []string{"三次中有两", "次，一秒内"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestWrappingLeavesNothingOut(t *testing.T) {
	runs := []Run{Regular("W1 calls "), Bold("Done(kube-system/coredns-5d78c9869d-abcde)"), Regular(" 订单服务。")}
	withoutSpaces := strings.NewReplacer(" ", "").Replace
	for width := 30.0; width < 500; width += 7 {
		got := ""
		for _, line := range WrapRuns(runs, 13, width) {
			got += TextOf(line)
			if Width(line, 13) > width {
				t.Errorf("%q is wider than %v px", TextOf(line), width)
			}
		}
		if withoutSpaces(got) != withoutSpaces(TextOf(runs)) {
			t.Errorf("in %v px: got %q", width, got)
		}
	}
}

func TestOnlyWholeWordsAreLeftOut(t *testing.T) {
	runs := []Run{Regular("held by "), Bold("checkout-service"), Regular(", twice")}
	for width, want := range map[float64]string{5: "held…", 120: "held by…", 185: "held by checkout-service…", 300: TextOf(runs)} {
		if got := TextOf(FirstWords(runs, 13, width)); got != want {
			t.Errorf("in %v px: got %q, want %q", width, got, want)
		}
	}
}
