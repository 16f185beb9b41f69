//go:build trials

package trials

import (
	"bytes"
	"compress/gzip"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/input/source"
)

var samples = flag.String("samples", "", "absolute path of the directory to write the web app's recordings to")

// TestWriteSample records the web app's sample, and the cases of internal/screen/diagnosis/viewer/cases.go.
func TestWriteSample(test *testing.T) {
	if *samples == "" {
		test.Skip("make sample-recording runs this test")
	}
	t := New(test)
	// With a running cluster, a recording does not begin with the wait for one.
	kubeconfig := t.Cluster().AdminKubeconfig
	t.Setenv("KUBECONFIG", kubeconfig)
	for _, s := range []struct{ name, program, bugs, duration string }{
		{"operator", "operator", "hot-loop,stale-read,keeps-failing," + neverReady, "20s"},
		{"case-1", "controller", "stuck-worker", "20s"},
		{"case-2", "operator", "fight", "25s"},
		{"case-3", "operator", "backoff-bypassed", "10s"},
	} {
		t.Run(s.name, func(t Trial) {
			a := t.checkRecording(t.run("go", "run", "./"+s.program, "-context", t.contextOf(kubeconfig), "-bug", s.bugs, "-duration", s.duration))
			for kind := range strings.SplitSeq(s.bugs, ",") {
				if kind == neverReady && !linesPointToBug(a) || kind != neverReady && !t.pointsToBug(a, analysis.Kind(kind)) {
					t.Fatalf("the recording does not show the bug %s", kind)
				}
			}
			t.writeSample(a, filepath.Join(*samples, s.name+".rec"))
		})
	}
}

// writeSample writes a recording with its source excerpts, and without the paths of this machine.
func (t Trial) writeSample(a *analysis.Analysis, name string) {
	// Unlike -trimpath, this needs no second build of every dependency.
	goroot := strings.TrimSpace(t.Do(".", "go", "env", "GOROOT"))
	modules := strings.TrimSpace(t.Do(".", "go", "env", "GOMODCACHE"))
	namespace, _, _ := strings.Cut(a.KeyName(1), "/")
	trim := strings.NewReplacer(t.Root+"/", "", goroot+"/src/", "", modules+"/", "", namespace, "shop")
	trimmed := a.Rec.Rewrite(func(role, text string) string {
		if text = trim.Replace(text); filepath.IsAbs(text) {
			t.Fatalf("the %s %q is a path of this machine", role, text)
		}
		return text
	})
	tree, err := source.Open(t.examples())
	t.Must(err)
	excerpts, changed := tree.All(&trace.File{Recorder: trimmed})
	if changed > 0 || len(excerpts) == 0 {
		t.Fatalf("%d frames have source, and %d do not match theirs", len(excerpts), changed)
	}
	var lines, file bytes.Buffer
	w := trace.NewWriter(&lines, trimmed, trace.Source{})
	w.Excerpts(excerpts)
	t.Must(w.Flush())
	// The shutdown of a case would add errors and results that its story does not have.
	if at := bytes.Index(lines.Bytes(), []byte(`context canceled"]`)); at >= 0 && strings.HasPrefix(filepath.Base(name), "case-") {
		lines.Truncate(bytes.LastIndexByte(lines.Bytes()[:at], '\n') + 1)
	}
	zip, _ := gzip.NewWriterLevel(&file, gzip.BestCompression) // the level is valid
	_, err = lines.WriteTo(zip)
	t.Must(err)
	t.Must(zip.Close())
	if file.Len() > 300_000 {
		t.Fatalf("the sample has %d bytes; record for a shorter time", file.Len())
	}
	t.Must(os.WriteFile(name, file.Bytes(), 0o644))
}
