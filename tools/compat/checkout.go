package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"time"
)

// commandTimeout bounds one build or probe. The first render builds the whole web app, and under
// make test-all it does so at a low priority, beside the browser tests.
const commandTimeout = 25 * time.Minute

// checkout is a source tree of Informerscope.
type checkout struct {
	dir     string
	tmp     string            // directory for binaries
	overlay map[string]string // absolute path → file to read in its place
	results *sync.Map         // name → the function that once made for it; the copies of a checkout share it
}

// newCheckout returns the checkout that has this module.
func newCheckout(tmp string) (checkout, error) {
	dir, err := filepath.Abs("../..")
	return checkout{dir: dir, tmp: tmp, results: &sync.Map{}}, err
}

// once does a piece of work only the first time that its name is used.
func (c checkout) once(name string, work func() (string, error)) (string, error) {
	result, _ := c.results.LoadOrStore(name, sync.OnceValues(work))
	return result.(func() (string, error))()
}

// run runs a program in the checkout and returns its standard output.
func (c checkout) run(env []string, stdin, name string, args ...string) (string, error) {
	return runIn(c.dir, env, stdin, name, args...)
}

func runIn(dir string, env []string, stdin, name string, args ...string) (string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), commandTimeout)
	defer cancel()
	var stderr strings.Builder
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Dir, cmd.Stdin, cmd.Stderr = dir, strings.NewReader(stdin), &stderr
	cmd.Env = append(append(cmd.Environ(), "LC_ALL=C"), env...)
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s %s: %w\n%s", filepath.Base(name), strings.Join(args, " "), err, &stderr)
	}
	return string(out), nil
}

// build compiles a main package or one file, and returns the path of the binary.
func (c checkout) build(name, source string) (string, error) {
	return c.once("go build "+name, func() (string, error) {
		binary := filepath.Join(c.tmp, name)
		return binary, c.goBuild(binary, source)
	})
}

// goBuild adds no flag that affects the compiler, so it shares the build cache with any other command that has the
// same GOFLAGS.
func (c checkout) goBuild(output, source string) error {
	overlay, err := os.CreateTemp(c.tmp, "overlay")
	if err != nil {
		return err
	}
	err = json.NewEncoder(overlay).Encode(map[string]any{"Replace": c.overlay})
	if err := errors.Join(err, overlay.Close()); err != nil {
		return err
	}
	_, err = c.run(nil, "", "go", "build", "-buildvcs=false", "-ldflags=-s -w", "-overlay", overlay.Name(), "-o", output, source)
	return err
}

// command builds the command as "go install" does, without the built web app, and returns its path.
func (c checkout) command() (string, error) {
	overlay := map[string]string{}
	maps.Copy(overlay, c.overlay)
	c.overlay = overlay
	err := filepath.WalkDir(filepath.Join(c.dir, "web", "dist"), func(name string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() && d.Name() != ".keep" {
			c.overlay[name] = ""
		}
		return err
	})
	if err != nil {
		return "", err
	}
	return c.build("informerscope", "./cmd/informerscope")
}

// probe compiles a program from testdata/probes as part of the checkout, and returns what it prints.
func (c checkout) probe(name string, args ...string) (string, error) {
	binary, err := c.build(name, probeSource(name))
	if err != nil {
		return "", err
	}
	return c.run(nil, "", binary, args...)
}

// probeSource returns the path of a probe in the checkout.
func probeSource(name string) string { return "./tools/compat/testdata/probes/" + name + "/main.go" }
