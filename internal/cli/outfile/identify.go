package outfile

import (
	"archive/zip"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"errors"
	"io"
	"os"
	"regexp"
	"sync"

	"github.com/informerscope/informerscope/internal/text/charset"
)

// Kind is what a file holds. Its value is the name in messages.
type Kind string

// The kinds of outputs.
const (
	// Capture cannot be made again: a trace, a watch or a recording, also as HTML, or a mapping of pseudonyms.
	Capture Kind = "recording, watch, trace or mapping"
	// Figure is an image, an animation, an HTML figure or a graph for Graphviz.
	Figure Kind = "figure"
	// Perfetto is a trace for ui.perfetto.dev.
	Perfetto Kind = "Perfetto trace"
	// SavedFigure is the JSON file of run --figure.
	SavedFigure Kind = "saved figure"
	// Listed replaces any file. It is for a command that has looked the file up in its own record of a folder.
	Listed Kind = "listed file"

	// unsignedImage is a PNG, GIF or WebM file without the mark of Sign: a user's, or an earlier release's.
	unsignedImage Kind = "image"
	foreign       Kind = "file"
)

// headBytes is how much of a file tells its kind. A formatter can move the format of a saved figure to its end.
const headBytes = 4 << 20

type signature struct {
	kind    Kind
	pattern *regexp.Regexp
}

// signatures match the start of what this release and earlier ones write. A file that matches none is never replaced.
var signatures = sync.OnceValue(func() []signature {
	re := regexp.MustCompile
	return []signature{
		{Capture, re(`^\{.*"format":\s*"informerscope-trace"`)},
		{Capture, re(`^\{.*"informerscope":\s*\{.*"watch":`)},
		{Capture, re(`^<!doctype html>(\s+<.*)*</title>\s+<script>if \(!location\.hash\) .*"#p=controller`)},
		{Capture, re(`^\{\s*"format":\s*"informerscope-program"`)},
		{Capture, re(`^\{\s*("(a0[0-9a-z]{3}|bbb[a-z]{2})":\s*"|\}\s*$)`)}, // the first pseudonym of a mapping, if it has any
		{Perfetto, re(`^\{"displayTimeUnit":"ms","traceEvents":\[\s*\{"name":"process_name"`)},
		{Figure, re(`^<svg [^>]*font-family="[^"]*Source Sans 3[^"]*Noto Sans CJK SC[^"]*" role="img"`)},
		{Figure, re(`^<!doctype html>(\s+<(html|meta) .*)*\s+<meta name="generator" content="Informerscope">`)},
		{Figure, re(`^digraph orders \{\s+rankdir=LR\s+node \[shape=circle, label="", width=0\.15\]`)},
		{SavedFigure, re(`^\{(?s:.*?)"format"\s*:\s*"informerscope-program-figure"`)},
	}
})

// identify returns the kind of a regular file that is not empty.
func identify(name string) (kind Kind, err error) {
	if kind, err = identifyImage(name); kind != foreign || err != nil {
		return kind, err
	}
	var head []byte
	// A killed command leaves its compressed file without an end, and a damaged file has no known start.
	_ = readContent(name, func(content io.Reader) (err error) {
		head, err = io.ReadAll(io.LimitReader(content, headBytes))
		return err
	})
	head = bytes.TrimLeft(charset.TrimMark(head), " \t\r\n")
	for _, s := range signatures() {
		if s.pattern.Match(head) {
			return s.kind, nil
		}
	}
	return foreign, nil
}

var errSeveralFiles = errors.New("the archive does not hold exactly one file")

// readContent passes a file to read, without the compression of Compress.
func readContent(name string, read func(io.Reader) error) error {
	if archive, err := zip.OpenReader(name); err == nil {
		defer archive.Close()
		if len(archive.File) != 1 {
			return errSeveralFiles
		}
		entry, err := archive.File[0].Open()
		if err != nil {
			return err
		}
		return read(entry)
	}
	f, err := os.Open(name)
	if err != nil {
		return err
	}
	defer f.Close()
	if content, err := gzip.NewReader(f); err == nil {
		return read(content)
	}
	if _, err := f.Seek(0, io.SeekStart); err != nil {
		return err
	}
	return read(f)
}

// haveSameContent reports whether two files can be read to their ends, and are equal without their compression.
func haveSameContent(a, b string) bool {
	sumOf := func(name string) (string, error) {
		sum := sha256.New()
		err := readContent(name, func(content io.Reader) error {
			_, err := io.Copy(sum, content)
			return err
		})
		return string(sum.Sum(nil)), err
	}
	first, firstErr := sumOf(a)
	second, secondErr := sumOf(b)
	return firstErr == nil && secondErr == nil && first == second
}
