package watch

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"strings"
	"syscall"
	"testing"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/diagnosis/input/recordings"
)

const earlierWatch = `{"type":"BOOKMARK","time":"2026-01-01T00:00:00Z","informerscope":{"watch":1},"object":{}}` + "\n"

// titlePage stands in for the HTML report.
func titlePage(w io.Writer, watch io.Reader, name, _ string) error {
	fmt.Fprintf(w, "<title>%s</title>", name)
	_, err := io.Copy(w, watch)
	return err
}

// interruptAfterChange returns a context that ends when the watch has read one change.
func interruptAfterChange(t *testing.T, f *fakeServer, before func()) context.Context {
	ctx, interrupt := context.WithCancel(t.Context())
	go func() {
		defer interrupt()
		f.modify("a", 2)
		f.events <- ""
		f.events <- "" // the second watch has opened
		before()
	}()
	return ctx
}

func wantSaved(t *testing.T, name string) {
	t.Helper()
	rec, err := recordings.Open(t.Context(), name, nil)
	if err != nil {
		t.Fatal(err)
	}
	if s := rec.Changes.Summary(0); s.Objects != 1 || len(rec.Notices) > 1 { // one notice is about the simulation
		t.Errorf("%s has %d objects and the notices %v", name, s.Objects, rec.Notices)
	}
}

func TestTheNameChoosesTheFormat(t *testing.T) {
	for name, start := range map[string]string{"x.JSONL.GZ": "\x1f\x8b", "x.zip": "PK", "x.HTML": "<title>x.HTML</title>{", "x": "{"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f, dir := newFakeServer(t), t.TempDir()
			path := dir + "/" + name
			if err := os.WriteFile(path, []byte(earlierWatch), 0o644); err != nil {
				t.Fatal(err)
			}
			ctx := interruptAfterChange(t, f, func() {
				if data, _ := os.ReadFile(path); string(data) != earlierWatch {
					t.Errorf("while the watch runs, the old file has %.20q", data)
				}
			})
			code, _, stderr := runWatch(ctx, f, "configmaps", "-o", path)
			data, _ := os.ReadFile(path)
			if left, _ := os.ReadDir(dir); code != 0 || !bytes.HasPrefix(data, []byte(start)) || len(left) != 2 {
				t.Fatalf("exit code %d, content %.30q, files %v: %s", code, data, left, stderr)
			}
			_, kept, _ := strings.Cut(stderr, "kept the earlier "+path+" as ")
			kept, _, _ = strings.Cut(kept, "\n")
			if data, _ := os.ReadFile(kept); string(data) != earlierWatch {
				t.Errorf("the earlier watch is not kept as %q: %s", kept, stderr)
			}
			if name != "x.HTML" {
				wantSaved(t, path)
			}
		})
	}
}

func TestOtherFormatsAreRefused(t *testing.T) {
	t.Chdir(t.TempDir())
	f := newFakeServer(t)
	for name, want := range map[string]string{"name": "names a file", "jsonpath={.kind}": "names a file", "x.tar.gz": `use "x.jsonl.gz"`} {
		if code, _, stderr := runWatch(t.Context(), f, "-o", name); code != 2 || !strings.Contains(stderr, want) {
			t.Errorf("-o %s: exit code %d: %s", name, code, stderr)
		}
	}
}

type writerFunc func([]byte) (int, error)

func (f writerFunc) Write(p []byte) (int, error) { return f(p) }

func TestTheFileAndTheReportSurviveABrokenPipe(t *testing.T) {
	f, saved := newFakeServer(t), t.TempDir()+"/x.jsonl.gz"
	tee := writerFunc(func([]byte) (int, error) {
		wantSaved(t, saved)
		return 0, syscall.EPIPE
	})
	var stderr bytes.Buffer
	args := []string{"configmaps", "-o", saved, "--kubeconfig", f.kubeconfig, "--serve=false"}
	code := cli.Run(interruptAfterChange(t, f, func() {}), Command("test", nil, nil), args, nil, tee, &stderr)
	if code != 0 || !strings.Contains(stderr.String(), "does not show failed writes") {
		t.Errorf("exit code %d: %s", code, &stderr)
	}
}

func TestAnErrorNamesTheCluster(t *testing.T) {
	f := newFakeServer(t)
	f.change(func() { f.refusal = 503 })
	if code, _, stderr := runWatch(t.Context(), f); code != 1 || !strings.Contains(stderr, `context "test" at http://127.0.0.1:`) {
		t.Errorf("exit code %d: %s", code, stderr)
	}
}
