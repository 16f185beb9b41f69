// Package program reads and completes the recording that "informerscope run --figure" makes of a small Go program.
// Package steps turns it into steps, and package figure draws them.
package program

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/recorder/instrument/hookruntime"
	"github.com/informerscope/informerscope/internal/text/charset"
)

// ManifestFile is the file in a recording's folder that describes its latest run with --figure.
const ManifestFile = "program.json"

const (
	manifestFormat  = "informerscope-program"
	manifestVersion = 1
	// maxFileBytes is far above what the recorder writes before it stops.
	maxFileBytes = 64 << 20
)

// ErrNothingToDraw means that a program used nothing that has a picture.
var ErrNothingToDraw = errors.New("the program called no workqueue, rate limiter, Store, Indexer or FIFO of k8s.io/client-go, and ran no informer or Reflector")

// The types of the recorder's list of calls.
type (
	Record = hookruntime.CallRecord
	Site   = hookruntime.CallSite
	Value  = hookruntime.CallValue
)

// Manifest is the content of ManifestFile.
type Manifest struct {
	Format    string   `json:"format"`
	Version   int      `json:"version"`
	Processes []string `json:"processes"` // their folders, in the order in which they started
	Ending    Ending   `json:"ending,omitzero"`
	Sources   []Source `json:"sources"`
}

// Source is a file of the program, as it was when the program ran. Older releases stored the whole file; see
// SourcesThatRan.
type Source struct {
	Path string `json:"path"` // as a Site has it
	Name string `json:"name"` // relative to the folder that has all sources
	Text string `json:"text"`
}

// Recording is one run of a command.
type Recording struct {
	Manifest
	Recorded []Process
}

// Process is the recording of one process.
type Process struct {
	Records []Record
	Trace   *trace.Recorder
}

// IsRecording reports whether a name is that of a folder with the recording of a program, or of a saved figure.
func IsRecording(name string) bool {
	info, err := os.Stat(filepath.Join(name, ManifestFile))
	return err == nil && !info.IsDir() || isSavedFile(name)
}

// Read reads what IsRecording accepts.
func Read(name string) (*Recording, error) {
	if !isSavedFile(name) {
		return readFolder(name)
	}
	data, err := readText(name)
	if err != nil {
		return nil, err
	}
	return Parse(name, data)
}

func readFolder(dir string) (*Recording, error) {
	name := filepath.Join(dir, ManifestFile)
	data, err := readText(name)
	if err != nil {
		return nil, err
	}
	var r Recording
	switch err := json.Unmarshal(data, &r.Manifest); {
	case err != nil:
		return nil, fmt.Errorf("%s is damaged (%w): record the program again with informerscope run --figure", name, err)
	case r.Format != manifestFormat:
		return nil, fmt.Errorf("%s was not written by informerscope run --figure", name)
	case r.Version != manifestVersion:
		return nil, fmt.Errorf("%s has version %d, and this informerscope reads version %d: update informerscope", name, r.Version, manifestVersion)
	}
	for _, folder := range r.Processes {
		if !filepath.IsLocal(folder) {
			return nil, fmt.Errorf("%s names the folder %q, which is outside the recording", name, folder)
		}
		p, err := readProcess(filepath.Join(dir, folder))
		if err != nil {
			return nil, err
		}
		r.Recorded = append(r.Recorded, p)
	}
	return &r, nil
}

// readProcess reads only the first segment of the trace, which has far more than a figure can show.
func readProcess(dir string) (p Process, err error) {
	name := filepath.Join(dir, hookruntime.CallsFile)
	data, err := readText(name)
	if err != nil {
		return p, err
	}
	if p.Records, err = parseRecords(name, data); err != nil {
		return p, err
	}
	name = filepath.Join(dir, "000001.jsonl")
	if data, err = readText(name); err != nil {
		return p, err
	}
	file, err := trace.ReadFile(bytes.NewReader(data))
	if err != nil {
		return p, fmt.Errorf("%s: %w", name, err)
	}
	p.Trace = file.Recorder
	return p, nil
}

var ops = []string{hookruntime.RecordHeader, hookruntime.RecordStructure, hookruntime.RecordCall, hookruntime.RecordEffect, hookruntime.RecordReturn,
	hookruntime.RecordEvents, hookruntime.RecordHandler, hookruntime.RecordPassed, hookruntime.RecordSource, hookruntime.RecordLimit}

// parseRecords drops a last line that is cut off, as it is if the process was killed while it wrote.
func parseRecords(name string, data []byte) (records []Record, err error) {
	number := 0
	for line := range bytes.Lines(data) {
		number++
		var record Record
		switch err := json.Unmarshal(line, &record); {
		case len(bytes.TrimSpace(line)) == 0:
		case err == nil && !slices.Contains(ops, record.Op):
			return nil, fmt.Errorf("%s:%d: the line has the unknown op %q", name, number, record.Op)
		case err == nil:
			records = append(records, record)
		case bytes.HasSuffix(line, []byte("\n")):
			return nil, fmt.Errorf("%s:%d: the line is damaged: %w", name, number, err)
		}
	}
	if len(records) == 0 || records[0].Op != hookruntime.RecordHeader {
		return nil, fmt.Errorf("%s lacks its first line: record the program again with informerscope run --figure", name)
	}
	if version := records[0].ID; version != hookruntime.CallsVersion {
		return nil, fmt.Errorf("%s has version %d, and this informerscope reads version %d: update informerscope", name, version, hookruntime.CallsVersion)
	}
	return records, nil
}

// readText returns the content of a file as UTF-8 without a byte order mark.
func readText(name string) ([]byte, error) {
	info, err := os.Stat(name)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("%s is missing: copy the recording's whole folder", name)
	case err != nil:
		return nil, err
	case !info.Mode().IsRegular():
		return nil, fmt.Errorf("%s is not a regular file", name)
	case info.Size() > maxFileBytes:
		return nil, fmt.Errorf("%s is larger than %d MiB", name, maxFileBytes>>20)
	}
	data, err := os.ReadFile(name)
	return []byte(charset.Text(data)), err
}

// SiteOf returns the innermost frame of one of the trace's sites that is in the user's own code, or nil.
func (p Process) SiteOf(site trace.ID) *Site {
	if site == 0 {
		return nil
	}
	for _, frame := range p.Trace.Frames(site) {
		if own := (Site{Func: frame.Func, File: frame.File, Line: frame.Line}); !isForeign(own) && !strings.HasPrefix(frame.Func, "testing.") {
			return &own
		}
	}
	return nil
}

// HasErrorMessage reports whether an event's text is the error of a Reflector's request. A figure leaves it out,
// because it can name a host or a user.
func HasErrorMessage(e trace.Event) bool { return e.Op == trace.ReflError || e.Code() != 0 }
