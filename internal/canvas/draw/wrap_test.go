package draw

import (
	"slices"
	"testing"
)

func TestNoLineStartsWithChinesePunctuation(t *testing.T) {
	width := TextWidth("三次中有两次", 14, false, false)
	if got, want := Wrap("三次中有两次，一秒内", width, width, 14, false, 2), []string{"三次中有两", "次，一秒内"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
