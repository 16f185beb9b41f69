//go:build browser

package web

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/andybalholm/brotli"
)

// The budgets, in bytes.
const (
	lessonsBudget   = 3_800_000  // at brotli quality 11
	diagnosisBudget = 3_300_000  // at brotli quality 11
	fileBudget      = 25<<20 - 1 // uncompressed; some static hosts refuse larger files
	binaryBudget    = 70_000_000 // stripped, with the web app
)

func TestWasmIsWithinBudget(t *testing.T) {
	t.Parallel()
	for name, budget := range map[string]int{"app.wasm": lessonsBudget, "diagnosis.wasm": diagnosisBudget} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			wasm, err := os.ReadFile("dist/" + name)
			if err != nil {
				t.Fatalf("%v; run make wasm", err)
			}
			packed := packedSize(t, wasm)
			t.Logf("%s: %d bytes, %d at brotli 11", name, len(wasm), packed)
			if packed > budget || len(wasm) > fileBudget {
				t.Errorf("want at most %d bytes, and %d at brotli 11; look for new imports with go list -deps", fileBudget, budget)
			}
		})
	}
}

// packedSize returns the size of data at brotli quality 11. That takes minutes, so the result is kept
// in the user's cache, under a hash of data and of go.mod, which has the version of the compressor.
func packedSize(t *testing.T, data []byte) int {
	t.Helper()
	cache, cacheErr := os.UserCacheDir()
	mod, modErr := os.ReadFile("../go.mod")
	if err := errors.Join(cacheErr, modErr); err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(cache, "informerscope", "brotli-11", fmt.Sprintf("%x", sha256.Sum256(append(mod, data...))))
	text, _ := os.ReadFile(file) // A missing or incomplete file does not parse.
	var size int
	if _, err := fmt.Sscanf(string(text), "%d bytes", &size); err == nil {
		return size
	}
	var packed bytes.Buffer
	w := brotli.NewWriterLevel(&packed, brotli.BestCompression)
	w.Write(data)
	err := errors.Join(w.Close(), os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, fmt.Appendf(nil, "%d bytes", packed.Len()), 0o644))
	if err != nil {
		t.Fatal(err)
	}
	return packed.Len()
}

func TestPackedSizeIsCachedByContent(t *testing.T) {
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	short, long := []byte("a"), []byte("a text that does not repeat itself")
	first := packedSize(t, short)
	if again, other := packedSize(t, short), packedSize(t, long); again != first || other <= first {
		t.Errorf("got %d bytes, then %d, and %d for a longer text", first, again, other)
	}
}

// The lessons program imports internal/input for Open, so arch_test.go cannot keep the importer out of it.
func TestLessonsSpendNoBudgetOnWatches(t *testing.T) {
	for name, want := range map[string]bool{"app.wasm": false, "diagnosis.wasm": true} {
		wasm, err := os.ReadFile("dist/" + name)
		if err != nil {
			t.Fatalf("%v; run make wasm", err)
		}
		for _, function := range []string{"input.(*File).importObjects", "history.(*Store).Add", "detect.findLoops"} {
			if got := bytes.Contains(wasm, []byte(function)); got != want {
				t.Errorf("%s links %s: %t, want %t", name, function, got, want)
			}
		}
	}
}

func TestDiagnosisSpendsNoBudgetOnLessons(t *testing.T) {
	lesson, err := os.ReadFile("../scenarios/first-light.iq")
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]bool{"app.wasm": true, "diagnosis.wasm": false} {
		wasm, err := os.ReadFile("dist/" + name)
		if err != nil {
			t.Fatalf("%v; run make wasm", err)
		}
		if got := bytes.Contains(wasm, lesson); got != want {
			t.Errorf("%s contains a lesson: %t, want %t", name, got, want)
		}
	}
}

func TestBinaryIsWithinBudget(t *testing.T) {
	t.Parallel()
	app, err := os.ReadFile("dist/.packed.zip")
	if err != nil {
		t.Fatalf("%v; run make wasm", err)
	}
	name := filepath.Join(t.TempDir(), "informerscope")
	if out, err := exec.Command("go", "build", "-ldflags=-s -w", "-o", name, "../cmd/informerscope").CombinedOutput(); err != nil {
		t.Fatalf("go build: %v\n%s", err, out)
	}
	binary, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("informerscope: %.1f MB, of which the web app is %.1f MB", float64(len(binary))/1e6, float64(len(app))/1e6)
	if n := bytes.Count(binary, app); n != 1 || len(binary) > binaryBudget {
		t.Errorf("the binary has %d bytes and %d copies of the web app, want at most %d bytes and one copy", len(binary), n, binaryBudget)
	}
}
