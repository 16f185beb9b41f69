package main

import (
	"path/filepath"
	"slices"
	"strings"
)

// detailRecordings are the recordings of direct calls and fakes in details.zip.
var detailRecordings = []string{"direct", "retried", "direct.jsonl", "anonymised.jsonl", "one-test.jsonl"}

// detailScenarios are the scenarios in details.zip. They have object fields, index operations, channels, the
// factory and the fast-slow limiter. Each has a trace with the extension .jsonl.
var detailScenarios = []string{"indexer", "by-index", "list-all", "waiting-loop", "factory", "fast-slow"}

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
	return c.probe("events", paths...)
}
