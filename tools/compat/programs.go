package main

import (
	"fmt"
	"path/filepath"
	"strings"
)

// storedPrograms are the folders of "run --figure" in programs.zip.
var storedPrograms = []string{"queue", "retries", "workers", "limiter", "index", "fifo", "informer", "fake", "test", "panic", "failure"}

// savedRuns are the files of "run --figure FILE.json" in runs.zip.
var savedRuns = []string{"queue.json", "workers.json", "informer.json", "realfifo.json", "plainfifo.json"}

var programCalls = []string{
	"render $F/queue --step 5 -o $T/step.png --scale 0.5", "render $F/queue --step 99 -o $T/step.svg", "render $F/index --animate -o $T/index.svg",
	"render $F/panic --code=false --cut --width 160 -o $T/panic.gif", "render $F/fake --view store --lang zh -o $T/store.svg",
	"render $F/queue --anonymise -o $T/step.svg", "render $F/queue --queue priority -o $T/step.svg",
	"analyze $F/fake", "export $F/fake -o $T/fake.jsonl",
	"run --figure $T/figure.txt -- true", "run --figure $T/figure.html --serve -- true", "run --lang zh -- true",
	"run --figure $T/figure.html -o $T/no-calls -- true",
}

// programs lists the steps and events of the recordings in programs.zip, and their exit codes.
func (c cli) programs() (string, error) {
	var facts strings.Builder
	if err := c.listSteps(&facts, storedPrograms); err != nil {
		return "", err
	}
	for _, name := range storedPrograms {
		segments, _ := filepath.Glob(filepath.Join(c.files, name, "*", "0*.jsonl")) // the pattern is valid
		events, err := c.probe("events", segments...)
		if err != nil {
			return "", err
		}
		for line := range strings.Lines(events) {
			facts.WriteString(name + "/" + line)
		}
	}
	err := c.listExitCodes(&facts, programCalls)
	return facts.String(), err
}

// runs lists the steps of the saved runs in runs.zip, and the events of its recording of a worker's errors.
func (c cli) runs() (string, error) {
	var facts strings.Builder
	if err := c.listSteps(&facts, savedRuns); err != nil {
		return "", err
	}
	events, err := c.probe("events", filepath.Join(c.files, "handled"))
	return facts.String() + events, err
}

// listSteps lists the steps that the checkout makes of each program, and those of its HTML file.
func (c cli) listSteps(facts *strings.Builder, names []string) error {
	for _, name := range names {
		steps, err := c.probe("programs", filepath.Join(c.files, name))
		if err != nil {
			return err
		}
		facts.WriteString(steps)
		page, err := c.call(nil, "render $F/"+name+" --code=false --format html -o -")
		if err != nil {
			return err
		}
		fmt.Fprintf(facts, "%s: steps of the HTML file\t%v\n", name, matches(stepNumber, page))
	}
	return nil
}
