package recordings

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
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

type files = map[string]string

func zipped(t *testing.T, all files) string {
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		w, err := z.Create(name)
		if err != nil {
			t.Fatal(err)
		}
		io.WriteString(w, all[name])
	}
	z.Close()
	return b.String()
}

// tarred writes the files in reverse order, because tar does not sort a directory.
func tarred(t *testing.T, format tar.Format, all files) string {
	var b bytes.Buffer
	w := tar.NewWriter(&b)
	for _, name := range slices.Backward(slices.Sorted(maps.Keys(all))) {
		if err := w.WriteHeader(&tar.Header{Name: name, Size: int64(len(all[name])), Format: format}); err != nil {
			t.Fatal(err)
		}
		io.WriteString(w, all[name])
	}
	w.Close()
	return b.String()
}

func write(t *testing.T, all files) (dir string) {
	dir = t.TempDir()
	for file, content := range all {
		file = filepath.Join(dir, file)
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o700), os.WriteFile(file, []byte(content), 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// describe returns "NAME:EVENTS" for each process, and then the notices or the error.
func describe(rec *Recording, err error) string {
	if err != nil {
		return err.Error()
	}
	var processes []string
	for _, f := range rec.Processes {
		processes = append(processes, fmt.Sprint(f.Name, ":", f.Recorder.Len(), strings.Repeat(" cut", min(f.TruncatedAt, 1))))
	}
	return fmt.Sprint(processes, rec.Notices)
}

// withoutNames returns the events, the damage and the truncation of each process.
func withoutNames(rec *Recording) (s string) {
	for _, f := range rec.Processes {
		s += fmt.Sprintln(f.Recorder.Since(1), f.Damaged, f.TruncatedAt > 0)
	}
	return s
}

func TestWhatPeopleSend(t *testing.T) {
	first, second, other := heartbeats(1, 1), heartbeats(1, 3), heartbeats(2, 1)
	restarted := strings.Replace(first, "05Z", "05.5Z", 1)
	two := files{"rec/a/000001.jsonl": first, "rec/a/000002.jsonl": second + strings.Repeat("\n", 300<<10), "rec/b/000001.jsonl": other}
	long := files{strings.Repeat("folder/", 20) + "a/000001.jsonl": first, strings.Repeat("folder/", 20) + "b/000001.jsonl": other}
	utf16 := "\xff\xfe" + strings.Join(strings.Split(first, ""), "\x00") + "\x00"
	cutTar := tarred(t, tar.FormatGNU, files{"a/000001.jsonl": first, "b/000001.jsonl": other})[:1024+512+len(first)-3]
	many := ""
	for pid := range 1100 {
		many += heartbeats(pid, 1)
	}
	for name, c := range map[string]struct {
		files files
		want  string // a regular expression
	}{
		"processes":               {two, `^\[a:4 b:2\] \[\]$`},
		"one process":             {files{"999999.jsonl": first, "1000000.jsonl": second}, `:4\] \[\]`},
		"deep":                    {files{"x/y/z/rec/a/000001.jsonl.gz": compressed(t, first)}, `^\[a:2\] \[\]`},
		"an export in a folder":   {files{"x/bug.jsonl.gz": compressed(t, first+second+other)}, `^\[m-1:4 m-2:2\] \[\]`},
		"renamed":                 {files{"a/000001 (1).jsonl": first, "a/000002.jsonl.txt": second}, `^\[a:4\] \[\]`},
		"encodings":               {files{"a/000001.jsonl": utf16, "a/000002.jsonl": "\ufeff" + strings.ReplaceAll(second, "\n", "\r\n")}, `^\[a:4\] \[\]`},
		"text before the header":  {files{"a/000001.jsonl": "Defaulted container \"manager\"\n" + first}, `^\[a:2\] \[\]`},
		"AppleDouble":             {files{"a/000001.jsonl": first, "a/._000001.jsonl": "\x00\x05\x16\x07\n"}, `^\[a:2\] \[\]`},
		"a log":                   {files{"a/000001.jsonl": first, "logs/1.jsonl": `{"msg":"x"}` + "\n"}, `^\[a:2\] .Skipped .*logs/1.jsonl`},
		"a bad archive beside it": {files{"a/000001.jsonl": first, "x.zip": "PK\x03\x04", "y.gz": "\x1f\x8b"}, `^\[a:2\] .*y.gz.*x.zip`},
		"restarted":               {files{"m-1/000001.jsonl": first, "m-1-2/000001.jsonl": restarted}, `^\[m-1:2 m-1-2:2\]`},
		"restarted and exported":  {files{"bug.jsonl": restarted + "[145]\n" + first}, `^\[m-1:2 m-1-2:3\]`},
		"two pods":                {files{"p/m-1/000001.jsonl": restarted, "q/m-1/000001.jsonl": first}, `^\[q/m-1:2 p/m-1:2\]`},
		"copied twice":            {files{"a/000001.jsonl": first + strings.Repeat("\x00", 99), "rec/a/000001.jsonl": first + "[145]\n"}, `^\[a:3\] .Skipped`},
		"beside its export":       {files{"a/000001.jsonl": first, "a/000002.jsonl": second, "bug.jsonl": first}, `^\[a:4\] .Skipped .*bug.jsonl`},
		"concatenated twice":      {files{"bug.jsonl": first + other + first + "[145]\n"}, `^\[m-1:3 m-2:2\]`},
		"many processes":          {files{"bug.jsonl": many}, `m-1099:2\]`},
		"a hole adds a gap event": {files{"a/000001.jsonl": first, "a/000009.jsonl": heartbeats(1, 90)}, `^\[a:5\]`},
		"growing":                 {files{"a/000001.jsonl": first + "[14\x00\x00", "a/000002.jsonl": "\x00\x00", "b/000001.jsonl": `{"form`}, `^\[a:2 cut\] \[\]`},
		"a damaged line":          {files{"a/000001.jsonl": first + "oops\n[145]\n", "a/000002.jsonl": heartbeats(1, 5)}, `^\[a:6\] .a is damaged in one place.*line 4`},
		"a NUL byte":              {files{"a/000001.jsonl": first + "[14\x005]\n[145]\n[145]\n"}, `^\[a:5\] .a is damaged in one place.*line 4`},
		"a damaged header":        {files{"bug.jsonl": first + other[1:] + second}, `^\[m-1:5\] .m-1 is damaged`},
		"zip":                     {files{"x.zip": zipped(t, two)}, `^\[a:4 b:2\] \[\]`},
		"tar.gz":                  {files{"x.tgz": compressed(t, tarred(t, tar.FormatUSTAR, two))}, `^\[a:4 b:2\] \[\]`},
		"long GNU names":          {files{"x.tar": tarred(t, tar.FormatGNU, long)}, `^\[a:2 b:2\] \[\]`},
		"long pax names":          {files{"x.tar": tarred(t, tar.FormatPAX, long)}, `^\[a:2 b:2\] \[\]`},
		"tar.gz in a zip":         {files{"x.zip": zipped(t, files{"x.tar.gz": compressed(t, tarred(t, tar.FormatPAX, two))})}, `^\[a:4 b:2\] \[\]`},
		"zip in a zip":            {files{"x.zip": zipped(t, files{"y.zip": zipped(t, two), "README.txt": "hello"})}, `^\[a:4 b:2\] \[\]`},
		"names that leave":        {files{"x.zip": zipped(t, files{"../../a/000001.jsonl": first, `C:\b\000001.jsonl`: other})}, `^\[C:/b:2 a:2\] \[\]`},
		"a cut tar":               {files{"x.tar": cutTar}, `^\[a:1 cut b:2\] .*x.tar is cut off`},
		"a cut zip":               {files{"x.zip": zipped(t, two)[:strings.Index(zipped(t, two), "rec/b/")]}, `^\[a:4\] .*x.zip is cut off`},
		"a zip cut in an entry":   {files{"x.zip": zipped(t, two)[:400]}, `^\[a:4 cut\] .*x.zip is cut off`},
		"a zip without an entry":  {files{"x.zip": zipped(t, two)[:40]}, `x.zip: The zip file is damaged`},
		"nested too deeply":       {files{"x.zip": zipped(t, files{"a.zip": zipped(t, files{"b.zip": zipped(t, files{"c.zip": zipped(t, two)})})})}, `nested more than 3`},
		"not started":             {files{"a/000001.jsonl": ""}, "contains no recording"},
		"newer":                   {files{"a/000001.jsonl": strings.Replace(first, `"version":2`, `"version":3`, 1)}, "format version 3"},
	} {
		dir := write(t, c.files)
		rec, err := Open(t.Context(), dir, nil)
		if got := describe(rec, err); !regexp.MustCompile(c.want).MatchString(got) {
			t.Errorf("%s: got %.300s, want %s", name, got, c.want)
		}
		if err != nil {
			continue
		}
		in, _ := Find(t.Context(), dir, nil)
		var export bytes.Buffer
		_, err = in.Copy(&export, false)
		in.Close()
		if again, failed := readStream(t.Context(), &export); err != nil || failed != nil || withoutNames(again) != withoutNames(rec) {
			t.Errorf("%s: the copy reads as %.300s (%v)", name, describe(again, failed), err)
		}
	}
	if got := describe(readStream(t.Context(), strings.NewReader(zipped(t, two)))); got != "[a:4 b:2] []" {
		t.Errorf("a zip in a pipe: %s", got)
	}
}

func TestLinksAreFollowedOnce(t *testing.T) {
	dir, elsewhere := t.TempDir(), write(t, files{"000001.jsonl": heartbeats(1, 1)})
	if err := errors.Join(os.Symlink(elsewhere, dir+"/a"), os.Symlink(dir, dir+"/loop"), os.Symlink("missing", dir+"/b")); err != nil {
		t.Skip(err)
	}
	if got := describe(Open(t.Context(), dir, nil)); got != "[a:2] []" {
		t.Error(got)
	}
}

// Wherever a file is damaged, the events before and after it survive, and a notice says so.
func TestDamageLosesOnlyTheDamagedPart(t *testing.T) {
	var b bytes.Buffer
	if err := synthetic.Write(&b, 1500); err != nil {
		t.Fatal(err)
	}
	whole, _ := readStream(t.Context(), bytes.NewReader(b.Bytes()))
	random := rand.New(rand.NewPCG(1, 0))
	for range 200 {
		data := bytes.Clone(b.Bytes())
		at, filler := 200+random.IntN(len(data)-1000), bytes.Repeat([]byte{"\x00\x01"[random.IntN(2)]}, 1+random.IntN(2)*200)
		lost := uint64(bytes.Count(data[at:at+len(filler)], []byte("\n")) + 1)
		copy(data[at:], filler)
		rec, err := readStream(t.Context(), bytes.NewReader(data))
		if err != nil || len(rec.Notices) != 1 || rec.Processes[0].Recorder.Len()+lost < whole.Processes[0].Recorder.Len() {
			t.Fatalf("%d bytes at %d: %s", len(filler), at, describe(rec, err))
		}
		rules.Find(analysis.Of(rec.Processes[0].Recorder))
	}
}

func TestTruncatedAndCancelled(t *testing.T) {
	var b strings.Builder
	if err := synthetic.Write(&b, 5000); err != nil {
		t.Fatal(err)
	}
	zip := compressed(t, b.String())
	rec, err := readStream(t.Context(), strings.NewReader(zip[:len(zip)/2]))
	if err != nil || rec.Processes[0].TruncatedAt == 0 || rec.Processes[0].Recorder.Len() < 1000 {
		t.Errorf("half of a gzip file: %+v, %v", rec, err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := readStream(ctx, strings.NewReader(zip)); !errors.Is(err, context.Canceled) {
		t.Errorf("after cancel: %v", err)
	}
}

func readStream(ctx context.Context, r io.Reader) (*Recording, error) {
	in, err := FindIn(ctx, "stdin", r, nil)
	if err != nil {
		return nil, err
	}
	defer in.Close()
	return in.Read()
}
