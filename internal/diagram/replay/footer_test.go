package replay

import (
	"testing"
	"time"
)

func TestFooterWords(t *testing.T) {
	for want, got := range map[string]string{
		"0:12.431":             ClockText(12431900 * time.Microsecond),
		"1:02:03.000":          ClockText(3723 * time.Second),
		"":                     Pace{}.words("en"),
		"slowed down 30 times": Pace{Slowdown: 30}.words("en"),
		"加快 60 倍":              Pace{Slowdown: 1.0 / 60}.words("zh"),
		"8 s idle, skipped":    Pace{Slowdown: 30, Skipped: 8 * time.Second}.words("en"),
		"Speed: 0.01×":         SpeedName(0.01, "en"),

		"real time · a sample of events · 9 s behind": Pace{Slowdown: 1, Sampled: true, Behind: 9200 * time.Millisecond}.words("en"),
	} {
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
