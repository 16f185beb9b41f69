package main

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// directTraces are the scenarios of direct calls whose traces are in authored.zip.
var directTraces = []string{"direct-fifo", "direct-indexer"}

// storeAuthored returns a zip archive of testdata/authored, of the loads and traces that the checkout saves from
// those files, and of the gallery's scenarios of direct calls.
func (c cli) storeAuthored() (string, error) {
	c.files = filepath.Join(c.tmp, "authored-files")
	if err := os.CopyFS(c.files, os.DirFS("testdata/authored")); err != nil {
		return "", err
	}
	folder, err := c.find(galleryFolders...)
	if err != nil {
		return "", err
	}
	gallery := os.DirFS(filepath.Join(c.dir, folder))
	figures, _ := fs.Glob(gallery, "*.iq") // the pattern is valid
	for _, name := range figures {
		text, err := fs.ReadFile(gallery, name)
		if err != nil {
			return "", err
		}
		if !strings.Contains(string(text), "\nstructure:") {
			continue
		}
		if err := os.WriteFile(filepath.Join(c.files, "figure-"+name), text, 0o644); err != nil {
			return "", err
		}
	}
	for _, name := range directTraces {
		if _, err := c.call(nil, "export $F/"+name+".iq -o $F/"+name+".jsonl"); err != nil {
			return "", err
		}
	}
	if _, err := c.probeAuthored("save"); err != nil {
		return "", err
	}
	return archiveOf(c.files)
}

var authoredCalls = []string{
	"check $F/load-every-field.iq", "check $F/load-invalid.iq", "play $F/load-invalid.iq",
	"play $F/load-defaults.iq", "play $F/load-defaults.iq --queue priority", "render $F/load-defaults.iq -o $T/load.svg",
	"check $F/notes.iq", "check $F/notes-direct.iq",
	"check $F/direct-fifo.iq", "check $F/direct-indexer.iq", "check $F/direct-failing.iq",
	"play $F/direct-fifo.iq", "render $F/direct-indexer.iq --step 2 -o $T/direct.svg",
}

// authored lists what the files and links of authored.zip mean, and their exit codes.
func (c cli) authored() (string, error) {
	meaning, err := c.probeAuthored("read")
	if err != nil {
		return "", err
	}
	var traces []string
	for _, name := range directTraces {
		traces = append(traces, filepath.Join(c.files, name+".jsonl"))
	}
	events, err := c.probe("events", "", traces...)
	if err != nil {
		return "", err
	}
	var facts strings.Builder
	facts.WriteString(meaning + events)
	err = c.listExitCodes(&facts, authoredCalls)
	return facts.String(), err
}

func (c cli) probeAuthored(mode string) (string, error) {
	text, err := readFixture("testdata/probes/authored/main.go")
	if err != nil {
		return "", err
	}
	// The probe imports today's paths. A release can have a package at the path from which it moved.
	for released, current := range movedPackages {
		if _, err := c.find(released); err == nil {
			text = strings.ReplaceAll(text, "/"+current+`"`, "/"+released+`"`)
		}
	}
	source := filepath.Join(c.tmp, "authored.go")
	if err := writeFixture(source, text); err != nil {
		return "", err
	}
	return c.probeInside("authored", source, mode, c.files)
}
