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

// restorePathFlag makes the wrapper run the rest of its arguments with the wrapper first on PATH.
const restorePathFlag = "-informerscope-exec"

// builtMarker is a file that the wrapper creates beside itself when it instruments a build.
const builtMarker = "built"

// The run command passes these variables to the wrapper.
const (
	envWrapperDir = "INFORMERSCOPE_WRAPPER_DIR"
	envAddedFlags = "INFORMERSCOPE_WRAPPER_FLAGS"     // the words added to GOFLAGS
	envAnnounced  = "INFORMERSCOPE_WRAPPER_LIBRARIES" // the libraries that the user was told about
)

// WrapGo acts as the go command and exits, if the process was started as the run command's
// wrapper. Otherwise it returns.
func WrapGo() {
	if !isGo(os.Args[0]) {
		return
	}
	var err error
	if len(os.Args) > 2 && os.Args[1] == restorePathFlag {
		err = become(attached(os.Args[2:], wrapperFirst(os.Environ(), os.Getenv(envWrapperDir))))
	} else {
		err = wrapGo(context.Background(), os.Args[1:])
	}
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
	wrapperDir := os.Getenv(envWrapperDir) // empty if a script cleared the environment
	command, environ, instrumented := append([]string{goCommand}, args...), os.Environ(), false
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
			command, environ, instrumented = append([]string{goCommand}, b.Args()...), buildEnviron(b, environ), true
			if wrapperDir != "" {
				_ = os.WriteFile(filepath.Join(wrapperDir, builtMarker), nil, 0o600) // it only improves a message
			}
		case !nothingToInstrument(err): // this may be a tool in another module, so the command goes on
			say(os.Stderr, "not instrumenting \"go %s\": %v", strings.Join(args, " "), err)
		}
	}
	dir := ""
	if !instrumented && wrapperDir != "" && gobuild.StartsProgram(args) {
		command, dir = gobuild.ToolCommand(ctx, goCommand, args, environ, restorePath(wrapperDir))
	}
	if dir != "" {
		if err := os.Chdir(dir); err != nil {
			return err
		}
	}
	return become(attached(command, environ))
}

func restorePath(wrapperDir string) []string {
	return []string{filepath.Join(wrapperDir, "go"), restorePathFlag}
}

func wrapperFirst(environ []string, wrapperDir string) []string {
	return append(environ, "PATH="+wrapperDir+string(os.PathListSeparator)+os.Getenv("PATH"))
}

// attached returns a command that has the standard streams of this process.
func attached(command, environ []string) *exec.Cmd {
	cmd := exec.Command(command[0], command[1:]...)
	cmd.Env, cmd.Stdin, cmd.Stdout, cmd.Stderr = environ, os.Stdin, os.Stdout, os.Stderr
	return cmd
}
