package follow

import "testing"

func TestACaptionHasAWholeName(t *testing.T) {
	const name = "notification-gateway-7d9f8b6c5d-x2k0p"
	if got := code(name); got != "`"+name+"`" {
		t.Errorf("got %s", got)
	}
}
