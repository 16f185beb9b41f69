package source

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
)

const code = `package web

func (r *Reconciler) Reconcile() error {
	log.Info("start")
	return r.save()
}

func (r *Reconciler) save() error {
	log.Info("saving")
	err := r.Status().
		Update(ctx, site)
	log.Info("saved")
	return retry(func() error {
		return err
	})
}
`

const pkg = "example.com/op/internal/web"

var started = time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)

// recording returns a recording with one write from a file, and the write's frame.
func recording(file string) (*trace.File, trace.Frame) {
	rec := trace.New(0)
	rec.Process.Start = started.Format(time.RFC3339)
	write := trace.Frame{Func: pkg + ".(*Reconciler).save", File: file, Line: 11}
	site := rec.AddSite(write, trace.Frame{Func: pkg + ".(*Reconciler).Reconcile", File: file, Line: 5})
	rec.Link(rec.Append(trace.Event{Op: trace.Heartbeat}), 0, 0)
	server := rec.AddPart("server", "server")
	rec.Link(rec.Append(trace.Event{Op: trace.WriteSend, Part: server.Part(), Before: trace.VerbUpdate}), 0, site)
	return &trace.File{Recorder: rec}, write
}

// tree writes files, given as names and contents, that were saved at a time.
func tree(t *testing.T, saved time.Time, files ...string) *Tree {
	t.Helper()
	dir := t.TempDir()
	for i := 0; i < len(files); i += 2 {
		name := filepath.Join(dir, files[i])
		for _, err := range []error{os.MkdirAll(filepath.Dir(name), 0o755), os.WriteFile(name, []byte(files[i+1]), 0o644), os.Chtimes(name, saved, saved)} {
			if err != nil {
				t.Fatal(err)
			}
		}
	}
	opened, err := Open(dir)
	if err != nil {
		t.Fatal(err)
	}
	return opened
}

func recorded(e trace.Excerpt) string {
	if lines := excerpt.Lines(e, 0, 0); len(lines) == 1 {
		return lines[0].Text
	}
	return ""
}

const (
	goMod = "module example.com/op\n"
	web   = "internal/web/web.go"
	want  = "Update(ctx, site)"
)

func TestFindsTheFileWhereverItWasBuilt(t *testing.T) {
	trees := map[string][]string{
		"the module":         {"go.mod", goMod, web, code, "web.go", "package op"},
		"a parent directory": {"op/go.mod", goMod, "op/" + web, code},
		"a package":          {"web.go", code},
		"CRLF and a BOM":     {"go.mod", "\ufeff" + goMod, web, "\ufeff" + strings.ReplaceAll(code, "\n", "\r\n")},
	}
	for name, files := range trees {
		for _, path := range []string{"/workspace/" + web, "example.com/op/" + web, `C:\src\op\internal\web\web.go`} {
			f, frame := recording(path)
			if e := tree(t, started, files...).Lookup(f)(frame); recorded(e) != want || e.Notice != "" {
				t.Errorf("%s, %s: got %+v", name, path, e)
			}
		}
	}
}

func TestAChangedFileNeverGivesAnotherLine(t *testing.T) {
	f, frame := recording("/workspace/" + web)
	lines := strings.SplitAfter(code, "\n")
	for i := range lines {
		head, tail := strings.Join(lines[:i], ""), strings.Join(lines[i+1:], "")
		for _, edited := range []string{head + tail, head + "\n" + lines[i] + tail, head + "x()\ny()\n" + lines[i] + tail, head} {
			e := tree(t, started.Add(time.Hour), "go.mod", goMod, web, edited).Lookup(f)(frame)
			if got := recorded(e); got == want && e.Notice != excerpt.Newer || got != want && (got != "" || e.Notice != excerpt.Changed) {
				t.Errorf("got %q with the notice %q for\n%s", got, e.Notice, edited)
			}
		}
	}
	// The edit can also lie between the build and the start of the recording.
	if e := tree(t, started, "go.mod", goMod, web, "\n"+code).Lookup(f)(frame); e.Notice != excerpt.Changed {
		t.Errorf("an older file with other lines gives %+v", e)
	}
}

func TestAPlaceWithoutAFunctionIsNoChange(t *testing.T) {
	f, frame := recording("/workspace/" + web)
	spec := f.Recorder.AddSite(trace.Frame{File: frame.File, Line: 4})
	f.Recorder.Link(f.Recorder.Append(trace.Event{Op: trace.TestBegin}), 0, spec)
	if list, changed := tree(t, started, "go.mod", goMod, web, code).All(f); changed != 0 || len(list) < 2 {
		t.Errorf("%d excerpts count as changed: %+v", changed, list)
	}
}

func TestReadsOnlyGoFilesInsideTheDirectory(t *testing.T) {
	outside := tree(t, started, "web.go", code, "web/web.go", code).dir
	inside := tree(t, started, "web.txt", code, "other/web.go", code)
	for link, target := range map[string]string{"web.go": filepath.Join(outside, "web.go"), "web": filepath.Join(outside, "web"), "text.go": "web.txt"} {
		if err := os.Symlink(target, filepath.Join(inside.dir, link)); err != nil {
			t.Skip(err)
		}
	}
	for _, path := range []string{filepath.Join(outside, "web.go"), "../" + filepath.Base(outside) + "/web.go", "web/web.go", "web.txt", "text.go", ""} {
		f, frame := recording(path)
		if e := inside.Lookup(f)(frame); e.Lines != nil || e.Notice != excerpt.Missing {
			t.Errorf("%s: got %+v", path, e)
		}
	}
	f, frame := recording("/go/pkg/mod/example.com/op@v1.0.0/" + web)
	if e := tree(t, started, "go.mod", "module example.com/other", web, code).Lookup(f)(frame); e.Notice != excerpt.Missing {
		t.Errorf("a dependency's file with the same name gives %+v", e)
	}
}

func TestAFileCarriesItsExcerpts(t *testing.T) {
	f, frame := recording("/workspace/" + web)
	list, _ := tree(t, started, "go.mod", goMod, web, code).All(f)
	var b bytes.Buffer
	w := trace.NewWriter(&b, f.Recorder, f.Source)
	w.Excerpts(list)
	if err := w.Flush(); err != nil {
		t.Fatal(err)
	}
	read, err := trace.ReadFile(&b)
	if err != nil {
		t.Fatal(err)
	}
	var none *Tree
	if e := none.Lookup(read)(frame); recorded(e) != want || e.Path != web || len(read.Excerpts()) != 2 {
		t.Errorf("got %+v of %d excerpts", e, len(read.Excerpts()))
	}
}
