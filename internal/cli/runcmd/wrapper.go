package runcmd

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/recorder/gobuild"
)

// wrapperPrefix starts the name of the directory that holds the wrapper.
const wrapperPrefix = "informerscope-go-"

// The run command passes these variables to the wrapper.
const (
	envAddedFlags = "INFORMERSCOPE_WRAPPER_FLAGS"     // the words added to GOFLAGS
	envAnnounced  = "INFORMERSCOPE_WRAPPER_LIBRARIES" // the libraries that the user was told about
)

// WrapGo acts as the go command and exits, if the process was started as the run command's
// wrapper. Otherwise it returns.
func WrapGo() {
	if !isGo(os.Args[0]) {
		return
	}
	err := wrapGo(context.Background(), os.Args[1:])
	status, exited := errors.AsType[exitStatus](err)
	if err != nil && !exited {
		say(os.Stderr, "%v", err)
		status = 1
	}
	os.Exit(int(status))
}

func wrapGo(ctx context.Context, args []string) error {
	dirs := slices.DeleteFunc(filepath.SplitList(os.Getenv("PATH")), func(dir string) bool { return strings.HasPrefix(filepath.Base(dir), wrapperPrefix) })
	flags := strings.ReplaceAll(os.Getenv("GOFLAGS"), os.Getenv(envAddedFlags), "")
	if err := errors.Join(os.Setenv("PATH", strings.Join(dirs, string(os.PathListSeparator))), os.Setenv("GOFLAGS", strings.TrimSpace(flags))); err != nil {
		return err
	}
	goCommand, err := exec.LookPath("go")
	if err != nil {
		return err
	}
	environ := os.Environ()
	if gobuild.Builds(args) {
		b, err := gobuild.Prepare(ctx, goCommand, args, environ)
		if err == nil {
			if strings.Join(b.Libraries, ",") != os.Getenv(envAnnounced) {
				announce(os.Stderr, b)
			}
			err = b.Compile(ctx, os.Stderr)
		}
		switch {
		case err == nil, errors.Is(err, gobuild.ErrNotImported) && b.IsTest():
			args, environ = b.Args(), buildEnviron(b, environ)
		case !nothingToInstrument(err): // this may be a tool in another module, so the command goes on
			say(os.Stderr, "not instrumenting \"go %s\": %v", strings.Join(args, " "), err)
		}
	}
	cmd := exec.Command(goCommand, args...)
	cmd.Env, cmd.Stdin, cmd.Stdout, cmd.Stderr = environ, os.Stdin, os.Stdout, os.Stderr
	return become(cmd)
}
