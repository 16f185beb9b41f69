//go:build !js

package programfigure

import (
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/figure/program"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/extract"
	"github.com/informerscope/informerscope/internal/listing/upstream"
)

// storedFigures returns the figures of stored runs of v0.37.2, as if a version had made them.
func storedFigures(t *testing.T, version string, names ...string) (figures []*Figure) {
	for _, name := range names {
		recording, err := program.Read(filepath.Join("../../cli/render/testdata/programs-v1", name))
		if err != nil {
			t.Fatal(err)
		}
		for _, process := range recording.Recorded {
			process.Trace.Process.ClientGo = version
		}
		f, err := New(recording)
		if err != nil {
			t.Fatal(err)
		}
		figures = append(figures, f)
	}
	return figures
}

func TestAProgramStepsIntoItsOwnVersion(t *testing.T) {
	lib := extract.Library(t.Context(), nil, io.Discard)
	names := []string{"queue", "index", "fifo", "informer"}
	listed := storedFigures(t, upstream.ClientGoVersion, names...)
	for _, version := range []string{"v0.37.2", upstream.ClientGoVersion} {
		module := upstream.ClientGo
		module.Version = version
		dir, err := extract.Dir(t.Context(), module)
		if err != nil {
			t.Fatal(err)
		}
		shown := map[string]bool{}
		for i, f := range storedFigures(t, version, names...) {
			if notice := f.versionNotice(); notice != "" {
				t.Errorf("%s: %s", version, notice)
			}
			for n := range f.program.Steps {
				w := f.Walk(n)
				if want := listed[i].Walk(n).Calls; len(w.Calls) != len(want) {
					t.Errorf("%s, figure %d, step %d: %d calls, want %d", version, i, n, len(w.Calls), len(want))
				}
				step := listing.NewStep(lib, w, "", upstream.Author{})
				for position := 1; position <= step.Len(); position++ {
					l := step.At(position, listing.Options{Lang: "en"})
					shown[l.Func.Name] = true
					checkListing(t, l, dir, version)
				}
			}
		}
		for _, name := range []string{"Typed.Add", "Typed.Get", "storeIndex.updateSingleIndex", "DeltaFIFO.Pop", "processorListener.run"} {
			if !shown[name] {
				t.Errorf("%s: no figure steps into %s", version, name)
			}
		}
	}
}

// checkListing checks that a listing names a version, and highlights a line as that version's module has it.
func checkListing(t *testing.T, l listing.Listing, dir, version string) {
	t.Helper()
	source, err := os.ReadFile(filepath.Join(dir, l.Func.File))
	if err != nil {
		t.Fatal(err)
	}
	row := l.Rows[slices.IndexFunc(l.Rows, func(r listing.Row) bool { return r.State == listing.Current })]
	want := strings.TrimSpace(strings.Split(string(source), "\n")[row.Number-1])
	if row.Text != want || !strings.Contains(l.Credit, version) || l.URL != l.Func.URL(row.Number) {
		t.Fatalf("%s shows %q in line %d, credits %q and links to %s; want %q", version, row.Text, row.Number, l.Credit, l.URL, want)
	}
}

func TestAProgramOfAnUnknownVersionHasNoLines(t *testing.T) {
	for version, want := range map[string]string{"v0.33.13": "the program uses v0.33.13", "v0.38.99": "go mod download k8s.io/client-go@v0.38.99"} {
		f := storedFigures(t, version, "queue")[0]
		f.FindPatch(extract.Patch)
		if notices := strings.Join(f.Notices("en"), "\n"); !strings.Contains(notices, want) {
			t.Errorf("%s: the notices are %q, want %q", version, notices, want)
		}
		for n := range f.program.Steps {
			if len(f.Walk(n).Stops) > 0 {
				t.Errorf("%s: step %d has lines", version, n)
			}
		}
	}
}

func TestShutDownStepsIntoNoDelayingQueueThatAProgramMayLack(t *testing.T) {
	recording, err := program.Read("../../cli/render/testdata/saved-v1/workers.json")
	if err != nil {
		t.Fatal(err)
	}
	f, err := New(recording)
	if err != nil {
		t.Fatal(err)
	}
	var called []string
	for n, step := range f.program.Steps {
		if step.Method != "ShutDown" {
			continue
		}
		for _, call := range f.Walk(n).Calls {
			called = append(called, call.Func.Name)
		}
	}
	if !slices.Equal(called, []string{"Typed.ShutDown"}) {
		t.Errorf("ShutDown steps into %q", called)
	}
}
