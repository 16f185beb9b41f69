//go:build browser

package web

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/andybalholm/brotli"
)

const (
	wasmBudget   = 3_800_000  // bytes at brotli quality 11
	binaryBudget = 50_000_000 // bytes, stripped, with the web app
)

func TestWasmIsWithinBudget(t *testing.T) {
	t.Parallel()
	wasm, err := os.ReadFile("dist/app.wasm")
	if err != nil {
		t.Fatalf("%v; run make wasm", err)
	}
	var packed bytes.Buffer
	w := brotli.NewWriterLevel(&packed, brotli.BestCompression)
	w.Write(wasm)
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	t.Logf("app.wasm: %.2f MB, %.2f MB at brotli 11", float64(len(wasm))/1e6, float64(packed.Len())/1e6)
	if packed.Len() > wasmBudget {
		t.Errorf("app.wasm compresses to %d bytes, want at most %d; look for new imports with go list -deps", packed.Len(), wasmBudget)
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
