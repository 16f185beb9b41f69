//go:build (recorder || trials) && unix

package runcmd

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/render"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// envWeb tells the stand-in for informerscope where the fonts and the listings are.
const envWeb = "RUNCMD_TEST_WEB"

// TestMain lets the test binary stand in for informerscope and for its go wrapper.
func TestMain(m *testing.M) {
	WrapGo()
	if os.Args[0] == "informerscope" {
		root := &cobra.Command{Use: "informerscope"}
		figures := render.Figures{Web: os.DirFS(os.Getenv(envWeb))}
		root.AddCommand(Build(), Run(Views{Figure: figures.Draw, CheckFigure: figures.Check, Summary: func(w io.Writer, dir string) error {
			_, err := fmt.Fprintln(w, "summary of", dir)
			return err
		}}))
		os.Exit(cli.Run(context.Background(), root, os.Args[1:], os.Stdin, os.Stdout, os.Stderr))
	}
	web, _ := filepath.Abs("../../../web")
	_ = os.Setenv(envWeb, web)
	os.Exit(m.Run())
}

// project is a user's module.
type project struct {
	testing.TB
	dir string
	env []string
}

func (p project) must(err error) {
	p.Helper()
	if err != nil {
		p.Fatal(err)
	}
}

// pinned returns a module that requires the pinned client-go and controller-runtime.
func pinned(t testing.TB) project {
	p := project{TB: t, dir: filepath.Join(t.TempDir(), "my operator")}
	for _, name := range []string{"go.mod", "go.sum"} {
		p.write(name, p.read("../../testing/conformance/priority/"+name))
	}
	const own = "github.com/informerscope/informerscope"
	p.do("go", "mod", "edit", "-module=example.com/operator", "-droprequire="+own, "-dropreplace="+own)
	return p
}

func (p project) read(path string) string {
	text, err := os.ReadFile(path)
	p.must(err)
	return string(text)
}

func (p project) write(name, text string) {
	name = filepath.Join(p.dir, name)
	p.must(os.MkdirAll(filepath.Dir(name), 0o755))
	p.must(os.WriteFile(name, []byte(text), 0o644))
}

// with adds a program from testdata.
func (p project) with(program string) project {
	p.must(os.CopyFS(filepath.Join(p.dir, program), os.DirFS("testdata/"+program)))
	return p
}

func (p project) command(args ...string) *exec.Cmd {
	program := args[0]
	if program == "informerscope" {
		var err error
		program, err = os.Executable()
		p.must(err)
	}
	cmd := exec.Command(program)
	cmd.Args, cmd.Dir = args, p.dir
	cmd.Env = append(cmd.Environ(), p.env...)
	return cmd
}

func (p project) try(args ...string) (stdout, stderr string, code int) {
	var out, errs bytes.Buffer
	cmd := p.command(args...)
	cmd.Stdout, cmd.Stderr = &out, &errs
	if err := cmd.Run(); cmd.ProcessState == nil {
		p.Fatal(err)
	}
	return out.String(), errs.String(), cmd.ProcessState.ExitCode()
}

func (p project) do(args ...string) string {
	p.Helper()
	stdout, stderr, code := p.try(args...)
	if code != 0 {
		p.Fatalf("%q exited with %d:\n%s%s", args, code, stdout, stderr)
	}
	return stdout
}

func runArgs(dir string, args ...string) []string {
	return append([]string{"informerscope", "run", "--serve=false", "-o", dir}, args...)
}

// record returns the command's output and the segments of its recording.
func (p project) record(args ...string) (stdout string, names []string) {
	p.Helper()
	dir := p.ArtifactDir() + "/" + filepath.Base(p.TempDir())
	return p.do(runArgs(dir, args...)...), segments(dir)
}

func (p project) load(names ...string) *trace.Recorder {
	p.Helper()
	d := trace.NewDecoder()
	for _, name := range names {
		_, err := io.WriteString(d, p.read(name))
		p.must(err)
		p.must(d.EndSegment())
	}
	p.must(d.Close())
	return d.File().Recorder
}

func events(rec *trace.Recorder, op trace.Op) []trace.Event {
	return slices.DeleteFunc(slices.Collect(rec.Range(1, rec.Len())), func(e trace.Event) bool { return e.Op != op || e.Flag&trace.Restated != 0 })
}

// queueState is what testdata/queue prints for a checkpoint.
type queueState struct {
	Queue, Dirty, Processing, Delayed []string
	Failures, Priorities              map[string]int64
	Unordered, HeapKnown, Paused      bool
}

// checkQueueReplay compares the replayed queue with the real one at each checkpoint: once from
// the start of the recording, and once from the snapshot of the checkpoint's segment. It returns the real states.
func (p project) checkQueueReplay(flags ...string) (want []queueState) {
	stdout, names := p.record(slices.Concat([]string{"--max-mb=2", "go", "run"}, flags, []string{"./queue"})...)
	p.must(json.Unmarshal([]byte(stdout), &want))
	recordings, compared := []*trace.Recorder{p.load(names...)}, 0
	for _, name := range names {
		recordings = append(recordings, p.load(name))
	}
	for n, rec := range recordings {
		system, subject := state.NewSystem(rec), rec.ComponentOf(rec.Event(2).Part)
		for _, e := range events(rec, trace.QueueAdd) {
			if rec.Parts()[e.Part].Name == "checkpoints" {
				round := trace.Number(rec.Text(e.Key))
				p.compareQueue(fmt.Sprintf("recording %d, checkpoint %d", n, round), system.At(subject, e.Seq), want[round])
				compared++
			} else if call := rec.CauseOf(e.Seq); n == 0 && (call == 0 || rec.Event(call).Op != trace.Enqueue || rec.Event(call).Key != e.Key) {
				p.Fatalf("%s has the cause %d", rec.Line(e), call)
			}
		}
	}
	if len(names) < 2 || compared != 2*len(want) {
		p.Errorf("made %d comparisons for %d checkpoints in %d segments", compared, len(want), len(names))
	}
	return want
}

func (p project) compareQueue(where string, s *state.State, want queueState) {
	var got queueState
	for _, id := range s.Queue {
		got.Queue = append(got.Queue, s.Text(id))
	}
	for _, w := range s.Heap {
		got.Delayed = append(got.Delayed, s.Text(w.Key))
	}
	got.Failures, got.Priorities = map[string]int64{}, map[string]int64{}
	for _, k := range s.Keys {
		key := s.Text(k.ID)
		got.Failures[key], got.Priorities[key] = k.Failures, k.Priority
		if k.Bits&trace.Dirty != 0 {
			got.Dirty = append(got.Dirty, key)
		}
		if k.Bits&trace.Processing != 0 {
			got.Processing = append(got.Processing, key)
		}
	}
	p.compare(where+": queue", got.Queue, want.Queue, want.Unordered)
	p.compare(where+": dirty", got.Dirty, want.Dirty, true)
	p.compare(where+": processing", got.Processing, want.Processing, true)
	if s.Paused != want.Paused {
		p.Fatalf("%s: paused is %t, want %t", where, s.Paused, want.Paused)
	}
	if want.HeapKnown {
		p.compare(where+": delayed", got.Delayed, want.Delayed, true)
	}
	for key, failures := range want.Failures {
		if got.Failures[key] != failures || got.Priorities[key] != want.Priorities[key] {
			p.Fatalf("%s: %s has %d failures and priority %d, want %d and %d", where, key, got.Failures[key], got.Priorities[key], failures, want.Priorities[key])
		}
	}
}

func (p project) compare(what string, got, want []string, unordered bool) {
	p.Helper()
	if unordered {
		got, want = slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(want))
	}
	if !slices.Equal(got, want) {
		p.Fatalf("%s:\n got %q\nwant %q", what, got, want)
	}
}

// trimControllerRuntime replaces controller-runtime by a directory with only its priority queue.
// The real metrics package takes minutes to compile, and an unnamed queue does not use it.
func (p project) trimControllerRuntime() {
	var m struct{ Path, Dir string }
	p.must(json.Unmarshal([]byte(p.do("go", "mod", "download", "-json", "sigs.k8s.io/controller-runtime")), &m))
	for _, name := range []string{"go.mod", "pkg/internal/controller/controller.go", "pkg/controller/priorityqueue/priorityqueue.go", "pkg/controller/priorityqueue/metrics.go"} {
		p.write("trimmed/"+name, p.read(filepath.Join(m.Dir, name)))
	}
	p.write("trimmed/pkg/internal/metrics/metrics.go", `package metrics
import "k8s.io/client-go/util/workqueue"
type WorkqueueMetricsProvider struct{ workqueue.MetricsProvider }
type DepthMetricWithPriority interface{ Inc(int); Dec(int) }
type MetricsProviderWithPriority interface{ NewDepthMetricWithPriority(string) DepthMetricWithPriority }
`)
	p.do("go", "mod", "edit", "-replace="+m.Path+"=./trimmed")
}

// checkInformerReplay compares the recorded notifications and the replayed store with the real ones.
func (p project) checkInformerReplay(mode, fifo string, flags ...string) {
	stdout, names := p.record(slices.Concat([]string{"--max-mb=2", "go", "run"}, flags, []string{"./informer", mode})...)
	var got, want struct{ Calls, Store []string }
	p.must(json.Unmarshal([]byte(stdout), &want))
	rec := p.load(names...)
	for _, e := range events(rec, trace.NoteTake) {
		push := rec.Event(rec.CauseOf(e.Seq))
		call := fmt.Sprint(push.Before, " ", rec.Text(push.Key))
		if push.After&trace.NoteUnknown == 0 {
			call += fmt.Sprint("@", push.A)
		}
		got.Calls = append(got.Calls, call)
	}
	p.compare("handler calls", got.Calls, want.Calls, false)
	a := analysis.Of(rec)
	for _, call := range a.Calls[1:] {
		if _, compared := a.Diff(call.Change); call.Kind == analysis.ByEvent && (call.Change == 0 || call.Type == analysis.Updated && !compared) {
			p.Fatalf("%s has no change or no changed fields", rec.Line(rec.Event(uint64(call.Start))))
		}
	}
	if len(events(rec, trace.ReflError)) == 0 || len(events(rec, trace.FIFOSynced)) != 1 || !rec.HasPart("fifo "+fifo) {
		p.Errorf("want a reflector error, one sync and a %s FIFO in %v", fifo, rec.Parts())
	}
	for _, rec := range []*trace.Recorder{rec, p.load(names[len(names)-1])} {
		s, indexed := state.NewSystem(rec).At(1, rec.Len()), 0
		got.Store = nil
		for _, item := range s.Store.Items {
			got.Store = append(got.Store, s.Text(item.Key)+"@"+rec.Object(item.Object).RV)
		}
		p.compare("store", got.Store, want.Store, true)
		for _, posting := range s.Index {
			indexed += len(posting.Keys)
		}
		if indexed != len(want.Store) {
			p.Errorf("the index has %d keys, want %d", indexed, len(want.Store))
		}
	}
}
