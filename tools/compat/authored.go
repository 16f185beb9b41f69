package main

import (
	"path/filepath"
	"strings"
)

// directTraces are the scenarios of direct calls whose traces are in authored.zip.
var directTraces = []string{"direct-fifo", "direct-indexer"}

var authoredCalls = []string{
	"check $F/load-every-field.iq", "check $F/load-invalid.iq", "play $F/load-invalid.iq",
	"play $F/load-defaults.iq", "play $F/load-defaults.iq --queue priority", "render $F/load-defaults.iq -o $T/load.svg",
	"check $F/notes.iq", "check $F/notes-direct.iq",
	"check $F/direct-fifo.iq", "check $F/direct-indexer.iq", "check $F/direct-failing.iq",
	"play $F/direct-fifo.iq", "render $F/direct-indexer.iq --step 2 -o $T/direct.svg",
}

// authored lists what the files and links of authored.zip mean, and their exit codes.
func (c cli) authored() (string, error) {
	meaning, err := c.probe("authored", c.files)
	if err != nil {
		return "", err
	}
	var traces []string
	for _, name := range directTraces {
		traces = append(traces, filepath.Join(c.files, name+".jsonl"))
	}
	events, err := c.probe("events", traces...)
	if err != nil {
		return "", err
	}
	var facts strings.Builder
	facts.WriteString(meaning + events)
	err = c.listExitCodes(&facts, authoredCalls)
	return facts.String(), err
}
