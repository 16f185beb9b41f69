package route

import (
	"testing"
)

// Each parameter of a frame reads what it prints, and a value that it cannot have is named beside those that it can.
func TestParametersOfAFrame(t *testing.T) {
	for _, k := range frameKeys {
		values := k.values
		switch {
		case k.number != nil:
			values = []string{"0", "7"}
		case k.isTime:
			values = []string{"2m30s"}
		case k.flag != nil && values == nil:
			values = []string{"0", "1"}
		}
		for _, v := range values {
			h, bad := Parse("#s=x&" + k.name + "=" + v)
			if again, _ := Parse(h.String()); len(bad) > 0 || again != h {
				t.Errorf("%s=%s: %v; %s reads as %+v, want %+v", k.name, v, bad, h.String(), again.Frame, h.Frame)
			}
			if said := k.say(h.Frame); v != "0" && v != "auto" && said != v {
				t.Errorf("%s=%s is printed as %q", k.name, v, said)
			}
		}
		if h, bad := Parse("#s=x&" + k.name + "=nonsense"); len(bad) != 1 || bad[0].Want == "" || h.Frame != (Frame{}) {
			t.Errorf("%s=nonsense: %v, %+v", k.name, bad, h.Frame)
		}
	}
}
