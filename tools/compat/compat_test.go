package main

import (
	"log"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// maxReported bounds the failures that one comparison prints.
const maxReported = 40

// workingTree is shared, so that the tests build each program once.
var workingTree checkout

func TestMain(m *testing.M) {
	tmp, err := os.MkdirTemp("", "compat")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(tmp)
	if workingTree, err = newCheckout(tmp); err != nil {
		log.Fatal(err)
	}
	m.Run()
}

// recorded returns a file of the record.
func recorded(t *testing.T, file string) string {
	t.Helper()
	text, err := readText(filepath.Join(recordDir, file))
	if err != nil || text == "" {
		t.Fatalf("the record's %s is empty or unreadable: %v", file, err)
	}
	return text
}

// changesIn returns the recorded facts of a check that a checkout no longer gives.
func changesIn(t *testing.T, c checkout, k check) []string {
	t.Helper()
	current, err := k.observe(c)
	if err != nil {
		t.Fatal(err)
	}
	return broken(recorded(t, k.file()), current)
}

func apiChangesIn(t *testing.T, c checkout) []string {
	t.Helper()
	changes, err := c.apiChanges(recorded(t, apiFile))
	if err != nil {
		t.Fatal(err)
	}
	return changes
}

func wantNoChanges(t *testing.T, changes []string) {
	t.Helper()
	if len(changes) > 0 {
		t.Errorf("%d incompatible changes:\n%s", len(changes), strings.Join(changes[:min(len(changes), maxReported)], "\n"))
	}
}

func TestGoAPI(t *testing.T) {
	t.Parallel()
	wantNoChanges(t, apiChangesIn(t, workingTree))
}

func TestTheManualsGoExamplesCompileOutsideTheCheckout(t *testing.T) {
	t.Parallel()
	today, err := workingTree.manualExamples()
	if err != nil {
		t.Fatal(err)
	}
	for manual, examples := range map[string]string{"today's manual": today, "the released manual": recorded(t, examplesFile)} {
		if err := workingTree.compileExamples(examples); err != nil {
			t.Errorf("%s: %v\nIf an example uses another package, add it to exampleImports.", manual, err)
		}
	}
}

func TestRecord(t *testing.T) {
	t.Parallel()
	for _, k := range checks {
		t.Run(k.id(), func(t *testing.T) {
			t.Parallel()
			wantNoChanges(t, changesIn(t, workingTree, k))
		})
	}
}

func TestEveryFixtureAndRecordHasACheck(t *testing.T) {
	used := []string{filepath.Join(recordDir, apiFile), filepath.Join(recordDir, examplesFile)}
	for _, k := range checks {
		used = append(used, filepath.Join(recordDir, k.file()), filepath.Join(storedDir, k.fixture))
	}
	for _, pattern := range []string{recordDir + "/*", storedDir + "/*/*"} {
		names, _ := filepath.Glob(pattern) // the pattern is valid
		for _, name := range names {
			if !slices.Contains(used, name) {
				t.Errorf("no check reads %s", name)
			}
		}
	}
}
