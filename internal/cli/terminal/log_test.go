package terminal

import (
	"strings"
	"testing"
)

func TestLoggerPrintsSentencesOnce(t *testing.T) {
	var out strings.Builder
	log := Logger(&out)
	log.Debug("hidden")
	log.Info("recording")
	for range 2 {
		log.With("resource", "pods").Warn("list failed", "err", "no route")
	}
	if want := "informerscope: recording\ninformerscope: warning: list failed (resource: pods): no route\n"; out.String() != want {
		t.Errorf("got %q, want %q", &out, want)
	}
}
