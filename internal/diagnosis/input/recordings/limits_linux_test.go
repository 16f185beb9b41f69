//go:build !race

package recordings

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/informerscope/informerscope/internal/diagnosis/input/segments"
)

func TestOversizedInputIsRefusedUnderAMemoryCap(t *testing.T) {
	const child, memoryCap = "INFORMERSCOPE_TEST_CAPPED", 512 << 20
	if os.Getenv(child) == "" {
		cmd := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$")
		cmd.Env = append(os.Environ(), child+"=1", "GOGC=100", "GOMAXPROCS=2")
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Errorf("%v\n%.3000s", err, out)
		}
		return
	}
	if err := syscall.Setrlimit(syscall.RLIMIT_DATA, &syscall.Rlimit{Cur: memoryCap, Max: memoryCap}); err != nil {
		t.Fatal(err)
	}
	var crowded, inflated, giant bytes.Buffer
	z := zip.NewWriter(&crowded)
	for i := range segments.MaxEntries + 1 {
		z.CreateRaw(&zip.FileHeader{Name: strconv.Itoa(i)})
	}
	z.Close()
	z = zip.NewWriter(&inflated)
	z.CreateRaw(&zip.FileHeader{Name: "000001.jsonl", Method: zip.Deflate, UncompressedSize64: 1 << 40})
	z.Close()
	tar.NewWriter(&giant).WriteHeader(&tar.Header{Name: "a.jsonl", Size: 1 << 32})
	zeros := strings.Repeat(compressed(t, strings.Repeat("\x00", 1<<20)), 4096)
	for content, want := range map[string]string{
		crowded.String():                        "more than 100000 files",
		inflated.String():                       "more than 200 times",
		compressed(t, giant.String()) + zeros:   "more than 200 times",
		compressed(t, heartbeats(1, 1)) + zeros: "more than 200 times",
	} {
		if got := describe(Open(t.Context(), filepath.Join(write(t, files{"x": content}), "x"), nil)); !strings.Contains(got, want) {
			t.Errorf("got %s, want %s", got, want)
		}
	}
	const event = "[145,10]\n"
	endless := readerFunc(func(p []byte) (int, error) { return copy(p, strings.Repeat(event, max(1, len(p)/len(event)))), nil })
	if got := describe(readStream(t.Context(), io.MultiReader(strings.NewReader(heartbeats(1, 1)), endless))); !strings.Contains(got, "MB of memory") {
		t.Errorf("endless events: %s", got)
	}
}
