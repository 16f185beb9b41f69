package extract

import (
	"archive/zip"
	"bytes"
	"compress/gzip"
	"fmt"
	"html"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/andybalholm/brotli"

	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/upstream"
)

// A passage is passageLines lines of a function in their order. Only letters count, so that line numbers and
// quoting do not hide it. Shorter lines than minLetters are common in any Go program, and are ignored.
const (
	passageLines = 3
	minLetters   = 15
	maxDistance  = 200 // letters between two lines, which leaves room for a note
)

type passage struct {
	place string
	lines []string
}

// passages are indexed by their first minLetters letters.
type passages map[string][]passage

var markup = regexp.MustCompile(`</?[a-z][^<>\n]*>|&#?\w+;|\\u00..`)

func letters(text string) string {
	var kept []byte
	for _, c := range []byte(text) {
		if lower := c | ' '; 'a' <= lower && lower <= 'z' {
			kept = append(kept, c)
		}
	}
	return string(kept)
}

// sameStart lists the functions of the drop-in library that begin with client-go's signature and guard clauses.
var sameStart = map[string]string{"core/cache/listers.go": "ListAllByNamespace", "core/cache/store.go": "cache.Delete"}

func passagesOf(lib *listing.Library, except ...string) passages {
	all := passages{}
	for _, f := range upstream.Funcs {
		if slices.Contains(except, f.Name) {
			continue
		}
		for _, isFolded := range []bool{false, true} {
			var lines []string
			for i, line := range lib.Lines(f) {
				text := letters(line.Text)
				canFold := line.Kind == listing.Comment || line.Kind == listing.Telemetry
				if len(text) < minLetters || isFolded && canFold {
					continue
				}
				lines = append(lines, text)
				if first := len(lines) - passageLines; first >= 0 {
					key := lines[first][:minLetters]
					all[key] = append(all[key], passage{fmt.Sprint(f.Name, " up to line ", f.First+i), lines[first:]})
				}
			}
		}
	}
	return all
}

func (p passage) starts(text string) bool {
	for _, line := range p.lines {
		at := strings.Index(text[:min(len(text), maxDistance+len(line))], line)
		if at < 0 {
			return false
		}
		text = text[at+len(line):]
	}
	return true
}

// find returns the place of a passage that a file or an archive contains, or "".
func (all passages) find(name string, content []byte) string {
	switch path.Ext(name) {
	case ".br":
		content, _ = io.ReadAll(brotli.NewReader(bytes.NewReader(content)))
	case ".gz":
		if r, err := gzip.NewReader(bytes.NewReader(content)); err == nil {
			content, _ = io.ReadAll(r)
		}
	case ".zip":
		if archive, err := zip.NewReader(bytes.NewReader(content), int64(len(content))); err == nil {
			return all.findInArchive(archive)
		}
	}
	if bytes.Contains(content, []byte("</")) {
		content = markup.ReplaceAll(content, nil)
	}
	for text := letters(string(content)); len(text) >= minLetters; text = text[1:] {
		for _, p := range all[text[:minLetters]] {
			if p.starts(text) {
				return p.place
			}
		}
	}
	return ""
}

func (all passages) findInArchive(archive *zip.Reader) string {
	for _, member := range archive.File {
		content, _ := fs.ReadFile(archive, member.Name) // the web app's archive has entries without content
		if place := all.find(member.Name, content); place != "" {
			return place + ", in " + member.Name
		}
	}
	return ""
}

func TestNoTrackedFileHasUpstreamText(t *testing.T) {
	if testing.Short() {
		t.Skip("reads the whole repository")
	}
	const root = "../../../"
	names, err := exec.Command("git", "-C", root, "ls-files", "-z").Output()
	if err != nil {
		t.Skip("not a checkout:", err)
	}
	lib := wholeLibrary(t)
	all := passagesOf(lib)
	for name := range strings.SplitSeq(string(names), "\x00") {
		content, _ := os.ReadFile(root + name) // a deleted file has no text
		forbidden := all
		if function := sameStart[name]; function != "" {
			forbidden = passagesOf(lib, function)
		}
		if place := forbidden.find(name, content); place != "" {
			t.Errorf("%s has the text of %s: use invented text, or read the text from the module", name, place)
		}
	}
}

func TestUpstreamTextIsFoundInAPictureInAnArchive(t *testing.T) {
	lib := wholeLibrary(t)
	var packed bytes.Buffer
	archive := zip.NewWriter(&packed)
	member, _ := archive.Create("still.svg.br")
	picture := brotli.NewWriter(member)
	for i, line := range lib.Lines(upstream.Named("Typed.Add")) {
		if line.Kind == listing.Statement {
			code := strings.ReplaceAll(html.EscapeString(line.Text), ".", "<tspan>.</tspan>")
			fmt.Fprintf(picture, "<text>%d %s</text><text>a note</text>", i, code)
		}
	}
	picture.Close()
	archive.Close()
	all := passagesOf(lib)
	if place := all.find("app.zip", packed.Bytes()); !strings.HasPrefix(place, "Typed.Add") {
		t.Errorf("found %q, want Typed.Add", place)
	}
	if place := all.find(listing.File, []byte(WithoutText())); place != "" {
		t.Errorf("the file for a release tag has %s", place)
	}
}
