// Package listing joins a step's walk with the source text and the notes. Its result, a Listing, has no layout,
// so the app, the exported files and the terminal all show the same rows.
//
// The source is that of client-go and controller-runtime. Package upstream locates their functions, extract reads
// them from the module cache, walk finds the lines that a step ran, and notes has the texts beside the lines.
package listing

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/listing/upstream"
)

// File is the path of the packed Library, relative to the folder web.
const File = "dist/listings.txt"

// Kind classifies a line of source.
type Kind byte

const (
	Signature    Kind = 'f'
	Statement    Kind = 's' // the first line of a statement or a case
	Continuation Kind = '+' // a later line of a statement
	Brace        Kind = '}' // a closing brace, an else or a label
	Comment      Kind = '/' // or a blank line
	Telemetry    Kind = 't' // logging, tracing or metrics
)

// Line is a line of source, with its tabs.
type Line struct {
	Kind Kind
	Text string
}

// Library holds the text of the functions, and the notes. A function can lack its text. The zero value has
// neither, so its listings show only links.
type Library struct {
	lines map[string][]Line    // by function and checksum
	notes map[string][2]string // English and Chinese, by function and key
}

// A packed Library has the notice, the notes and each function, with a separator after each. A function is its
// name and checksum, and then its lines, each of which starts with its Kind.
const separator = "\f"

// Pack returns the content of File.
func Pack(notes string, lines map[*upstream.Func][]Line) string {
	var b strings.Builder
	b.WriteString(upstream.Notice + "\n" + separator + notes + separator)
	inOrder := func(a, b *upstream.Func) int {
		return cmp.Or(cmp.Compare(a.File, b.File), cmp.Compare(a.First, b.First), cmp.Compare(a.Sum, b.Sum))
	}
	for _, f := range slices.SortedFunc(maps.Keys(lines), inOrder) {
		if lines[f] == nil {
			continue
		}
		b.WriteString(f.Name + " " + f.Sum)
		for _, line := range lines[f] {
			b.WriteString("\n" + string(line.Kind) + line.Text)
		}
		b.WriteString(separator)
	}
	return b.String()
}

// Parse reads the content of File.
func Parse(packed string) (*Library, error) {
	parts := strings.Split(strings.ReplaceAll(packed, "\r\n", "\n"), separator)
	last := len(parts) - 1
	if last < 2 || strings.TrimSpace(parts[last]) != "" {
		return nil, errors.New(File + " is incomplete")
	}
	lib := &Library{lines: map[string][]Line{}, notes: parseNotes(parts[1])}
	for _, part := range parts[2:last] {
		head, body, _ := strings.Cut(part, "\n")
		var lines []Line
		for _, row := range strings.Split(body, "\n") {
			if row != "" {
				lines = append(lines, Line{Kind(row[0]), row[1:]})
			}
		}
		lib.lines[head] = lines
	}
	return lib, nil
}

// Lines returns the lines of a function from its First to its Last, or nil. It never returns the text of another
// version, which a stale cache can serve.
func (lib *Library) Lines(f *upstream.Func) []Line {
	if lines := lib.lines[f.Name+" "+f.Sum]; len(lines) == f.Last-f.First+1 {
		return lines
	}
	return nil
}
