// Command compat records what a release promises. The tests of this module compare the working tree with that
// record; run them with "make compat".
//
//	testdata/stored/RELEASE        files that RELEASE wrote: one fixture for each stored format. They never change.
//	testdata/documented-names.txt  the Go names that are kept outside wholePackages
//	testdata/record/api.txt        the declarations of the kept Go API, for apidiff
//	testdata/record/examples.txt   the Go examples of the release's manual
//	testdata/record/CHECK.txt      the facts that the release gave for each of the checks in checks.go
//
// To replace the record, run "go run ." in this directory of a release's checkout.
//
// Facts hold identifiers and events, never wording. They hold a finding only for a file that was made to show it,
// and no names, hashes or sizes of figures.
package main

import (
	"fmt"
	"os"
	"path/filepath"
)

const (
	recordDir    = "testdata/record"
	storedDir    = "testdata/stored"
	apiFile      = "api.txt"
	examplesFile = "examples.txt"
)

func main() {
	if err := record(); err != nil {
		fmt.Fprintln(os.Stderr, "compat:", err)
		os.Exit(1)
	}
}

func record() error {
	tmp, err := os.MkdirTemp("", "compat")
	if err != nil {
		return err
	}
	defer os.RemoveAll(tmp)
	c, err := newCheckout(tmp)
	if err != nil {
		return err
	}
	files := map[string]func(checkout) (string, error){apiFile: checkout.exportAPI, examplesFile: checkout.manualExamples}
	for _, check := range checks {
		files[check.file()] = check.observe
	}
	for name, observe := range files {
		text, err := observe(c)
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		if err := os.WriteFile(filepath.Join(recordDir, name), []byte(text), 0o644); err != nil {
			return err
		}
	}
	return nil
}
