package heartbeat

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestOnlyALongRunPrintsLines(t *testing.T) {
	for takes, want := range map[time.Duration]string{
		4 * time.Second:  "",
		11 * time.Second: "Simulating big.iq: 5 s so far\nSimulating big.iq: 10 s so far\n",
	} {
		synctest.Test(t, func(t *testing.T) {
			var out strings.Builder
			stop := Start(&out, "big.iq", "en")
			time.Sleep(takes)
			stop()
			time.Sleep(time.Minute)
			if out.String() != want {
				t.Errorf("after %v: got %q, want %q", takes, out.String(), want)
			}
		})
	}
}
