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

	"github.com/informerscope/informerscope/internal/webapp/assets"
)

const module = "github.com/informerscope/informerscope"

// testedGo lists the Go versions on which the browser tests pass with the stubs of the standard library.
var testedGo = []string{"go1.26", "go1.27"}

// toolchain is the output of "go env -json".
type toolchain struct{ GOVERSION, GOROOT, GOMODCACHE string }

func (t toolchain) isTested() bool {
	release, _, _ := strings.Cut(t.GOVERSION, " ")
	return slices.Contains(testedGo, version.Lang(release))
}

// whyNoStubs returns why the standard library cannot be stubbed with t, or "" if it can. The
// Ebitengine patches, which include the idle patch, do not depend on the Go version.
func (t toolchain) whyNoStubs() string {
	if !t.isTested() {
		return fmt.Sprintf("the standard library patches are tested with %s, not %s", strings.Join(testedGo, " and "), t.GOVERSION)
	}
	if strings.HasPrefix(t.GOROOT, t.GOMODCACHE+string(filepath.Separator)) {
		return "Go does not allow patches to a toolchain in the module cache"
	}
	return ""
}

// inlining returns flags that turn inlining off except in the code that draws frames or simulates a load.
// That makes the download about a tenth smaller.
func (t toolchain) inlining() []string {
	flags := []string{"-gcflags=all=-l"}
	if t.isTested() { // three more optimisations add 1%, but a later compiler may lack their switches
		flags[0] += " -d=variablemakehash=n,literalallochash=n,noopendefer"
	}
	for _, tree := range []string{"runtime", "internal", "math", "sync", "unicode", "slices", "strings"} {
		flags = append(flags, "-gcflags="+tree+"/...=")
	}
	for _, pkg := range []string{"core/trace", "core/state", "core/machine", "internal/diagram", "internal/load", "wasm/draw", "wasm/graph"} {
		flags = append(flags, "-gcflags="+module+"/"+pkg+"=")
	}
	return append(flags, "-gcflags="+ebitengine+"=")
}

// programs maps the package of each WebAssembly program to its file, relative to the folder web.
var programs = map[string]string{"wasm": assets.Wasm, "wasm/diagnosis": assets.Diagnosis}

// built is the folder in which link leaves its programs.
const built = work + "/programs/"

// link builds some programs with the web app's patches and flags. One go command builds them all, so that they
// share their compiled packages.
func link(ctx context.Context, unpatched bool, pkgs ...string) (t toolchain, err error) {
	if err := goJSON(ctx, &t, "env", "-json", "GOVERSION", "GOROOT", "GOMODCACHE"); err != nil {
		return t, err
	}
	args := append([]string{"build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-tags=ondemand", "-o", built}, t.inlining()...)
	if !unpatched {
		modfile, err := patchEbitengine(ctx)
		if err != nil {
			return t, err
		}
		args = append(args, "-modfile", modfile)
	}
	if reason := t.whyNoStubs(); reason != "" {
		fmt.Printf("  note: %s. Building with the stock standard library: the web app is larger.\n", reason)
	} else if !unpatched {
		overlay, err := stubStdlib(t.GOROOT)
		if err != nil {
			return t, err
		}
		args = append(args, "-overlay", overlay)
	}
	for _, pkg := range pkgs {
		args = append(args, "./"+pkg)
	}
	_, err = runGo(ctx, []string{"GOOS=js", "GOARCH=wasm"}, args...)
	return t, err
}

// compile writes the programs and the scripts that run them.
func compile(ctx context.Context, unpatched bool) error {
	t, err := link(ctx, unpatched, slices.Sorted(maps.Keys(programs))...)
	if err != nil {
		return err
	}
	for pkg, name := range programs {
		if err := shrinkFile(filepath.Join("web", name), built+path.Base(pkg)); err != nil {
			return err
		}
	}
	return writeRuntime(filepath.Join(t.GOROOT, "lib", "wasm", "wasm_exec.js"))
}

// shrinkFile applies shrink to a file. Both names can be the same.
func shrinkFile(to, from string) error {
	wasm, err := os.ReadFile(from)
	if err != nil {
		return err
	}
	return write(to, shrink(wasm))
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
	return errors.Join(write(filepath.Join(dist, "wasm_exec.js"), runtime), write(filepath.Join("web", assets.Worker), slices.Concat(runtime, worker)))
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
