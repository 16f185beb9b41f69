package main

import (
	"archive/zip"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// storedRecordings are the recordings in files.zip.
var storedRecordings = []string{"segments", "stuck", "export.jsonl.gz", "anonymised.jsonl.gz"}

const failingScenario = "id: failing\n\nAdd a\n----\nq=[b]\n"

// storeFiles returns a zip archive of recordings that the checkout makes, and of its control loop
// test scenarios.
func (c cli) storeFiles() (string, error) {
	c.files = filepath.Join(c.tmp, "stored")
	informer, err := c.find("internal/cli/runcmd/testdata/informer", "internal/runcmd/testdata/informer")
	if err != nil {
		return "", err
	}
	scenarios, err := c.find("internal/simulate/controlloop/testdata", "internal/controlloop/testdata")
	if err != nil {
		return "", err
	}
	err = errors.Join(
		os.CopyFS(filepath.Join(c.files, "scenarios"), os.DirFS(filepath.Join(c.dir, scenarios))),
		os.WriteFile(filepath.Join(c.files, "failing.iq"), []byte(failingScenario), 0o644),
		c.buildController(nil))
	if err != nil {
		return "", err
	}
	for _, line := range []string{
		"run --serve=false --max-mb 2 -o $F/segments -- go run ./" + informer + " shared",
		"run --serve=false --max-mb 1 -o $F/segments -- $T/controller busy", // drops segments
		"run --serve=false -o $F/stuck -- $T/controller stuck",
		"export web/samples/operator.rec -o $F/export.jsonl.gz",
		"export web/samples/operator.rec -o $F/anonymised.jsonl.gz --anonymise",
	} {
		if _, err := c.call(nil, line); err != nil {
			return "", err
		}
	}
	if err := shortenPaths(c.files); err != nil {
		return "", err
	}
	return archiveOf(c.files)
}

func archiveOf(dir string) (string, error) {
	var archive strings.Builder
	z := zip.NewWriter(&archive)
	err := errors.Join(z.AddFS(os.DirFS(dir)), z.Close())
	return archive.String(), err
}

// sourcePath matches the directories of a call site, which belong to the machine that recorded it.
var sourcePath = regexp.MustCompile(`"file":"/[^"]*/([^/"]+/[^/"]+")`)

func shortenPaths(dir string) error {
	segments, err := filepath.Glob(filepath.Join(dir, "*", "*", "*.jsonl"))
	for _, name := range segments {
		data, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		if err := os.WriteFile(name, sourcePath.ReplaceAll(data, []byte(`"file":"/src/$1`)), 0o600); err != nil {
			return err
		}
	}
	return err
}

// observe extracts an archive that a release stored, and returns the facts that list finds.
func (c cli) observe(release, archive string, list func(cli) (string, error)) (string, error) {
	z, err := zip.OpenReader(filepath.Join(release, archive))
	if err != nil {
		return "", err
	}
	defer z.Close()
	if c.work, err = os.MkdirTemp(c.tmp, "release"); err != nil {
		return "", err
	}
	c.files = filepath.Join(c.work, "files")
	if err := os.CopyFS(c.files, z); err != nil {
		return "", err
	}
	return list(c)
}

// find returns the first directory that the checkout has. Internal packages move between releases.
func (c checkout) find(dirs ...string) (string, error) {
	for _, dir := range dirs {
		if _, err := os.Stat(filepath.Join(c.dir, dir)); err == nil {
			return dir, nil
		}
	}
	return "", fmt.Errorf("%s has none of %v: add the package's new directory", c.dir, dirs)
}

func (c cli) recordings(facts *strings.Builder) error {
	return c.listRecordings(facts, storedRecordings)
}

// listRecordings lists the events and the counts of stored recordings, but no findings.
func (c cli) listRecordings(facts *strings.Builder, names []string) error {
	if err := c.listCounts(facts, names); err != nil {
		return err
	}
	var paths []string
	for _, name := range names {
		paths = append(paths, filepath.Join(c.files, name))
	}
	events, err := c.probe("recordings", "", paths...)
	facts.WriteString(events)
	return err
}

// listCounts lists what analyze counts in each process of stored recordings.
func (c cli) listCounts(facts *strings.Builder, names []string) error {
	for _, name := range names {
		out, err := c.callOnce("analyze --json $F/" + name)
		if err != nil {
			return err
		}
		var report struct {
			Processes []struct{ Events, Reconciles, Dropped, Gaps int }
		}
		if err := json.Unmarshal([]byte(out), &report); err != nil {
			return err
		}
		for i, counts := range report.Processes {
			fmt.Fprintf(facts, "analyze %s: process %d\t%+v\n", name, i, counts)
		}
	}
	return nil
}

// viewerLinks lists what links select in the stored export.
func (c cli) viewerLinks(facts *strings.Builder) error {
	viewer, err := c.find("internal/diagnosis/screens/viewer", "internal/diagnosis/viewer", "internal/ui/viewer", "internal/viewer")
	if err != nil {
		return err
	}
	source, err := os.ReadFile("testdata/probes/viewer/main.go")
	if err != nil {
		return err
	}
	probe := filepath.Join(c.tmp, "viewer.go")
	text := strings.Replace(string(source), "VIEWER", "github.com/informerscope/informerscope/"+viewer, 1)
	if err := os.WriteFile(probe, []byte(text), 0o644); err != nil {
		return err
	}
	selected, err := c.probeInside("viewer", probe, filepath.Join(c.files, "export.jsonl.gz"))
	facts.WriteString(selected)
	return err
}
