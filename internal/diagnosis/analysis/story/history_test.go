package story

import (
	"slices"
	"testing"
)

func TestIdleReconcilesAreHiddenFirst(t *testing.T) {
	idle := Event{Idle: true}
	if got := Shown([]Event{idle, {}, idle, idle, idle, idle}, 4); !slices.Equal(got, []bool{true, true, false, false, true, true}) {
		t.Errorf("got %v", got)
	}
}
