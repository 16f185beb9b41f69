//go:build unix

package record

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/cli"
)

func TestHangupEndsTheRecordingCleanly(t *testing.T) {
	const child = "INFORMERSCOPE_TEST_RECORDER"
	if os.Getenv(child) != "" {
		os.Exit(cli.Run(t.Context(), Command("dev"), []string{"pods", "--demo", "-o", "-"}, nil, os.Stdout, os.Stderr))
	}
	if signal.Ignored(syscall.SIGHUP) {
		t.Skip("running under nohup")
	}
	cmd := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$")
	cmd.Env = append(os.Environ(), child+"=1")
	out := bufio.NewReader(must(cmd.StdoutPipe()))
	must(0, cmd.Start())
	must(out.Peek(1))
	must(0, cmd.Process.Signal(syscall.SIGHUP))
	if _, err := trace.ReadJSON(out); err != nil {
		t.Error(err)
	}
	must(io.Copy(io.Discard, out))
	if err := cmd.Wait(); err != nil {
		t.Error(err)
	}
}

func TestOutputIsPrivateAndKeepsANamedPipe(t *testing.T) {
	defer syscall.Umask(syscall.Umask(0))
	existing := filepath.Join(t.TempDir(), "existing")
	must(0, os.WriteFile(existing, nil, 0o644))
	file, pipe := filepath.Join(t.TempDir(), "file"), filepath.Join(t.TempDir(), "pipe")
	must(0, syscall.Mkfifo(pipe, 0o600))
	piped := make(chan []byte)
	go func() { piped <- must(os.ReadFile(pipe)) }()
	for path, want := range map[string]os.FileMode{file: 0o600, existing: 0o600, pipe: os.ModeNamedPipe | 0o600} {
		out := must(openOutput(path, nil, nil))
		must(0, out.write([]byte("line")))
		must(0, out.close(true))
		if got := must(os.Stat(path)).Mode(); got != want {
			t.Errorf("%s has mode %v, want %v", path, got, want)
		}
	}
	if got := string(<-piped); got != "line" {
		t.Errorf("the pipe delivered %q", got)
	}
}
