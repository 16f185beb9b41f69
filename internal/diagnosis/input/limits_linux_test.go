//go:build !race

package input

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchtrace"
)

// endless yields next(1), next(2) and so on, and counts the bytes.
type endless struct {
	next    func(i int) string
	pending bytes.Buffer
	i, read int
}

func (e *endless) Read(p []byte) (int, error) {
	for e.pending.Len() < min(len(p), 1<<20) {
		e.i++
		e.pending.WriteString(e.next(e.i))
	}
	n, err := e.pending.Read(p)
	e.read += n
	return n, err
}

func TestEndlessInputIsRefusedUnderAMemoryCap(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make unit-slow runs it")
	}
	const child, memoryCap = "INFORMERSCOPE_TEST_CAPPED", 512 << 20
	if os.Getenv(child) == "" {
		cmd := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$")
		cmd.Env = append(os.Environ(), child+"=1", "GOGC=100", "GOMAXPROCS=2")
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Errorf("%v\n%.3000s", err, out)
		}
		return
	}
	must(0, syscall.Setrlimit(syscall.RLIMIT_DATA, &syscall.Rlimit{Cur: memoryCap, Max: memoryCap}))
	same := func(s string) func(int) string { return func(int) string { return s } }
	const header, items = `{"format":"informerscope-trace","version":1}` + "\n", `{"apiVersion":"v1","items":[`
	letters, blanks := strings.Repeat("x", 4096), strings.Repeat(" ", 1<<20)+"\n"
	for name, c := range map[string]struct {
		start   string
		next    func(int) string
		limit   int
		want    string
		readMiB int // the most that may be read
	}{
		"file":          {header, same(blanks), watchtrace.MaxFile, "64 M", 66},
		"gzip":          {zipped(header), same(zipped(blanks)), watchtrace.MaxFile, "64 M", 1},
		"trace line":    {header + `{"op":"`, same(letters), MaxCLI, "line 2", 6},
		"JSON field":    {`{"apiVersion":"v1","kind":"Pod","spec":"`, same(letters), MaxCLI, "16 M", 17},
		"JSON item":     {items + `{"spec":"`, same(letters), MaxCLI, "16 M", 17},
		"JSON page":     {`{"type":"ADDED","object":` + items + `{"spec":"`, same(letters), MaxCLI, "16 M", 17},
		"JSON blanks":   {`{"type":"ADDED","object":`, same(blanks), MaxCLI, "16 M", 18},
		"YAML line":     {"apiVersion: v1\nkind: ", same(letters), MaxCLI, "8 M", 9},
		"YAML document": {"apiVersion: v1\nitems:\n", same("- " + letters + "\n"), MaxCLI, "8 M", 9},
		"objects":       {items, func(i int) string { return pod(fmt.Sprint("p", i), i) + "," }, MaxCLI, "50000", 7},
	} {
		rest := &endless{next: c.next}
		_, err := must(Open(io.MultiReader(strings.NewReader(c.start), rest), c.limit)).Trace()
		if err == nil || !strings.Contains(err.Error(), c.want) || rest.read > c.readMiB<<20 {
			t.Errorf("%s: %v after %d bytes, want %q within %d MiB", name, err, rest.read, c.want, c.readMiB)
		}
	}
}

func TestOversizedFileIsRefusedUnread(t *testing.T) {
	file := must(os.Create(filepath.Join(t.TempDir(), "sparse.json")))
	defer file.Close()
	must(0, file.Truncate(MaxCLI+1))
	_, err := Open(file, MaxCLI)
	if read := must(file.Seek(0, io.SeekCurrent)); err == nil || !strings.Contains(err.Error(), "1024 M") || read > 0 {
		t.Errorf("%v after %d bytes", err, read)
	}
}

func TestOversizedBodiesAreOmittedFromALongList(t *testing.T) {
	large := func(name string) string {
		return `{"spec":"` + strings.Repeat("x", maxValue/2) + `",` + pod(name, 1)[1:]
	}
	got := must(must(Open(strings.NewReader(list(large("a"), large("b"))), MaxCLI)).Trace())
	if summary(got) != "a@1 b@1 input.body" {
		t.Error(summary(got))
	}
}
