package loadstudy

import (
	"context"
	"errors"
	"io"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/load"
	"github.com/informerscope/informerscope/wasm/text"
)

func TestALoadShowsProgressAndCanBeInterrupted(t *testing.T) {
	say := text.For("en").Text
	var terminal strings.Builder
	err := finish(t.Context(), load.NewStudy(load.Defaults()), &progress{out: &terminal, canRedraw: true}, say)
	if err != nil || !strings.HasSuffix(terminal.String(), "%\r\x1b[K") {
		t.Errorf("the terminal shows %q, and the error is %v", terminal.String(), err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := finish(ctx, load.NewStudy(load.Defaults()), &progress{out: io.Discard}, say); !errors.Is(err, context.Canceled) {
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
