package posts

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"sync"

	"github.com/informerscope/informerscope/internal/figure"
)

// author says who wrote the file that is in the place of a post's copy.
type author uint8

const (
	us      author = iota // or the file does not exist
	someone               // it is not our copy
	editor                // it is our copy, with changes
	// No record lists the file, but version 0 wrote this folder, and did not record its copies of posts without figures.
	unknown
)

// maxCopyBytes is more than the copy of the largest post.
const maxCopyBytes = 16 << 20

func readCopy(name string) ([]byte, error) {
	return figure.ReadFile(os.DirFS(filepath.Dir(name)), filepath.Base(name), maxCopyBytes)
}

// sumOf ignores the kind of line breaks, which Git can change.
func sumOf(content []byte) string {
	return fmt.Sprintf("%.16x", sha256.Sum256(bytes.ReplaceAll(content, []byte("\r\n"), []byte("\n"))))
}

// authorship tells our copies from an author's files.
type authorship struct {
	read    func(owner string) record
	records func() map[string]record
}

func newAuthorship(s store) authorship {
	return authorship{s.reader(), sync.OnceValue(s.records)}
}

// inspect adds the old file and its record to a new copy, and returns the author of that file.
func (a authorship) inspect(o *output) author {
	o.former = a.read(o.name)
	info, err := os.Stat(o.name)
	if err != nil {
		return us
	}
	o.old, err = readCopy(o.name)
	// An empty file or a device has nothing to lose.
	if info.Size() == 0 && !info.IsDir() {
		return us
	}
	if err != nil {
		o.old = nil
		return someone
	}
	return a.of(o.old, o.data, o.former)
}

// of returns the author of the content that a new copy would replace.
func (a authorship) of(old, fresh []byte, rec record) author {
	sum := sumOf(old)
	switch {
	// Nothing can be lost if we wrote this content, or would write it now.
	case sum == sumOf(fresh), slices.Contains(rec.Sums, sum):
		return us
	case len(rec.Sums) > 0:
		return editor
	// Version 0 has no sums, but its copy names the record's figures.
	case rec.exists && rec.Version == 0 && namesAll(old, rec):
		return us
	// The user has deleted the figures with their records, or now keeps them in another folder.
	case hasFigures(old) && bytes.Equal(proseOf(old), proseOf(fresh)) && !a.isRenamedCopy(old):
		return us
	case a.isFromVersion0():
		return unknown
	}
	return someone
}

// isFromVersion0 reports whether version 0 of the records has ever written the folder.
func (a authorship) isFromVersion0() bool {
	for _, rec := range a.records() {
		if rec.isFromVersion0() {
			return true
		}
	}
	return false
}

func namesAll(content []byte, rec record) bool {
	for name := range rec.Figures {
		if !bytes.Contains(content, []byte(name)) {
			return false
		}
	}
	return true
}

// figureLink matches a link to one of our files.
var figureLink = regexp.MustCompile(FiguresFolder + `/[^\s"'()]*[0-9a-f]{16}`)

func hasFigures(content []byte) bool { return figureLink.Match(content) }

// proseOf returns the lines of a copy that are neither empty nor a figure.
func proseOf(content []byte) (prose []byte) {
	for line := range bytes.Lines(content) {
		if line = bytes.TrimRight(line, "> \t\r\n"); len(line) > 0 && !hasFigures(line) {
			prose = append(append(prose, line...), '\n')
		}
	}
	return prose
}

// isRenamedCopy reports whether a file shows a figure of another post. The author has then published it.
func (a authorship) isRenamedCopy(content []byte) bool {
	for _, rec := range a.records() {
		for _, file := range slices.Concat(rec.files(), rec.Replaced) {
			if id := idOf(file); len(id) == figureIDLength && bytes.Contains(content, []byte(id)) {
				return true
			}
		}
	}
	return false
}

// isOfCopy reports whether the record's owner is a copy that we wrote into the store's output.
func (r record) isOfCopy() bool { return len(r.Sums) > 0 || r.exists && r.Version == 0 }
