package outfile

import (
	"archive/zip"
	"context"
	"errors"
	"io"
	"maps"
	"os"
	"runtime"
	"strings"
	"testing"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// withOldFile changes to a new directory that has the file "out" with the content "old".
func withOldFile(t *testing.T) {
	t.Chdir(t.TempDir())
	must(0, os.WriteFile("out", []byte("old"), 0o640))
}

func wantFiles(t *testing.T, want map[string]string) {
	t.Helper()
	got := map[string]string{}
	for _, e := range must(os.ReadDir(".")) {
		got[e.Name()] = string(must(os.ReadFile(e.Name())))
	}
	if !maps.Equal(got, want) {
		t.Errorf("the directory has %q, want %q", got, want)
	}
}

func TestAFailureLeavesEveryOldFile(t *testing.T) {
	interrupted, interrupt := context.WithCancel(t.Context())
	interrupt()
	for name, fail := range map[string]func(*Batch) error{
		"interrupted":    func(b *Batch) error { return b.Commit(interrupted) },
		"missing folder": func(b *Batch) error { return b.WriteFile(File{Name: "missing/second", Mode: Public}, nil) },
		"half written": func(b *Batch) error {
			return b.Write(File{Name: "second", Mode: Public}, func(w io.Writer) error {
				must(io.WriteString(w, "half"))
				return errors.New("no space left")
			})
		},
	} {
		t.Run(name, func(t *testing.T) {
			withOldFile(t)
			var b Batch
			must(0, b.WriteFile(File{Name: "out", Kind: Listed, Mode: Public}, []byte("new")))
			if err := fail(&b); err == nil || strings.Contains(err.Error(), ".informerscope-") {
				t.Errorf("got %v, want an error that names no temporary file", err)
			}
			b.Discard()
			wantFiles(t, map[string]string{"out": "old"})
		})
	}
}

func TestLinksAndModesSurvive(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("needs symbolic links and modes")
	}
	withOldFile(t)
	must(0, os.Symlink("out", "link"))
	for _, c := range []struct{ mode, want os.FileMode }{{Public, must(os.Stat("out")).Mode()}, {Private, 0o600}} {
		must(0, WriteFile(t.Context(), "link", c.mode, []byte("new")))
		wantFiles(t, map[string]string{"out": "new", "link": "new"})
		if got := must(os.Stat("out")).Mode(); got != c.want {
			t.Errorf("the mode is %v, want %v", got, c.want)
		}
	}
	must(0, WriteFile(t.Context(), os.DevNull, Public, []byte("new")))
	if must(os.Stat(os.DevNull)).Mode().IsRegular() {
		t.Error("a device was replaced")
	}
}

func startStream(name string, convert Converter, text string) *Stream {
	s := must(OpenStream(name, convert, io.Discard))
	must(io.WriteString(s, text))
	must(0, s.Flush())
	return s
}

// withOldCapture is withOldFile with the content oldTrace. It returns the name under which the file would be kept.
func withOldCapture(t *testing.T) (kept string) {
	withOldFile(t)
	put("out", oldTrace)
	return "out" + keptDate
}

func TestAStreamTakesAnOldFilesNameOnlyWhenItIsComplete(t *testing.T) {
	kept := withOldCapture(t)
	must(0, must(OpenStream("out", nil, io.Discard)).Close())
	must(0, must(OpenStream("empty", nil, io.Discard)).Close())
	wantFiles(t, map[string]string{"out": oldTrace})

	must(0, startStream("out", nil, "failed").Abandon())
	s, fresh := startStream("out", nil, "new"), startStream("fresh", nil, "growing")
	wantFiles(t, map[string]string{"out": oldTrace, "out.partial": "failed", "out.partial2": "new", "fresh": "growing"})
	must(0, errors.Join(s.Close(), fresh.Close()))
	wantFiles(t, map[string]string{"out": "new", kept: oldTrace, "out.partial": "failed", "fresh": "growing"})
}

func TestTwoStreamsWithOneNameBothSurvive(t *testing.T) {
	t.Chdir(t.TempDir())
	first, second := must(OpenStream("out", nil, io.Discard)), must(OpenStream("out", nil, io.Discard))
	must(io.WriteString(first, oldTrace))
	must(io.WriteString(second, "second"))
	must(0, first.Close())
	must(0, os.Chtimes("out", oldTime, oldTime))
	must(0, second.Close())
	wantFiles(t, map[string]string{"out": "second", "out" + keptDate: oldTrace})
}

func TestAStreamIsConvertedAtItsEnd(t *testing.T) {
	withOldCapture(t)
	failing := startStream("out", func(io.Writer, io.Reader) error { return errors.New("no web app") }, "events")
	if err := failing.Close(); err == nil || string(must(os.ReadFile("out"))) != oldTrace || must(os.Stat(failing.Path())).Size() == 0 {
		t.Errorf("a failed conversion (%v) must keep the old file and the events", err)
	}
	copied := func(w io.Writer, r io.Reader) error {
		_, err := io.Copy(w, r)
		return err
	}
	must(0, startStream("w.ZIP", copied, "events").Close())
	archive := must(zip.OpenReader("w.ZIP"))
	defer archive.Close()
	if got := string(must(io.ReadAll(must(archive.Open("w.jsonl"))))); got != "events" {
		t.Errorf("the archive holds %q", got)
	}
	if _, err := os.Stat("w.ZIP.partial"); err == nil {
		t.Error("the partial file is still there")
	}
}
