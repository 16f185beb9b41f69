package loadstudy

import (
	"context"
	"errors"
	"io"
	"strings"
	"testing"
)

func TestALoadShowsProgressAndCanBeInterrupted(t *testing.T) {
	const source = "load: polling"
	var terminal strings.Builder
	_, err := finish(t.Context(), "x.iq", source, "", "en", &progress{out: &terminal, canRedraw: true})
	if err != nil || !strings.HasSuffix(terminal.String(), "%\r\x1b[K") {
		t.Errorf("the terminal shows %q, and the error is %v", terminal.String(), err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := finish(ctx, "x.iq", source, "", "en", &progress{out: io.Discard}); !errors.Is(err, context.Canceled) {
		t.Errorf("after an interrupt, the error is %v", err)
	}
}

func TestALogGetsOccasionalPlainLines(t *testing.T) {
	var log strings.Builder
	shown := progress{out: &log}
	for range 3*batchesPerLine - 1 {
		shown.update("busy")
	}
	shown.clear()
	if log.String() != "busy\nbusy\n" {
		t.Errorf("the log has %q", log.String())
	}
}
