package main

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// evidenceRecordings are the recordings in evidence.zip. All have lines and tests.
var evidenceRecordings = []string{"stale", "errors", "failed", "stale.jsonl.gz", "anonymised.jsonl.gz"}

// storeEvidence returns a zip archive of recorded tests, a watch with a scan, and kubectl's output.
// The example operator's test needs envtest's binaries.
func (c cli) storeEvidence() (string, error) {
	c.files = filepath.Join(c.tmp, "evidence")
	if err := os.CopyFS(c.files, os.DirFS("testdata/objects")); err != nil {
		return "", err
	}
	examples := c
	examples.dir = filepath.Join(c.dir, "examples")
	const test = " -- go test -count=1 -vet=off ./operator/internal/controller -bug "
	for _, line := range []string{
		"run --serve=false -o $F/stale --provoke stale" + test + "repeated-write",
		"run --serve=false -o $F/errors --provoke errors" + test + "abandoned-write",
	} {
		if _, err := examples.call(nil, line); err != nil {
			return "", err
		}
	}
	if err := c.recordFailure("testdata/probes/failing", "-o $F/failed --provoke errors"); err != nil {
		return "", err
	}
	if err := shortenPaths(c.files); err != nil {
		return "", err
	}
	for _, flags := range []string{"stale.jsonl.gz", "anonymised.jsonl.gz --anonymise"} {
		if _, err := c.call(nil, "export $F/stale -o $F/"+flags); err != nil {
			return "", err
		}
	}
	if _, err := c.watch(stuckServer, "--for", "2s", "-o", filepath.Join(c.files, "scan.jsonl")); err != nil {
		return "", err
	}
	return archiveOf(c.files)
}

// recordFailure records the tests in the directory source, one of which must fail. Lines are recorded only
// inside a module, so the tests are copied into the checkout's examples while they run.
func (c cli) recordFailure(source, flags string) error {
	c.dir = filepath.Join(c.dir, "examples")
	const pkg = "operator/internal/compatprobe"
	if err := os.CopyFS(filepath.Join(c.dir, pkg), os.DirFS(source)); err != nil {
		return err
	}
	defer os.RemoveAll(filepath.Join(c.dir, pkg))
	_, err := c.call(nil, "run --serve=false "+flags+" -- go test -count=1 -vet=off ./"+pkg)
	if exit := new(exec.ExitError); !errors.As(err, &exit) {
		return errors.Join(errors.New("the test did not fail"), err)
	}
	return nil
}

// evidenceReports are the commands whose JSON fields are recorded, with their inputs.
var evidenceReports = []struct {
	label, command string
	inputs         []string
}{
	{"TESTS", "analyze --json", []string{"$F/stale", "$F/errors", "$F/failed"}},
	{"RECORDING", "why --json", []string{
		"$F/stale website/default/web --all", "$F/stale website/default/web --reconcile 2", "$F/errors configmap/default/web",
		"$F/errors website/default/web --all", "$F/failed --test TestLabelIsSet", "status-loop --all",
	}},
	{"OBJECTS", "why --json", []string{"$F/rollout.yaml deployment/shop/web", "$F/rollout.yaml pod/shop/web-1-a"}},
	{"SCAN", "analyze --json", []string{"$F/scan.jsonl"}},
	{"SCAN", "why --json", []string{"$F/scan.jsonl configmap/default/old"}},
}

var evidenceCalls = []string{
	"analyze $F/stale --fail-on repeated-write", "analyze $F/stale.jsonl.gz --fail-on repeated-write",
	"analyze $F/errors --fail-on abandoned-write", "analyze $F/errors --fail-on fight",
	"why $F/failed --test TestLabelIsSet", "why $F/failed --test TestMissing",
	"why $F/rollout.yaml deployment/shop/web", "why $F/rollout.yaml deployment/shop/missing",
	"analyze $F/scan.jsonl --fail-on all", "analyze $F/scan.jsonl --fail-on fight", "run --provoke unknown -- true",
}

// evidence lists the events, JSON fields and exit codes for the files of evidence.zip.
func (c cli) evidence() (string, error) {
	var facts strings.Builder
	if err := c.listRecordings(&facts, evidenceRecordings); err != nil {
		return "", err
	}
	for _, report := range evidenceReports {
		fields, err := c.fields(report.command, report.inputs...)
		if err != nil {
			return "", err
		}
		facts.WriteString(strings.ReplaceAll(fields, report.command, report.command+" "+report.label))
	}
	err := c.listExitCodes(&facts, evidenceCalls)
	return facts.String(), err
}
