package main

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"strings"
)

// finding is what a cut promises to show.
type finding struct {
	Kind, Severity string
}

func (f finding) String() string { return f.Kind + "." + f.Severity }

func (c cli) findings(input string) ([]finding, error) {
	out, err := c.call(nil, "analyze --json "+input)
	if err != nil {
		return nil, err
	}
	var report struct{ Findings []finding }
	err = json.Unmarshal([]byte(out), &report)
	return report.Findings, err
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
