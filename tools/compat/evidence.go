package main

import (
	"strings"
)

// evidenceRecordings are the recordings in evidence.zip. All have lines and tests.
var evidenceRecordings = []string{"stale", "errors", "failed", "stale.jsonl.gz", "anonymised.jsonl.gz"}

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
