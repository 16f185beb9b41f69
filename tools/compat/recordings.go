package main

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// storedRecordings are the recordings in files.zip.
var storedRecordings = []string{"segments", "stuck", "export.jsonl.gz", "anonymised.jsonl.gz"}

// recordingCalls are the command lines for files.zip whose exit codes scripts can rely on.
var recordingCalls = []string{
	"why $F/export.jsonl.gz shop/web", "why $F/export.jsonl.gz shop/missing", "why $F/anonymised.jsonl.gz", "why $F/segments --process controller",
	"export $F/segments", "export $F/segments -o $T/again.jsonl.gz --anonymise", "export $F/export.jsonl.gz -o $T/perfetto.json",
	"check $F/failing.iq",
}

// recordings lists the contents of the recordings in files.zip, what links select in one, and the exit codes for
// them and for the control loop scenarios.
func (c cli) recordings() (string, error) {
	var facts strings.Builder
	if err := c.listRecordings(&facts, storedRecordings); err != nil {
		return "", err
	}
	selected, err := c.probe("viewer", filepath.Join(c.files, "export.jsonl.gz"))
	if err != nil {
		return "", err
	}
	facts.WriteString(selected)
	lines := slices.Clone(recordingCalls)
	scenarios, _ := fs.Glob(os.DirFS(c.files), "scenarios/*.iq") // the pattern is valid
	for _, name := range scenarios {
		lines = append(lines, "check $F/"+name)
	}
	err = c.listExitCodes(&facts, lines)
	return facts.String(), err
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
	events, err := c.probe("recordings", paths...)
	facts.WriteString(events)
	return err
}

// listCounts lists what analyze counts in each process of stored recordings.
func (c cli) listCounts(facts *strings.Builder, names []string) error {
	for _, name := range names {
		out, err := c.call(nil, "analyze --json $F/"+name)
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
