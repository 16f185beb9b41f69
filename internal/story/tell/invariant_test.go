package tell

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

func TestAViolatedInvariantIsTranslated(t *testing.T) {
	for _, lang := range text.Langs() {
		teller := Teller{Say: text.For(lang).Text, Lang: lang}
		got := teller.Failure(scenarios.Failure{Got: "violated: " + string(trace.QueuedOnce)})
		if want := text.In(lang, "promise.queued-once"); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q in it", lang, got, want)
		}
	}
}
