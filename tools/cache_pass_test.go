//go:build linux

package tools_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

func TestAPassIsCachedUntilSomethingChanges(t *testing.T) {
	// The runner counts its runs, logs what a test binary would, and fails if the file "fail" exists.
	const runner = `#!/bin/sh
printf x >>runs
for last; do :; done
case $last in -test.testlogfile=*) printf 'open input\nopen folder\nstat absent\n' >"${last#*=}" ;; esac
[ ! -e fail ]
`
	dir, cache := t.TempDir(), t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "runner"), []byte(runner), 0o755); err != nil {
		t.Fatal(err)
	}
	const run = `"$0" v1 ./runner binary`
	runs := 0
	for _, step := range []struct {
		command     string
		runs, fails bool
	}{
		{"touch binary input; mkdir folder; " + run, true, false},
		{run, false, false},
		{"echo 1 >binary; " + run, true, false},
		{"echo 1 >input; " + run, true, false},
		{"touch folder/new; " + run, true, false},
		{"touch absent; " + run, true, false},
		{"touch unread; " + run, false, false},
		{run + " -test.short", true, false},
		{`"$0" v2 ./runner binary`, true, false},
		{"go clean -testcache; " + run, true, false},
		{run + " -test.count=1", true, false},
		{run + " -test.count=1", true, false},
		{"echo 2 >input; touch fail; " + run, true, true},
		{run, true, true},
	} {
		cmd := exec.Command("sh", "-c", step.command, script("tools/cache-test-pass"))
		cmd.Dir, cmd.Env = dir, append(os.Environ(), "GOCACHE="+cache)
		out, err := cmd.CombinedOutput()
		tally, _ := os.ReadFile(filepath.Join(dir, "runs"))
		if ran := len(tally) > runs; ran != step.runs || (err != nil) != step.fails {
			t.Errorf("%s: ran: %t, error: %v, want %t and a failure: %t\n%s", step.command, ran, err, step.runs, step.fails, out)
		}
		runs = len(tally)
	}
}
