package terminal

import (
	"context"
	"io"
	"log/slog"
	"slices"
	"strings"
	"sync"
)

// Warn prints a warning.
func Warn(w io.Writer, line string) { Say(w, "informerscope: warning: "+line) }

// Logger returns a logger that prints sentences for a person. It does not repeat its latest line, which a
// retry would.
func Logger(w io.Writer) *slog.Logger { return slog.New(handler{out: &logOutput{w: w}}) }

type logOutput struct {
	mu     sync.Mutex
	w      io.Writer
	latest string
}

// handler is a slog.Handler that ignores groups.
type handler struct {
	out   *logOutput
	attrs []slog.Attr
}

func (h handler) Enabled(_ context.Context, level slog.Level) bool { return level >= slog.LevelInfo }

func (h handler) WithGroup(string) slog.Handler { return h }

func (h handler) WithAttrs(attrs []slog.Attr) slog.Handler {
	return handler{h.out, slices.Concat(h.attrs, attrs)}
}

func (h handler) Handle(_ context.Context, r slog.Record) error {
	var details []string
	line, cause := r.Message, ""
	for _, attr := range slices.AppendSeq(slices.Clone(h.attrs), r.Attrs) {
		if attr.Key == "err" {
			cause = ": " + attr.Value.String()
		} else {
			details = append(details, attr.Key+": "+attr.Value.String())
		}
	}
	if len(details) > 0 {
		line += " (" + strings.Join(details, ", ") + ")"
	}
	line += cause

	h.out.mu.Lock()
	defer h.out.mu.Unlock()
	switch {
	case line == h.out.latest:
	case r.Level >= slog.LevelWarn:
		Warn(h.out.w, line)
	default:
		Say(h.out.w, "informerscope: "+line)
	}
	h.out.latest = line
	return nil
}
