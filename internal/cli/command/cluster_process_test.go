//go:build cluster && unix

package command

import (
	"bytes"
	"io"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"
)

// asCommand is the variable that makes the test binary run as informerscope.
const asCommand = "INFORMERSCOPE_TEST_MAIN"

func init() {
	if os.Getenv(asCommand) != "" {
		Main()
	}
}

var serverURL = regexp.MustCompile(`http://127\.0\.0\.1:\d+`)

func eventually(t *testing.T, what string, holds func() bool) {
	t.Helper()
	for began := time.Now(); !holds(); time.Sleep(50 * time.Millisecond) {
		if time.Since(began) > time.Minute {
			t.Fatalf("timed out waiting until %s", what)
		}
	}
}

// terminal is a pseudoterminal. A process uses the device, and the test the other end.
type terminal struct{ device, user *os.File }

func (tty *terminal) typeIn(keys string) { must(tty.user.WriteString(keys)) }

// process is a child process. It ends with the test.
type process struct {
	t      *testing.T
	cmd    *exec.Cmd
	exited chan struct{}

	mu  sync.Mutex
	out bytes.Buffer
}

// start runs informerscope on a terminal, or without one if tty is nil.
func start(t *testing.T, tty *terminal, args ...string) *process {
	if args[0] == "serve" {
		args = append(args, "--listen", "127.0.0.1:0", "--public", "--open=false")
	}
	return startProgram(t, tty, os.Args[0], args...)
}

func startProgram(t *testing.T, tty *terminal, program string, args ...string) *process {
	p := &process{t: t, cmd: exec.Command(program, args...), exited: make(chan struct{})}
	p.cmd.Env = append(os.Environ(), asCommand+"=1")
	p.cmd.Stdout, p.cmd.Stderr = p, p
	p.cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: tty != nil}
	if tty != nil {
		p.cmd.Stdin, p.cmd.Stdout, p.cmd.Stderr = tty.device, tty.device, tty.device
		go io.Copy(p, tty.user)
	}
	must(0, p.cmd.Start())
	go func() {
		_ = p.cmd.Wait() // expectExit reads the status
		close(p.exited)
	}()
	t.Cleanup(func() {
		_ = p.cmd.Process.Kill() // it may have exited
		<-p.exited
		if t.Failed() {
			t.Logf("the output of %q:\n%s", args, p.output())
		}
	})
	return p
}

func (p *process) Write(data []byte) (int, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.out.Write(data)
}

func (p *process) output() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.out.String()
}

func (p *process) await(text string) {
	p.t.Helper()
	eventually(p.t, "it prints "+text, func() bool { return strings.Contains(p.output(), text) })
}

// expectExit waits for the process to exit, and for each of some texts.
func (p *process) expectExit(code int, texts ...string) {
	p.t.Helper()
	select {
	case <-p.exited:
	case <-time.After(time.Minute):
		p.t.Fatal("it did not exit")
	}
	if got := p.cmd.ProcessState.ExitCode(); got != code {
		p.t.Fatalf("exit code %d, want %d", got, code)
	}
	for _, text := range texts {
		p.await(text)
	}
}
