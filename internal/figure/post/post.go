// Package post finds the informerscope code blocks of a Markdown post, and replaces them with figures.
package post

import (
	"bytes"
	"errors"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/text"
)

// Language marks a code block as a figure.
const Language = "informerscope"

// The limits of one post.
const (
	MaxBytes  = 8 << 20
	MaxBlocks = 500
)

const byteOrderMark = "\ufeff"

// Post is a Markdown file.
type Post struct {
	Name   string // for messages
	Lang   string // from the front matter, otherwise from the text
	Blocks []*Block

	source []byte
}

// IsMarkdown reports whether a file has the extension of a post.
func IsMarkdown(name string) bool {
	return slices.Contains([]string{".md", ".markdown", ".mdx"}, strings.ToLower(path.Ext(name)))
}

// Read finds the blocks of a post. A broken block is not an error here: its Err is set.
func Read(name string, source []byte) (*Post, error) {
	p := &Post{Name: name, source: source}
	withoutZeros := bytes.ReplaceAll(source, []byte{0}, nil)
	switch {
	case len(source) > MaxBytes:
		return nil, fmt.Errorf("%s: a post is limited to %d MiB: split it", name, MaxBytes>>20)
	case !mentionsLanguage(withoutZeros):
		return p, nil
	case !mentionsLanguage(source):
		return nil, fmt.Errorf("%s: the file is in UTF-16: save it as UTF-8", name)
	}
	body, front := withoutFrontMatter(source)
	fences := newFenceParser()
	document := fences.markdown().Parse(text.NewReader(body))
	line, counted := 1, 0
	if bytes.HasPrefix(source, []byte(byteOrderMark)) {
		counted = len(byteOrderMark)
	}
	for _, f := range fences.found {
		extra, isFigure := cutLanguage(f.node, body)
		if !isFigure {
			continue
		}
		line += bytes.Count(body[counted:f.start], []byte("\n"))
		counted = f.start
		p.Blocks = append(p.Blocks, p.newBlock(f, body, line, extra))
	}
	if len(p.Blocks) > MaxBlocks {
		return nil, p.Blocks[MaxBlocks].Errorf("a post is limited to %d figures: split it", MaxBlocks)
	}
	p.Lang = language(front, prose(document, body), p.Blocks)
	return p, nil
}

func mentionsLanguage(source []byte) bool {
	return bytes.Contains(bytes.ToLower(source), []byte(Language))
}

// cutLanguage reports whether a fence opens a figure, and returns the rest of its line.
func cutLanguage(node *ast.FencedCodeBlock, body []byte) (extra string, isFigure bool) {
	if node.Info == nil {
		return "", false
	}
	info := strings.TrimSpace(strings.ToLower(string(node.Info.Segment.Value(body))))
	extra, found := strings.CutPrefix(info, Language)
	isSeparator := func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune("{,:", r) }
	return strings.TrimSpace(extra), found && (extra == "" || strings.IndexFunc(extra, isSeparator) == 0)
}

func (p *Post) newBlock(f *fence, body []byte, line int, extra string) *Block {
	content := strings.ReplaceAll(string(f.node.Lines().Value(body)), "\r\n", "\n")
	b := &Block{Post: p, Line: line, Text: content, place: f.place(body)}
	switch {
	case f.end == 0:
		b.problem = errors.New("the block has no closing fence: end it as it starts, with the same indentation")
	case extra != "":
		b.problem = fmt.Errorf("unexpected %q after %s: write options inside the block, such as \"step: 3\"", extra, Language)
	default:
		b.readOptions()
	}
	return b
}

// frontMatter matches YAML or TOML at the start of a file. Its first key tells it from a horizontal rule.
var frontMatter = regexp.MustCompile(`(?ms)\A\s*(?:---\s*\n(?:#[^\n]*\s+)*[^\s:]+ *:.*?^(?:---|\.\.\.)|\+\+\+\s*\n.*?^\+\+\+)[ \t\r]*$`)

// withoutFrontMatter returns what the Markdown parser reads, with the same offsets as source.
func withoutFrontMatter(source []byte) (body []byte, front string) {
	body = bytes.Clone(source)
	if bytes.HasPrefix(body, []byte(byteOrderMark)) {
		copy(body, "\n\n\n")
	}
	for i, c := range body {
		if c == '\r' && !bytes.HasPrefix(body[i:], []byte("\r\n")) {
			body[i] = '\n'
		}
	}
	front = string(frontMatter.Find(body))
	for i := range len(front) {
		if body[i] != '\n' {
			body[i] = ' '
		}
	}
	return body, front
}

// Rewrite returns the post with one line of HTML or Markdown in the place of each block. No block may be broken.
func (p *Post) Rewrite(figure func(*Block) string) []byte {
	var out bytes.Buffer
	done := 0
	for _, b := range p.Blocks {
		out.Write(p.source[done:b.place.start])
		if b.place.touchesPrevious {
			out.WriteString(b.place.newLine)
		}
		out.WriteString(figure(b))
		if b.place.touchesNext { // HTML would swallow the text up to the next blank line
			out.WriteString(strings.TrimRight(b.place.newLine, " \t"))
		}
		done = b.place.end
	}
	out.Write(p.source[done:])
	return out.Bytes()
}

// Align takes the language and the line numbers from the file of which a generator passed only the body.
func (p *Post) Align(file *Post) {
	rest := file.Blocks
	for _, b := range p.Blocks {
		i := slices.IndexFunc(rest, func(in *Block) bool { return strings.TrimSpace(in.Text) == strings.TrimSpace(b.Text) })
		if i >= 0 {
			b.Line, p.Lang = rest[i].Line, file.Lang
			rest = rest[i+1:]
		}
	}
}

// IsPastedScenario reports whether the file can also be read as one complete scenario that was pasted with its fence.
func (p *Post) IsPastedScenario() bool {
	return len(p.Blocks) == 1 && len(p.Blocks[0].Options) == 0 && firstKey.MatchString(p.Blocks[0].Text)
}

var firstKey = regexp.MustCompile(`(?m)^(id|load):`)
