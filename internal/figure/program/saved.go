package program

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/text/charset"
)

// SavedExtension ends the name of a saved figure: one file that has what a figure needs of a recording, so that an
// author can commit it beside a post.
const SavedExtension = ".json"

const (
	savedFormat  = "informerscope-program-figure"
	savedVersion = 1
)

// savedFile is the content of a saved figure. docs/reference/recorder.md describes the format.
type savedFile struct {
	Format    string         `json:"format"`
	Version   int            `json:"version"`
	Ending    Ending         `json:"ending,omitzero"`
	Sources   []Source       `json:"sources"`
	Processes []savedProcess `json:"processes"`
}

// savedProcess has the lines of a process's two files, each as a JSON value.
type savedProcess struct {
	Calls []json.RawMessage `json:"calls"`
	Trace []json.RawMessage `json:"trace"`
}

// headBytes is how far into a file its format is looked for. A formatter can put that field last.
const headBytes = 4 << 20

// IsSaved reports whether some data is a saved figure, or the ManifestFile that a user can take for one.
func IsSaved(data []byte) bool {
	head := bytes.TrimSpace([]byte(charset.Text(data[:min(len(data), headBytes)])))
	hasFormat := bytes.Contains(head, []byte(`"`+savedFormat+`"`)) || bytes.Contains(head, []byte(`"`+manifestFormat+`"`))
	return bytes.HasPrefix(head, []byte("{")) && hasFormat
}

// isSavedFile is IsSaved for the name of a regular file.
func isSavedFile(name string) bool {
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() {
		return false
	}
	file, err := os.Open(name)
	if err != nil {
		return false
	}
	defer file.Close()
	head, _ := io.ReadAll(io.LimitReader(file, headBytes)) // the reader of the whole file reports an error
	return IsSaved(head)
}

// Parse reads a saved figure. name is for its errors.
func Parse(name string, data []byte) (*Recording, error) {
	const again = "save it again with informerscope run --figure FILE" + SavedExtension
	text, notUTF8 := charset.Decode(data)
	if notUTF8 != nil {
		return nil, fmt.Errorf("%s: %w", name, notUTF8)
	}
	data = []byte(text)
	var kind struct {
		Format  string
		Version int
	}
	var file savedFile
	err := json.Unmarshal(data, &kind)
	switch {
	case err == nil && kind.Format != savedFormat:
		return nil, fmt.Errorf("%s is only a part of a recording: %s", name, strings.Replace(again, "it again", "the figure", 1))
	case err == nil && kind.Version != savedVersion:
		return nil, fmt.Errorf("%s has version %d, and this informerscope reads version %d: update informerscope", name, kind.Version, savedVersion)
	case err == nil:
		err = json.Unmarshal(data, &file)
	}
	if err != nil {
		return nil, fmt.Errorf("%s is damaged (%w): %s", name, err, again)
	}
	r := &Recording{Manifest: Manifest{Ending: file.Ending, Sources: file.Sources}}
	for _, saved := range file.Processes {
		records, err := parseRecords(name+": calls", asLines(saved.Calls))
		if err != nil {
			return nil, err
		}
		events, err := trace.ReadFile(bytes.NewReader(asLines(saved.Trace)))
		if err != nil {
			return nil, fmt.Errorf("%s is damaged (trace: %w): %s", name, err, again)
		}
		r.Recorded = append(r.Recorded, Process{Records: records, Trace: events.Recorder})
	}
	return r, nil
}

// asLines puts each value on one line, however it was formatted.
func asLines(values []json.RawMessage) []byte {
	var lines bytes.Buffer
	for _, value := range values {
		_ = json.Compact(&lines, value) // it has been parsed
		lines.WriteByte('\n')
	}
	return lines.Bytes()
}
