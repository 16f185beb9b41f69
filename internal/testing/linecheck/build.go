// Package linecheck compares the paths of package walk with the lines that the real libraries run.
//
// Instrumented runs a test again on a copy of a library in which each listed function logs its statements.
// The test plays a scenario on both sides, and a Checker finds each call of our walks in the Log.
package linecheck

import (
	"crypto/sha256"
	"flag"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/listing/extract"
	"github.com/informerscope/informerscope/internal/listing/upstream"
)

// moduleVariable names the instrumented module in the environment of the second run.
const moduleVariable = "LINECHECK_MODULE"

// Instrumented reports whether this process has the instrumented module. If not, it runs the test in a
// process that has, and the caller must return.
func Instrumented(t *testing.T, module string) bool {
	t.Helper()
	if os.Getenv(moduleVariable) == module {
		return true
	}
	pattern := "^" + t.Name() + "$"
	if _, subtests, ok := strings.Cut(flag.Lookup("test.run").Value.String(), "/"); ok {
		pattern += "/" + subtests
	}
	listed := upstream.ClientGo
	if module != listed.Path {
		listed = upstream.ControllerRuntime
	}
	cached, err := extract.Dir(t.Context(), listed)
	check(t, err)
	dir := copyModule(t, cached)
	cmd := exec.CommandContext(t.Context(), "go", "test", "-vet=off", "-tags=versions", "-timeout=30m",
		"-mod=mod", "-modfile="+modFile(t, module, dir), "-overlay="+overlay(t, module, dir), "-run="+pattern, fmt.Sprint("-v=", testing.Verbose()))
	cmd.Env = append(os.Environ(), moduleVariable+"="+module)
	out, err := cmd.CombinedOutput()
	t.Logf("%s", out)
	if err != nil || strings.Contains(string(out), "no tests to run") {
		t.Fatalf("the test did not pass on the instrumented %s: %v", module, err)
	}
	return false
}

// modFile returns a copy of go.mod that takes a module from dir. The listed version can be newer than the one that
// go.mod requires, so the go command must be free to raise the other requirements.
func modFile(t *testing.T, module, dir string) string {
	from, to := filepath.Dir(goOutput(t, "env", "GOMOD")), t.TempDir()
	for _, name := range []string{"go.mod", "go.sum"} {
		text, err := os.ReadFile(filepath.Join(from, name))
		check(t, err)
		check(t, os.WriteFile(filepath.Join(to, name), text, 0o644))
	}
	file := filepath.Join(to, "go.mod")
	goOutput(t, "mod", "edit", "-replace="+module+"="+dir, file)
	return file
}

// overlay returns the file that makes the go command instrument the module in dir.
func overlay(t *testing.T, module, dir string) string {
	contents := map[string]string{}
	names := map[string]map[int]string{}
	for _, f := range upstream.Funcs {
		if f.Module().Path != module {
			continue
		}
		file := filepath.Join(dir, f.File)
		if names[file] == nil {
			names[file] = map[int]string{}
			maps.Copy(names[file], unlisted[f.File])
		}
		names[file][f.Last] = f.Name
	}
	for file := range names {
		source, err := os.ReadFile(file)
		check(t, err)
		text, pkg, err := instrument(source, names[file])
		check(t, err)
		contents[file] = string(text)
		contents[filepath.Join(filepath.Dir(file), "line_hooks.go")] = fmt.Sprintf(hooks, pkg, reflect.TypeFor[Log]().PkgPath())
	}
	dropAPIGroups(contents, dir)
	work := t.TempDir()
	save := func(text string) string {
		name := filepath.Join(work, fmt.Sprintf("%x", sha256.Sum256([]byte(text))))
		check(t, os.WriteFile(name, []byte(text), 0o644))
		return name
	}
	var entries []string
	for file, text := range contents {
		entries = append(entries, fmt.Sprintf("%q: %q", file, save(text)))
	}
	return save(`{"Replace": {` + strings.Join(entries, ",") + "}}")
}

// copyModule returns a copy of a module, because an overlay does not apply in the module cache. The path of
// the copy is stable, so the build cache keeps its packages.
func copyModule(t *testing.T, dir string) string {
	cache, err := os.UserCacheDir()
	check(t, err)
	cache = filepath.Join(cache, "informerscope", "linecheck")
	target := filepath.Join(cache, strings.ReplaceAll(filepath.Base(dir), "@", "-"))
	if _, err := os.Stat(target); err == nil {
		return target
	}
	check(t, os.MkdirAll(cache, 0o755))
	work, err := os.MkdirTemp(cache, ".copying-")
	check(t, err)
	defer os.RemoveAll(work)
	check(t, os.CopyFS(work, os.DirFS(dir)))
	if err := os.Rename(work, target); !os.IsExist(err) { // another test can be first
		check(t, err)
	}
	return target
}

func goOutput(t *testing.T, args ...string) string {
	t.Helper()
	cmd := exec.Command("go", args...)
	cmd.Stderr = t.Output()
	out, err := cmd.Output()
	check(t, err)
	return strings.TrimSpace(string(out))
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
