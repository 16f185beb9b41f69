//go:build browser

package web

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/andybalholm/brotli"
)

// The budgets, in bytes.
const (
	lessonsBudget   = 4_000_000  // at brotli quality 11
	diagnosisBudget = 3_600_000  // at brotli quality 11
	binaryBudget    = 70_000_000 // stripped, with the web app
)

var exact = flag.Bool("exact", false, "always measure the WebAssembly binaries at brotli quality 11")

func TestWasmIsWithinBudget(t *testing.T) {
	t.Parallel()
	for name, budget := range map[string]int{"app.wasm": lessonsBudget, "diagnosis.wasm": diagnosisBudget} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			wasm, err := os.ReadFile("dist/" + name)
			if err != nil {
				t.Fatalf("%v; run make wasm", err)
			}
			// Quality 10 takes a third of the time and gives a file that is 4% larger. If that file
			// is within the budget, so is the one of quality 11.
			qualities := []int{10, 11}
			if *exact || name == "app.wasm" { // which is only about 4% below its budget
				qualities = []int{11}
			}
			for _, quality := range qualities {
				packed := packedSize(t, wasm, quality)
				t.Logf("%s: %d bytes, %d at brotli %d", name, len(wasm), packed, quality)
				if packed <= budget {
					return
				}
			}
			t.Errorf("want at most %d bytes at brotli 11; look for new imports with go list -deps", budget)
		})
	}
}

// packedSize returns the size of data at a brotli quality. That can take minutes, so the result is kept
// in the user's cache, under a hash of data and of the compressor's version.
func packedSize(t *testing.T, data []byte, quality int) int {
	t.Helper()
	cache, cacheErr := os.UserCacheDir()
	mod, modErr := os.ReadFile("../go.mod")
	if err := errors.Join(cacheErr, modErr); err != nil {
		t.Fatal(err)
	}
	version := bytes.Join(regexp.MustCompile(`.*/brotli .*`).FindAll(mod, -1), nil)
	file := filepath.Join(cache, "informerscope", fmt.Sprint("brotli-", quality), fmt.Sprintf("%x", sha256.Sum256(append(version, data...))))
	text, _ := os.ReadFile(file) // A missing or incomplete file does not parse.
	var size int
	if _, err := fmt.Sscanf(string(text), "%d bytes", &size); err == nil {
		return size
	}
	var packed bytes.Buffer
	w := brotli.NewWriterLevel(&packed, quality)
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
	first := packedSize(t, short, 11)
	if again, other := packedSize(t, short, 11), packedSize(t, long, 11); again != first || other <= first {
		t.Errorf("got %d bytes, then %d, and %d for a longer text", first, again, other)
	}
	repeated := bytes.Repeat(long, 100)
	if best, fast := packedSize(t, repeated, 11), packedSize(t, repeated, 0); best >= fast {
		t.Errorf("got %d bytes at quality 11 and %d at quality 0", best, fast)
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
	lesson, err := os.ReadFile("../scenarios/lessons/first-light.iq")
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
