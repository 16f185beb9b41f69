//go:build browser

package browser

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
)

// built is the informerscope binary, which is linked once for all tests. Close removes it.
var built struct {
	once sync.Once
	dir  string
	err  error
}

// binary returns the path of the informerscope binary.
func binary(t *testing.T) string {
	t.Helper()
	built.once.Do(func() {
		if built.dir, built.err = os.MkdirTemp("", "informerscope-binary-"); built.err != nil {
			return
		}
		build := exec.Command("go", "build", "-ldflags=-s -w", "-o", built.dir, "./cmd/informerscope")
		build.Dir = Root(t)
		if out, err := build.CombinedOutput(); err != nil {
			built.err = fmt.Errorf("go build: %w\n%s", err, out)
		}
	})
	if built.err != nil {
		t.Fatal(built.err)
	}
	return filepath.Join(built.dir, "informerscope")
}

// startServer starts informerscope's serve command and returns the URL it prints.
func startServer(t *testing.T, args ...string) string {
	t.Helper()
	return startCommand(t, exec.Command(binary(t), append([]string{"serve", "--listen", "127.0.0.1:0"}, args...)...))
}

// startCommand starts a serve command, stops it when the test ends, and returns the URL it prints.
func startCommand(t *testing.T, cmd *exec.Cmd) string {
	t.Helper()
	cmd.Stderr = t.Output()
	endWithTests(cmd)
	stdout, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		cmd.Process.Signal(os.Interrupt)
		cmd.Wait()
	})
	line, err := bufio.NewReader(stdout).ReadString('\n')
	if err != nil {
		t.Fatalf("serve printed no URL: %v", err)
	}
	return strings.TrimSpace(line)
}
