// Package runcmd implements the run and build commands, which record an unmodified controller.
package runcmd

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/internal/cli"
	browser "github.com/informerscope/informerscope/internal/cli/launch"
	"github.com/informerscope/informerscope/internal/cli/reportflags"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/recorder/gobuild"
	"github.com/informerscope/informerscope/internal/recorder/instrument/hookruntime"
	"github.com/spf13/cobra"
)

// shutdownWait is how long a controller may outlive a command that a signal ended, such as go run.
const shutdownWait = 10 * time.Second

// Views presents the recording in a directory.
type Views struct {
	// Live serves the viewer on the listen address until stop is called.
	Live func(cmd *cobra.Command, dir, listen string) (url string, stop func(), err error)
	// Summary prints the main results.
	Summary func(w io.Writer, dir string) error
	// Figure draws a program's figure with some flags of render, and CheckFigure checks those flags.
	Figure      func(cmd *cobra.Command, dir string, flags []string) error
	CheckFigure func(flags []string) error
}

type runOptions struct {
	views          Views
	output, listen string
	serve, values  bool
	maxMB          int32
	provoke        provocation
	figure         figureOptions
}

// Run returns the run command.
func Run(views Views) *cobra.Command {
	o := runOptions{views: views}
	cmd := &cobra.Command{
		Use:   "run [flags] -- COMMAND [ARG...]",
		Short: "Record your controller and see why each reconcile ran",
		Long: `Run a command that builds and starts your controller, and record its informers, workqueues,
reconciles and API writes. Go builds inside the command use instrumented copies of your own
versions of client-go and controller-runtime. Your files do not change.

The command keeps its standard streams, signals and exit code. A summary follows on stderr.

--figure draws a small program or a test instead: each call of a workqueue, a rate limiter, a Store,
an Indexer or a FIFO is a step beside its line. The figure contains that source. An .svg file
is animated, and a .json file is for a block in a post. There is no viewer, and the recording is kept
only with -o, for "informerscope render".

--provoke injects faults, so the controller can create duplicates. They apply only to a fake client,
envtest's API server or --provoke-server. If no fault was injected, run fails.`,
		Example: `  informerscope run -- make run
  informerscope run -o rec -- go run ./cmd
  informerscope run -o rec --serve=false -- go test ./...
  informerscope run --figure queue.html -- go run .
  informerscope run --provoke errors -- make test
  informerscope run --provoke stale@controller.go:52 -- make test`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := flagsFromEnvironment(cmd); err != nil {
				return err
			}
			switch {
			case len(args) == 0:
				return cli.Usagef("name the command to record, for example: informerscope run -- go run ./cmd")
			case o.maxMB < 1:
				return cli.Usagef("--max-mb must be at least 1")
			}
			if err := cmp.Or(o.checkFigure(cmd), o.provoke.parse(cmd, args), browser.CheckFlag(cmd, o.serve)); err != nil {
				return err
			}
			reportflags.WarnIfFormat(cmd.ErrOrStderr(), o.output)
			return passGoError(cmd.ErrOrStderr(), o.run(cmd, args))
		},
	}
	f := cmd.Flags()
	f.SetInterspersed(false)
	f.StringVarP(&o.output, "output", "o", "", "`directory` for the recording (default: a new temporary directory)")
	f.BoolVar(&o.serve, "serve", true, "serve the viewer while the command runs")
	f.StringVar(&o.listen, "listen", "", "loopback `address` of the viewer (default: a free port)")
	f.BoolVar(&o.values, "values", false, "also record the old and new values of changed fields, except in Secrets")
	f.Int32Var(&o.maxMB, "max-mb", hookruntime.DefaultMaxMB, "disk budget of each process in `megabytes`; older events are deleted")
	browser.AddFlag(cmd)
	addLinesFlag(cmd)
	o.figure.addFlags(cmd)
	o.provoke.addFlags(cmd)
	return cmd
}

// flagsFromEnvironment makes the recorder's variables the defaults of their flags.
func flagsFromEnvironment(cmd *cobra.Command) error {
	for _, pair := range [][2]string{{"values", hookruntime.EnvValues}, {"max-mb", hookruntime.EnvMaxMB}, {"lines", gobuild.EnvLines}} {
		flag, variable := pair[0], pair[1]
		value := os.Getenv(variable)
		if value == "" || cmd.Flag(flag) == nil || cmd.Flags().Changed(flag) {
			continue
		}
		if err := cmd.Flags().Set(flag, value); err != nil {
			return cli.Usagef("%s=%q is not a valid value for --%s", variable, value, flag)
		}
		say(cmd.ErrOrStderr(), "%s sets --%s=%s", variable, flag, cmd.Flag(flag).Value)
	}
	return nil
}

func (o runOptions) run(cmd *cobra.Command, args []string) error {
	stderr := cmd.ErrOrStderr()
	if _, err := exec.LookPath(args[0]); err != nil {
		return err
	}
	dir, created, err := outputDir(o.output)
	if err != nil {
		return fmt.Errorf("cannot create the recording: %w", err)
	}
	isFigure := o.figure.file != ""
	if isFigure && o.output == "" {
		defer os.RemoveAll(dir)
	} else if created {
		defer os.Remove(dir) // only if it is still empty
	}
	if err := checkWritable(dir); err != nil {
		return fmt.Errorf("cannot write the recording to %s: %w; choose another directory with -o", dir, err)
	}
	plan, err := o.provoke.begin()
	if err != nil {
		return fmt.Errorf("cannot prepare the faults: %w", err)
	}
	defer o.provoke.close()
	l, err := newLaunch(cmd, args, plan)
	if err != nil {
		return err
	}
	defer l.close()
	earlier := segments(dir)
	if len(earlier) > 0 && !isFigure {
		say(stderr, "%s already holds a recording; this run is added to it", dir)
	}
	if !isFigure || o.output != "" {
		say(stderr, "recording to %s", dir)
	}
	if o.serve {
		url, stop, err := o.views.Live(cmd, dir, o.listen)
		if err != nil {
			return err
		}
		defer stop()
		say(stderr, "viewer at %s", url)
	}
	child := l.command(cmd, hookruntime.EnvRecord+"="+dir, hookruntime.EnvMaxMB+"="+fmt.Sprint(o.maxMB), hookruntime.EnvValues+"="+strconv.FormatBool(o.values))
	if err := cmd.Context().Err(); err != nil {
		return err
	}
	if isFigure {
		return o.runForFigure(cmd, child, dir, earlier)
	}
	status, signaled, err := supervise(child)
	if err != nil {
		return err
	}
	hasLines, _ := cmd.Flags().GetBool("lines")
	failedByItself := status != 0 && !signaled && plan == ""
	if failedByItself && l.built() {
		hint := "recording changes timing, so a race can fail more often"
		if hasLines {
			hint += "; if a test counts allocations, try --lines=false"
		}
		defer say(stderr, "%s", hint) // after the summary
	}
	recorded := slices.DeleteFunc(segments(dir), func(name string) bool { return slices.Contains(earlier, name) })
	if len(recorded) == 0 {
		if err := checkWritable(dir); errors.Is(err, fs.ErrNotExist) {
			say(stderr, "the recording is lost: %s was deleted while the command ran; use -o to choose a directory that the command does not clean", dir)
			return max(status, 1)
		} else if err != nil {
			say(stderr, "nothing was recorded: cannot write to %s: %v", dir, err)
			return max(status, 1)
		}
		if plan != "" {
			say(stderr, "no fault was injected, because no controller ran")
		}
		return l.nothingRecorded(stderr, status)
	}
	trim(recorded, signaled)
	if err := o.views.Summary(stderr, dir); err != nil {
		say(stderr, "cannot summarize the recording: %v", err)
	}
	if len(earlier) > 0 {
		say(stderr, "the findings include earlier runs; to check a fix, use -o with a new directory")
	}
	say(stderr, "for details, run: %s, or: %s", evidence.Command("analyze", dir), evidence.Command("open", dir))
	if !o.provoke.report(stderr) {
		status = max(status, 1)
	}
	return status.err()
}

// outputDir returns the absolute path of a directory that exists.
func outputDir(name string) (dir string, created bool, err error) {
	_, missing := os.Stat(name)
	if name == "" {
		name, err = os.MkdirTemp("", "informerscope-recording-")
	} else {
		err = os.MkdirAll(name, 0o700)
	}
	if err == nil {
		dir, err = filepath.Abs(name)
	}
	return dir, missing != nil, err
}

// checkWritable creates and removes a directory in dir, as a recording process would.
func checkWritable(dir string) error {
	probe, err := os.MkdirTemp(dir, ".probe-")
	if pathError, ok := errors.AsType[*fs.PathError](err); ok {
		return pathError.Err
	}
	return errors.Join(err, os.Remove(probe))
}

func segments(dir string) []string {
	names, _ := fs.Glob(os.DirFS(dir), "*/[0-9]*.jsonl") // the pattern is valid
	for i, name := range names {
		names[i] = filepath.Join(dir, name)
	}
	return names
}

// trim makes segments plain JSON Lines files. A segment that cannot be trimmed still opens.
func trim(names []string, wait bool) {
	deadline := time.Now().Add(shutdownWait)
	for _, name := range names {
		for errors.Is(hookruntime.TrimSegment(name), hookruntime.ErrSegmentInUse) && wait && time.Now().Before(deadline) {
			time.Sleep(50 * time.Millisecond)
		}
	}
}

func say(w io.Writer, format string, args ...any) {
	fmt.Fprintf(w, "informerscope: "+format+"\n", args...)
}
