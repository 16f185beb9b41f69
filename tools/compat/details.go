package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// detailRecordings are the recordings of direct calls and fakes in details.zip.
var detailRecordings = []string{"direct", "retried", "direct.jsonl", "anonymised.jsonl", "one-test.jsonl"}

// detailScenarios are the scenarios in details.zip. They have object fields, index operations, channels, the
// factory and the fast-slow limiter. Each has a trace with the extension .jsonl.
var detailScenarios = []string{"indexer", "by-index", "list-all", "waiting-loop", "factory", "fast-slow"}

// storeDetails returns a zip archive of recorded tests without a manager, and of scenarios with their traces.
func (c cli) storeDetails() (string, error) {
	c.files = filepath.Join(c.tmp, "details")
	for _, flags := range []string{"-o $F/direct --values", "-o $F/retried --provoke errors"} {
		if err := c.recordFailure("testdata/probes/direct", flags); err != nil {
			return "", err
		}
	}
	if err := shortenPaths(c.files); err != nil {
		return "", err
	}
	exports := []string{
		"$F/direct -o $F/direct.jsonl",
		"$F/direct -o $F/anonymised.jsonl --anonymise",
		"$F/direct -o $F/one-test.jsonl --test TestPhase",
	}
	folder, err := c.find(galleryFolders...)
	if err != nil {
		return "", err
	}
	for _, name := range detailScenarios {
		text, err := os.ReadFile(filepath.Join(c.dir, folder, name+".iq"))
		if err != nil {
			return "", err
		}
		if err := os.WriteFile(filepath.Join(c.files, name+".iq"), text, 0o644); err != nil {
			return "", err
		}
		exports = append(exports, "$F/"+name+".iq -o $F/"+name+".jsonl")
	}
	for _, arguments := range exports {
		if _, err := c.call(nil, "export "+arguments); err != nil {
			return "", err
		}
	}
	return archiveOf(c.files)
}

var detailCalls = []string{
	"analyze $F/direct --fail-on unchecked", "analyze $F/retried --fail-on unchecked,abandoned-write",
	"why $F/direct --test TestClientset", "why $F/one-test.jsonl --test TestPhase", "why $F/one-test.jsonl --test TestLabel",
}

// details lists the events, counts, JSON fields and exit codes for the files of details.zip.
func (c cli) details() (string, error) {
	events, err := c.detailEvents()
	if err != nil {
		return "", err
	}
	fields, err := c.fields("why --json", "$F/direct --test TestPhase", "$F/retried --test TestLabel")
	if err != nil {
		return "", err
	}
	var facts strings.Builder
	facts.WriteString(events + fields)
	if err := c.listCounts(&facts, detailRecordings); err != nil {
		return "", err
	}
	calls := slices.Clone(detailCalls)
	for _, name := range detailScenarios {
		calls = append(calls, "check $F/"+name+".iq")
	}
	err = c.listExitCodes(&facts, calls)
	return facts.String(), err
}

// detailEvents lists every event of the recordings and traces in details.zip.
func (c cli) detailEvents() (string, error) {
	var paths []string
	for _, name := range detailRecordings {
		paths = append(paths, filepath.Join(c.files, name))
	}
	for _, name := range detailScenarios {
		paths = append(paths, filepath.Join(c.files, name+".jsonl"))
	}
	return c.probe("events", "", paths...)
}
