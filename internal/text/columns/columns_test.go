package columns

import "testing"

func TestWidth(t *testing.T) {
	for text, want := range map[string]int{"": 0, "café → b": 8, "队列，a": 7, "キー한🍵": 8, "ｱ": 1, "\x1b[1;31m茶\x1b[0m": 2} {
		if got := Width(text); got != want {
			t.Errorf("%q takes %d columns, want %d", text, got, want)
		}
	}
}
