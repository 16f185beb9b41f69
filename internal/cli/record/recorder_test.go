package record

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/cli/clitest"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/anonymise"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchtrace"
	"github.com/informerscope/informerscope/server/gate"
	"github.com/informerscope/informerscope/server/hub"
	"github.com/informerscope/informerscope/server/tracecluster"
)

func newRecorder(source gate.Source, req gate.Request) *recorder {
	return &recorder{source: source, req: req, limit: watchtrace.MaxFile, log: slog.New(slog.DiscardHandler)}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// changing returns a recorder for one custom object that has a new version every second.
func changing(t *testing.T, versions, padding int) *recorder {
	var watch strings.Builder
	for rv := 1; rv <= versions; rv++ {
		fmt.Fprintf(&watch, `{"apiVersion":"acme.example.com/v1","kind":"AcmePolicy","metadata":{"name":"acme","namespace":"acme","resourceVersion":"%d"},"spec":{"nodeName":["acme"],"text":%q}}`, rv, strings.Repeat("x", padding))
	}
	c := must(tracecluster.Load(strings.NewReader(watch.String())))
	c.Advance(0)
	go c.Run(t.Context(), 1)
	return newRecorder(hub.New(t.Context(), c, nil), gate.Request{Resource: policies, Namespace: "acme"})
}

func recordFor(t *testing.T, r *recorder, d time.Duration, out *output) error {
	ctx, cancel := context.WithTimeout(t.Context(), d)
	defer cancel()
	return r.run(ctx, out)
}

// changes opens a trace as the web app does and returns the objects of its watch events.
func changes(data []byte, limit int) (objects []trace.Object) {
	rec := must(must(input.Open(bytes.NewReader(data), limit)).Trace()).Recorder
	for _, e := range rec.Since(1) {
		if e.Op == trace.FIFOPush {
			objects = append(objects, rec.Object(e.Val))
		}
	}
	return objects
}

func TestEventsReachTheFileWithinASecond(t *testing.T) {
	for _, name := range []string{"x.jsonl", "x.jsonl.gz"} {
		synctest.Test(t, func(t *testing.T) {
			path, r, done := filepath.Join(t.TempDir(), name), changing(t, 10, 0), make(chan error)
			go func() { done <- recordFor(t, r, time.Minute, must(openOutput(path, nil, nil))) }()
			time.Sleep(3900 * time.Millisecond)
			data := must(os.ReadFile(path)) // what SIGKILL would leave
			if got := len(changes(data, r.limit)); got != 3 || (data[0] == '{') != (name == "x.jsonl") {
				t.Errorf("%s starts with %q and has %d changes, want 3", name, data[0], got)
			}
			if err := <-done; err != nil {
				t.Error(err)
			}
		})
	}
}

func TestLongRecordingIsSplitWithoutGaps(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir, r := t.TempDir(), changing(t, 50, 1000)
		r.limit = 30_000
		if err := recordFor(t, r, time.Minute, must(openOutput(filepath.Join(dir, "x.jsonl.gz"), nil, nil))); err != nil {
			t.Fatal(err)
		}
		files, last := must(filepath.Glob(filepath.Join(dir, "x*.jsonl.gz"))), int64(1)
		for _, file := range files {
			for _, o := range changes(must(os.ReadFile(file)), r.limit) {
				if last++; trace.Number(o.RV) != last {
					t.Fatalf("%s has version %s, want %d", file, o.RV, last)
				}
			}
		}
		if last != 50 || len(files) < 3 {
			t.Errorf("%d files end at version %d", len(files), last)
		}
	})
}

type smallDisk struct{ data []byte }

func (d *smallDisk) Write(p []byte) (int, error) {
	n := min(len(p), 20_000-len(d.data))
	if d.data = append(d.data, p[:n]...); n < len(p) {
		return n, syscall.ENOSPC
	}
	return n, nil
}

func TestFullDiskKeepsWhatWasWritten(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var disk smallDisk
		err := recordFor(t, changing(t, 50, 0), time.Hour, must(openOutput("-", &disk, nil)))
		if n := len(changes(disk.data, watchtrace.MaxFile)); !errors.Is(err, syscall.ENOSPC) || n < 5 {
			t.Errorf("%d changes kept, error %v", n, err)
		}
	})
}

func TestLargeObjectsAreRecordedInFull(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var file bytes.Buffer
		err := recordFor(t, changing(t, 2, 1<<20), 2*time.Second, must(openOutput("-", &file, nil)))
		if got := changes(file.Bytes(), watchtrace.MaxFile); err != nil || len(got) != 1 || len(got[0].Body) < 1<<20 {
			t.Errorf("the object was not recorded in full: %v", err)
		}
	})
}

// failing is a source whose watches, and optionally lists, are forbidden.
type failing struct {
	gate.Source
	lists bool
}

func (f failing) List(ctx context.Context, req gate.Request) (body *gate.Body, err error) {
	if f.lists {
		return body, &gate.Problem{Code: 403, Text: "user acme is forbidden"}
	}
	return f.Source.List(ctx, req)
}

func (failing) Watch(context.Context, gate.Request) (gate.Stream, error) {
	return nil, &gate.Problem{Code: 403, Text: "user acme is forbidden"}
}

var policies = gate.Resource{Group: "acme.example.com", Version: "v1", Resource: "acmepolicies", Kind: "AcmePolicy", Namespaced: true}

func TestHeaderAndErrorsAreAnonymised(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := changing(t, 3, 0)
		r.source, r.mask = failing{Source: r.source}, anonymise.NewResource(policies.APIVersion(), policies.Kind)
		var file bytes.Buffer
		err := recordFor(t, r, 5*time.Second, must(openOutput("-", &file, nil)))
		if text := strings.ToLower(file.String()); err != nil || strings.Contains(text, "acme") || !strings.Contains(text, "error 403") {
			t.Errorf("%v\n%s", err, text)
		}
		must(tracecluster.Load(&file))
	})
}

func TestFailedStartLeavesFilesAlone(t *testing.T) {
	const earlier = `{"format":"informerscope-trace","version":1,"from":1}`
	synctest.Test(t, func(t *testing.T) {
		tooLarge := changing(t, 1, 10_000)
		tooLarge.limit = 15_000
		for _, r := range []*recorder{newRecorder(failing{lists: true}, pods), tooLarge} {
			dir := t.TempDir()
			old := filepath.Join(dir, "old.jsonl.gz")
			if err := os.WriteFile(old, []byte(earlier), 0o600); err != nil {
				t.Fatal(err)
			}
			for _, path := range []string{old, filepath.Join(dir, "new.jsonl")} {
				if err := recordFor(t, r, time.Minute, must(openOutput(path, nil, nil))); err == nil || !strings.Contains(err.Error(), "with -n") {
					t.Errorf("error %v does not suggest -n", err)
				}
			}
			if string(must(os.ReadFile(old))) != earlier || len(must(os.ReadDir(dir))) != 1 {
				t.Error("the directory was changed")
			}
		}
	})
}

func TestReplayServesTheRecordedResource(t *testing.T) {
	for _, args := range []string{"nodes -n ignored", "deployments.apps --anonymise", "pods --metadata-only"} {
		synctest.Test(t, func(t *testing.T) {
			code, file, said := clitest.Run(t, Command("dev"), "", strings.Fields("record --demo --for 100ms -o - "+args)...)
			if code != 0 {
				t.Fatal(said)
			}
			if got := must(tracecluster.Load(strings.NewReader(file))).Resources()[0]; got.String() != strings.Fields(args)[0] {
				t.Errorf("record %s is replayed as %s", args, got)
			}
		})
	}
}
