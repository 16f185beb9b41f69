package main

import (
	"context"
	"encoding/json"
	"fmt"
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

func newCheckout(dir, tmp string) checkout {
	return checkout{dir: dir, tmp: tmp, results: &sync.Map{}}
}

// once does a piece of work only the first time that its name is used. Use it for work that does not depend
// on a release, so that each further release adds little time.
func (c checkout) once(name string, work func() (string, error)) (string, error) {
	result, _ := c.results.LoadOrStore(name, sync.OnceValues(work))
	return result.(func() (string, error))()
}

// run runs a program in the checkout and returns its standard output.
func (c checkout) run(env []string, stdin, name string, args ...string) (string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), commandTimeout)
	defer cancel()
	var stderr strings.Builder
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Dir, cmd.Stdin, cmd.Stderr = c.dir, strings.NewReader(stdin), &stderr
	cmd.Env = append(append(cmd.Environ(), "LC_ALL=C"), env...)
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s %s: %w\n%s", filepath.Base(name), strings.Join(args, " "), err, &stderr)
	}
	return string(out), nil
}

// build compiles a main package, or a list of files, and returns the path of the binary. It adds no flag that
// affects the compiler, so it shares the build cache with any other command that has the same GOFLAGS.
func (c checkout) build(name string, sources ...string) (string, error) {
	return c.once("go build "+name, func() (string, error) { return c.compile(name, sources) })
}

func (c checkout) compile(name string, sources []string) (string, error) {
	overlay, err := json.Marshal(map[string]any{"Replace": c.overlay})
	if err != nil {
		return "", err
	}
	overlayFile, binary := filepath.Join(c.tmp, name+".overlay.json"), filepath.Join(c.tmp, name)
	if err := os.WriteFile(overlayFile, overlay, 0o644); err != nil {
		return "", err
	}
	args := []string{"build", "-buildvcs=false", "-ldflags=-s -w", "-overlay", overlayFile, "-o", binary}
	_, err = c.run(nil, "", "go", append(args, sources...)...)
	return binary, err
}

// probe compiles a program from testdata/probes against the checkout and runs it. Probes use only
// released API, so the same source observes both a release and the working tree.
func (c checkout) probe(name, stdin string, args ...string) (string, error) {
	source, err := filepath.Abs(filepath.Join("testdata", "probes", name, "main.go"))
	if err != nil {
		return "", err
	}
	sources := []string{source}
	if _, err := os.Stat(filepath.Join(c.dir, "scenarios", "exercises")); err == nil && name == "files" {
		sources = append(sources, filepath.Join(filepath.Dir(source), "exercise.go"))
	}
	binary, err := c.build(name, sources...)
	if err != nil {
		return "", err
	}
	return c.run(nil, stdin, binary, args...)
}

// probeInside is like probe for a source file that imports internal packages.
func (c checkout) probeInside(name, source string, args ...string) (string, error) {
	overlay := map[string]string{filepath.Join(c.dir, "internal", "compatprobe", "main.go"): source}
	maps.Copy(overlay, c.overlay)
	c.overlay = overlay
	binary, err := c.build(name, "./internal/compatprobe")
	if err != nil {
		return "", err
	}
	return c.run(nil, "", binary, args...)
}

// readStored returns what the checkout reads from the files stored in a release's record.
func (c checkout) readStored(release string) (string, error) {
	files, err := readFixture(filepath.Join(release, "stored.json.gz"))
	if err != nil {
		return "", err
	}
	return c.probe("files", files, "read")
}
