package screen

import (
	"strings"
	"testing"
)

func TestANameIsWholeOnAtMostTwoLines(t *testing.T) {
	for label, lines := range map[string]int{
		"a": 1, "mail-relay": 1, "storefront-gateway-7d9f8c6b5d-x2k4p": 2, strings.Repeat("W", 40): 2, strings.Repeat("订单", 20): 2,
	} {
		if got := NewName(label, 95); strings.Join(got, "") != label || len(got) != lines {
			t.Errorf("%s is %q, want %d lines", label, got, lines)
		}
	}
}
