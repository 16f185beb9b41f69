package changes

import (
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/scenarios"
)

const (
	second = time.Second
	ms     = time.Millisecond
)

func TestEveryRuleHasALesson(t *testing.T) {
	for _, r := range Rules() {
		id, step := evidence.SplitLesson(r.Lesson)
		subject := "object "
		if r.Kind == KindLeader { // that lesson draws no objects
			subject = "server"
		}
		if l := scenarios.Find(id); l == nil || step == 0 || step >= len(l.Items) || !strings.Contains(l.Items[step].Subject, subject) {
			t.Errorf("%s links to %q, which is not a step about an object", r.Kind, r.Lesson)
		}
	}
}
