package load

import (
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// heartbeats returns a segment with two events.
func heartbeats(pid, from int) string {
	return fmt.Sprintf(`{"format":"informerscope-trace","version":2,"from":%d,"process":{"program":"m","pid":%d,"start":"2026-01-02T03:04:05Z"}}`+"\n[145,%[1]d]\n[145]\n", from, pid)
}

func compressed(t *testing.T, s string) string {
	var b bytes.Buffer
	zip := gzip.NewWriter(&b)
	if _, err := zip.Write([]byte(s)); errors.Join(err, zip.Close()) != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestDirectories(t *testing.T) {
	type files = map[string]string
	first := heartbeats(1, 1)
	for name, c := range map[string]struct {
		files files
		want  string
	}{
		"processes":               {files{"a/000001.jsonl": first, "a/000002.jsonl": heartbeats(1, 3), "b/000001.jsonl": heartbeats(2, 1), "a/notes.jsonl": "x"}, "[4 2]"},
		"one process":             {files{"999999.jsonl": first, "1000000.jsonl": heartbeats(1, 3)}, "[4]"},
		"copied into a directory": {files{"rec/a/000001.jsonl.gz": compressed(t, first)}, "[2]"},
		"a hole adds a gap event": {files{"a/000001.jsonl": first, "a/000009.jsonl": heartbeats(1, 90)}, "[5]"},
		"growing":                 {files{"a/000001.jsonl": first + "[14\x00\x005]\n[145]\n", "a/000002.jsonl": "\x00\x00", "b/000001.jsonl": `{"form`}, "[2]"},
		"not started":             {files{"a/000001.jsonl": ""}, "contains no recording"},
		"damaged":                 {files{"a/000001.jsonl": first + "oops\n[145]\n"}, "000001.jsonl: trace: line 4"},
		"newer":                   {files{"a/000001.jsonl": strings.Replace(first, `"version":2`, `"version":3`, 1)}, "format version 3"},
	} {
		dir := t.TempDir()
		for file, content := range c.files {
			file = filepath.Join(dir, file)
			if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o700), os.WriteFile(file, []byte(content), 0o600)); err != nil {
				t.Fatal(err)
			}
		}
		var events []uint64
		rec, err := Open(t.Context(), dir, nil)
		for i := 0; err == nil && i < len(rec.Processes); i++ {
			events = append(events, rec.Processes[i].Recorder.Len())
		}
		if got := fmt.Sprint(events, err); !strings.Contains(got, c.want) {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestTruncatedAndCancelled(t *testing.T) {
	var b strings.Builder
	if err := synthetic.Write(&b, 5000); err != nil {
		t.Fatal(err)
	}
	zip := compressed(t, b.String())
	rec, err := Read(t.Context(), strings.NewReader(zip[:len(zip)/2]))
	if err != nil || rec.Processes[0].TruncatedAt == 0 || rec.Processes[0].Recorder.Len() < 1000 {
		t.Errorf("half of a gzip file: %+v, %v", rec, err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := Read(ctx, strings.NewReader(zip)); !errors.Is(err, context.Canceled) {
		t.Errorf("after cancel: %v", err)
	}
}
