package runcmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/informerscope/informerscope/internal/recorder/gobuild"
)

// A launch is the user's command, set up so that its Go builds are instrumented.
//
// A wrapper named go comes first on PATH. It instruments whichever module each build is in, and
// keeps the overlay away from go mod vendor, go mod tidy and code generators. GOFLAGS also has
// the overlay, for scripts that call the go command by its full path.
type launch struct {
	args, environ []string
	wrapperDir    string
	// skipped says why the current directory cannot be instrumented. The command may still build
	// elsewhere, or start a binary from informerscope build.
	skipped error
}

func isGo(command string) bool { return strings.TrimSuffix(filepath.Base(command), ".exe") == "go" }

func nothingToInstrument(err error) bool {
	return errors.Is(err, gobuild.ErrNoModule) || errors.Is(err, gobuild.ErrNoClientGo) || errors.Is(err, gobuild.ErrNotImported)
}

func newLaunch(ctx context.Context, args []string, stderr io.Writer) (*launch, error) {
	l := &launch{args: args, environ: os.Environ()}
	goCommand, goArgs := "go", []string(nil)
	if isGo(args[0]) {
		goCommand, goArgs = args[0], args[1:]
		if !gobuild.Builds(goArgs) {
			return nil, errors.New(`only "go run" and "go test" of packages in your module can be recorded, without an @version`)
		}
	}
	b, err := gobuild.Prepare(ctx, goCommand, goArgs, l.environ)
	_, fromGo := errors.AsType[*gobuild.GoError](err)
	switch {
	case err == nil:
		announce(stderr, b)
	case goArgs != nil:
		return nil, err
	case errors.Is(err, exec.ErrNotFound):
		l.skipped = err
		return l, nil
	case nothingToInstrument(err) || fromGo: // a Makefile may repair the module first
		l.skipped = err
	default:
		return nil, err
	}
	if goArgs != nil {
		if err := b.Compile(ctx, stderr); err != nil && !(b.IsTest() && nothingToInstrument(err)) {
			return nil, err
		}
		if b.IsTest() {
			say(stderr, "go test also vets the instrumented packages, which can take a minute the first time")
		}
		l.args, l.environ = append([]string{goCommand}, b.Args()...), buildEnviron(b, l.environ)
		return l, nil
	}
	if l.skipped == nil {
		l.environ = append(withOverlay(b, l.environ), envAnnounced+"="+strings.Join(b.Libraries, ","))
	}
	if err := l.installWrapper(); err != nil {
		l.close()
		return nil, fmt.Errorf("cannot put a go wrapper on PATH: %w", err)
	}
	return l, nil
}

func withOverlay(b *gobuild.Build, environ []string) []string {
	own, added := b.GOFLAGS()
	return append(environ, "GOFLAGS="+strings.TrimSpace(own+" "+added), envAddedFlags+"="+added)
}

// buildEnviron passes the overlay on to tests, which often build the controller that they start.
// A program under go run may be a code generator, so it does not get the overlay.
func buildEnviron(b *gobuild.Build, environ []string) []string {
	if b.IsTest() {
		return withOverlay(b, environ)
	}
	return environ
}

func (l *launch) installWrapper() error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	if l.wrapperDir, err = os.MkdirTemp("", wrapperPrefix); err != nil {
		return err
	}
	l.environ = append(l.environ, "PATH="+l.wrapperDir+string(os.PathListSeparator)+os.Getenv("PATH"))
	return linkExecutable(self, filepath.Join(l.wrapperDir, "go"))
}

func (l *launch) close() { _ = os.RemoveAll(l.wrapperDir) } // a temporary directory, or none

// nothingRecorded explains an empty recording and returns the error to exit with.
func (l *launch) nothingRecorded(stderr io.Writer, status exitStatus) error {
	switch {
	case l.skipped != nil:
		say(stderr, "nothing was recorded: %v", l.skipped)
	case status != 0:
		say(stderr, "nothing was recorded: the command failed before it used an informer or a workqueue")
	default:
		say(stderr, `nothing was recorded: no instrumented program used an informer or a workqueue, or wrote to an API server.
The command must both build and start the controller. For a binary that is built separately or in a container, use "informerscope build".`)
	}
	return max(status, 1)
}
