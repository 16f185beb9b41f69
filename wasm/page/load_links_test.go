package page

import (
	"strings"
	"testing"
)

func TestLessonsAndSymptomsLinkToTheirLoad(t *testing.T) {
	for _, c := range []struct {
		link, load string
		want       int
	}{
		{"#", "load.question=restart", 1},
		{"#", "load.question=polling", 1},
		{"#s=one-hot-key", "load.question=polling", 1},
		{"#s=one-hot-key&step=99", "load.question=polling", 1},
		{"#s=resync-is-not-relist", "load.resync=10m", 1},
		{"#s=client-throttle", "load.question=client-limit", 1},
		{"#s=starved&queue=priority", "load.queue=priority", 1},
		{"#s=requeue-after&queue=priority", "load.question=polling", 1},
		{"#embed&s=one-hot-key", "p=load", 0},
		{"#s=first-light", "p=load", 0},
	} {
		for _, width := range []float64{1400, 1000, 390} {
			html := htmlOf(shownAt(width, c.link+"&predict=0").view())
			if got := strings.Count(html, c.load); got != c.want {
				t.Errorf("%s at %.0f px has %d links with %s, want %d", c.link, width, got, c.load, c.want)
			}
		}
	}
}
