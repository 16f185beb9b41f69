package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"go/version"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/site/apparchive"
)

const module = "github.com/informerscope/informerscope"

// testedGo lists the Go versions on which the tests pass with rewritten programs.
var testedGo = []string{"go1.27"}

// toolchain is the output of "go env -json".
type toolchain struct{ GOVERSION, GOROOT string }

func findToolchain(ctx context.Context) (t toolchain, err error) {
	err = goJSON(ctx, &t, "env", "-json", "GOVERSION", "GOROOT")
	return t, err
}

func (t toolchain) isTested() bool {
	release, _, _ := strings.Cut(t.GOVERSION, " ")
	return slices.Contains(testedGo, version.Lang(release))
}

// rewriter returns the function that turns the linker's output into the program that users download. The
// rewriter depends on details of the compiler and the runtime, so it runs only on tested versions of Go.
func (t toolchain) rewriter(unpatched bool) func(wasm []byte) []byte {
	unchanged := func(wasm []byte) []byte { return wasm }
	if unpatched {
		return unchanged
	}
	if !t.isTested() {
		fmt.Printf("  note: the web app is larger than usual, because its rewriter is tested with %s, not %s\n", strings.Join(testedGo, " and "), t.GOVERSION)
		return unchanged
	}
	return shrink
}

// inlining returns flags that turn inlining off except in the code that draws frames or simulates a load.
// That makes the download about a tenth smaller.
func inlining() []string {
	flags := []string{"-gcflags=all=-l"}
	for _, tree := range []string{"runtime", "internal", "math", "sync", "unicode", "slices", "strings"} {
		flags = append(flags, "-gcflags="+tree+"/...=")
	}
	for _, pkg := range []string{"core/trace", "core/state", "core/machine", "core/load", "internal/canvas/draw", "wasm/painter"} {
		flags = append(flags, "-gcflags="+module+"/"+pkg+"=")
	}
	return append(flags, "-gcflags="+ebitengine+"=")
}

// programs maps the package of each WebAssembly program to its file, relative to the folder web.
var programs = map[string]string{"wasm": apparchive.Wasm, "wasm/diagnosis": apparchive.Diagnosis, "wasm/figure": apparchive.Figure}

// built is the folder in which link leaves its programs.
const built = work + "/programs/"

// link builds some programs with the web app's patches and flags. One go command builds them all, so that they
// share their compiled packages.
func link(ctx context.Context, unpatched bool, pkgs ...string) error {
	args := append([]string{"build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-tags=ondemand", "-o", built}, inlining()...)
	if !unpatched {
		modfile, err := patchEbitengine(ctx)
		if err != nil {
			return err
		}
		args = append(args, "-modfile", modfile)
	}
	for _, pkg := range pkgs {
		args = append(args, "./"+pkg)
	}
	_, err := runGo(ctx, []string{"GOOS=js", "GOARCH=wasm"}, args...)
	return err
}

// compile writes the programs and the scripts that run them.
func compile(ctx context.Context, unpatched bool) error {
	t, err := findToolchain(ctx)
	if err != nil {
		return err
	}
	if err := link(ctx, unpatched, slices.Sorted(maps.Keys(programs))...); err != nil {
		return err
	}
	rewrite := t.rewriter(unpatched)
	for pkg, name := range programs {
		wasm, err := os.ReadFile(built + path.Base(pkg))
		if err != nil {
			return err
		}
		if err := write(filepath.Join("web", name), rewrite(wasm)); err != nil {
			return err
		}
	}
	return writeRuntime(filepath.Join(t.GOROOT, "lib", "wasm", "wasm_exec.js"))
}

// rewriteFile rewrites a program in place, as compile would.
func rewriteFile(ctx context.Context, unpatched bool, name string) error {
	t, err := findToolchain(ctx)
	if err != nil {
		return err
	}
	wasm, err := os.ReadFile(name)
	if err != nil {
		return err
	}
	return write(name, t.rewriter(unpatched)(wasm))
}

// shrink returns an equivalent program that compresses better.
func shrink(wasm []byte) []byte {
	for _, rewrite := range []func([]byte) ([]byte, error){simplifyCode, mergeSegments, packTables} {
		smaller, err := rewrite(wasm)
		if err != nil {
			fmt.Println("  note: the app is larger than usual:", err)
			continue
		}
		wasm = smaller
	}
	return wasm
}

// writeRuntime copies Go's JavaScript runtime, and writes the worker's script. That script includes the
// runtime, because a worker that starts from a blob cannot always import another file.
func writeRuntime(source string) error {
	runtime, err := os.ReadFile(source)
	if err != nil {
		return err
	}
	worker, err := os.ReadFile("web/worker/diagnosis.js")
	if err != nil {
		return err
	}
	return errors.Join(write(filepath.Join(dist, "wasm_exec.js"), runtime), write(filepath.Join("web", apparchive.Worker), slices.Concat(runtime, worker)))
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
