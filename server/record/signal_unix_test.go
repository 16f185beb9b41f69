//go:build unix

package record

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"syscall"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/server/cli"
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
