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
	err := finish(t.Context(), load.NewStudy(load.Defaults()), &terminal, say)
	if err != nil || !strings.HasSuffix(terminal.String(), "%\r\x1b[K") {
		t.Errorf("the terminal shows %q, and the error is %v", terminal.String(), err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := finish(ctx, load.NewStudy(load.Defaults()), io.Discard, say); !errors.Is(err, context.Canceled) {
		t.Errorf("after an interrupt, the error is %v", err)
	}
}
