package main

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// finding is what a cut promises to show.
type finding struct {
	Number         int // 0 for a symptom under its cause
	Kind, Severity string
}

func (f finding) String() string { return f.Kind + "." + f.Severity }

func (c cli) findings(input string) ([]finding, error) {
	out, err := c.callOnce("analyze --json " + input)
	if err != nil {
		return nil, err
	}
	var report struct{ Findings []finding }
	err = json.Unmarshal([]byte(out), &report)
	return report.Findings, err
}

// storeShared returns a zip archive of the cuts and watches that the checkout makes from its samples.
func (c cli) storeShared() (string, error) {
	c.files = filepath.Join(c.tmp, "shared")
	for _, dir := range []string{"cuts", "watches"} {
		if err := os.MkdirAll(filepath.Join(c.files, dir), 0o755); err != nil {
			return "", err
		}
	}
	if err := c.storeCuts(); err != nil {
		return "", err
	}
	if err := c.storeWatches(); err != nil {
		return "", err
	}
	return archiveOf(c.files)
}

// storeCuts cuts out every finding of the sample recordings and the sample watch, with and without
// pseudonyms, and the first finding of each kind and severity in the lessons. A cut is named
// SOURCE-NUMBER.KIND.SEVERITY.jsonl.gz.
func (c cli) storeCuts() error {
	samples, _ := fs.Glob(os.DirFS(c.dir), "web/samples/*.rec") // the patterns are valid
	lessons, _ := fs.Glob(os.DirFS(c.dir), "scenarios/lessons/*.iq")
	if lessons == nil { // releases up to 88867d14
		lessons, _ = fs.Glob(os.DirFS(c.dir), "scenarios/*.iq")
	}
	inLessons := map[string]bool{}
	for i, source := range append(samples, lessons...) {
		found, err := c.findings(source)
		if err != nil {
			return err
		}
		isLesson := i >= len(samples)
		for _, f := range found {
			if f.Number == 0 || isLesson && inLessons[f.String()] {
				continue
			}
			stem := strings.TrimSuffix(filepath.Base(source), filepath.Ext(source))
			export := func(prefix, flags string) error {
				_, err := c.call(nil, fmt.Sprintf("export %s --finding %d -o $F/cuts/%s%s-%[2]d.%[5]s.jsonl.gz %s", source, f.Number, prefix, stem, f, flags))
				return err
			}
			if err = export("", ""); err == nil && !isLesson {
				err = export("anonymised-", "--anonymise")
			}
			if err != nil {
				return err
			}
			inLessons[f.String()] = inLessons[f.String()] || isLesson
		}
	}
	return nil
}

// cuts says whether each stored cut shows the finding in its name.
func (c cli) cuts() (string, error) {
	names, err := fs.Glob(os.DirFS(c.files), "cuts/*.jsonl.gz")
	if err != nil {
		return "", err
	}
	var facts strings.Builder
	for _, name := range names {
		result, err := c.checkCut(name)
		if err != nil {
			return "", err
		}
		fmt.Fprintf(&facts, "%s\t%s\n", name, result)
	}
	return facts.String(), nil
}

func (c cli) checkCut(name string) (string, error) {
	found, err := c.findings("$F/" + name)
	for _, f := range found {
		if strings.HasSuffix(name, "."+f.String()+".jsonl.gz") {
			return "shows its finding", err
		}
	}
	return fmt.Sprint("shows only ", found), err
}
