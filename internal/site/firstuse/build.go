package firstuse

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/site/apparchive"
)

// build builds the web app in the empty folder work and returns the path of its archive.
func build(ctx context.Context, src source, work string, progress io.Writer) (archive string, err error) {
	if _, err := exec.LookPath("go"); err != nil {
		return "", errors.New(`this version builds its web app on first use, but the "go" command is not in PATH; install Go from https://go.dev/dl/ and run this command again`)
	}
	defer func() {
		if err != nil && ctx.Err() != nil {
			err = errors.New("the web app build was interrupted; run this command again to continue")
		}
	}()
	from, err := src.find(ctx, work)
	if err != nil {
		return "", err
	}
	fmt.Fprintf(progress, "Building the web app into %s. This happens once and takes a minute or two.\n", filepath.Dir(work))
	if err := copySource(work, from); err != nil {
		return "", cacheError(err)
	}
	fmt.Fprintln(progress, "  downloading Go modules")
	if err := runGo(ctx, work, io.Discard, "mod", "download"); err != nil {
		return "", downloadError(err)
	}
	fmt.Fprintln(progress, "  compiling the build tool (up to a minute)")
	// Not "go run", which does not pass an interrupt on. Windows needs the extension.
	tool := filepath.Join(work, "webapp.exe")
	if err = runGo(ctx, work, io.Discard, "build", "-o", tool, "./"+builder); err == nil {
		err = run(ctx, work, progress, tool)
	}
	if err != nil {
		return "", fmt.Errorf("cannot build the web app: %w", err)
	}
	return filepath.Join(work, "web", apparchive.Archive), nil
}

func downloadError(err error) error {
	first, _, _ := strings.Cut(err.Error(), "\n")
	return fmt.Errorf("cannot download the Go modules that the web app is built from; check your network connection and GOPROXY, then run this command again: %s", first)
}

func runGo(ctx context.Context, dir string, stdout io.Writer, args ...string) error {
	return run(ctx, dir, stdout, "go", args...)
}

// run runs a program without the Go settings that the user has made for other projects. If the
// program fails, the error is its error output.
func run(ctx context.Context, dir string, stdout io.Writer, program string, args ...string) error {
	var stderr strings.Builder
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = dir, stdout, &stderr
	cmd.Env = append(cmd.Environ(), "GO111MODULE=on", "GOWORK=off", "GOFLAGS=-buildvcs=false", "GOOS="+runtime.GOOS, "GOARCH="+runtime.GOARCH)
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	cmd.WaitDelay = 5 * time.Second
	err := cmd.Run()
	if err != nil && stderr.Len() > 0 {
		return errors.New(strings.TrimSpace(stderr.String()))
	}
	return err
}
