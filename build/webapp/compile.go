package main

import (
	"context"
	"encoding/json"
	"fmt"
	"go/version"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

const module = "github.com/informerscope/informerscope"

// testedGo lists the Go versions on which the browser tests pass with the patches.
var testedGo = []string{"go1.26"}

// toolchain is the output of "go env -json".
type toolchain struct{ GOVERSION, GOROOT, GOMODCACHE string }

// patches returns which patches are safe with t, and a notice for the user unless all are.
func (t toolchain) patches() (ebitengine, stdlib bool, notice string) {
	release, _, _ := strings.Cut(t.GOVERSION, " ")
	if !slices.Contains(testedGo, version.Lang(release)) {
		return false, false, fmt.Sprintf("the size and idle patches are tested with %s, not %s. Building without them: the web app is larger and uses some CPU while idle.", strings.Join(testedGo, ", "), t.GOVERSION)
	}
	if strings.HasPrefix(t.GOROOT, t.GOMODCACHE+string(filepath.Separator)) {
		return true, false, "Go does not allow patches to a toolchain in the module cache. Building with the stock standard library: the web app is larger."
	}
	return true, true, ""
}

// inlining returns flags that turn inlining off except in the code that determines the frame rate
// or the time to open a recording. That makes the download about a tenth smaller.
func inlining() []string {
	flags := []string{"-gcflags=all=-l"}
	for _, tree := range []string{"runtime", "internal", "math", "sync", "unicode", "slices", "strings"} {
		flags = append(flags, "-gcflags="+tree+"/...=")
	}
	for _, pkg := range []string{"core/trace", "core/state", "core/machine", "wasm/draw", "wasm/graph", "internal/analysis"} {
		flags = append(flags, "-gcflags="+module+"/"+pkg+"=")
	}
	return flags
}

// compile writes app.wasm and the wasm_exec.js that belongs to it.
func compile(ctx context.Context, unpatched bool) error {
	var t toolchain
	if err := goJSON(ctx, &t, "env", "-json", "GOVERSION", "GOROOT", "GOMODCACHE"); err != nil {
		return err
	}
	built := filepath.Join(work, "app.wasm")
	args := append([]string{"build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-o", built}, inlining()...)
	ebitengine, stdlib, notice := t.patches()
	if notice != "" {
		fmt.Println("  note:", notice)
	}
	if ebitengine && !unpatched {
		modfile, err := patchEbitengine(ctx)
		if err != nil {
			return err
		}
		args = append(args, "-modfile", modfile)
	}
	if stdlib && !unpatched {
		overlay, err := stubStdlib(t.GOROOT)
		if err != nil {
			return err
		}
		args = append(args, "-overlay", overlay)
	}
	if _, err := runGo(ctx, []string{"GOOS=js", "GOARCH=wasm"}, append(args, "./wasm")...); err != nil {
		return err
	}
	wasm, err := os.ReadFile(built)
	if err != nil {
		return err
	}
	if merged, err := mergeSegments(wasm); err != nil {
		fmt.Println("  note: the app is slightly larger than usual:", err)
	} else {
		wasm = merged
	}
	if err := write(filepath.Join(dist, "app.wasm"), wasm); err != nil {
		return err
	}
	return copyFile(filepath.Join(dist, "wasm_exec.js"), filepath.Join(t.GOROOT, "lib", "wasm", "wasm_exec.js"))
}

// runGo runs the go command with additional environment variables and returns its output.
func runGo(ctx context.Context, env []string, args ...string) ([]byte, error) {
	var stderr strings.Builder
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Env, cmd.Stderr = slices.Concat(os.Environ(), env, []string{"GOWORK=off"}), &stderr
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	cmd.WaitDelay = 3 * time.Second
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("go %s: %w\n%s%s", args[0], err, out, stderr.String())
	}
	return out, nil
}

func goJSON(ctx context.Context, into any, args ...string) error {
	out, err := runGo(ctx, nil, args...)
	if err != nil {
		return err
	}
	return json.Unmarshal(out, into)
}
