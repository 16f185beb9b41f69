package changes

import (
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

const (
	second = time.Second
	ms     = time.Millisecond

	// Limits of the earlier stages.
	minPile     = 8
	keptChanges = 64
	maxRollouts = 64
	maxUses     = 32
	maxFamilies = 10_000

	lastApplied = "kubectl.kubernetes.io/last-applied-configuration"
)

func TestEveryLessonShowsAnObject(t *testing.T) {
	for _, r := range Rules() {
		if r.Lesson == "" {
			continue
		}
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

func TestEveryExemptionSaysWhy(t *testing.T) {
	for _, name := range detect.Exemptions() {
		for _, lang := range []string{"en", "zh"} {
			if !text.For(lang).Has("changes.exempt." + name) {
				t.Errorf("%s has no message in %s", name, lang)
			}
		}
	}
}
