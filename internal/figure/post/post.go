// Package post finds the informerscope code blocks of a Markdown post, and replaces them with figures.
package post

import (
	"bytes"
	"fmt"
	"path"
	"regexp"
	"slices"
	"sort"
	"strconv"
	"strings"
	"unicode"

	"github.com/yuin/goldmark/ast"

	"github.com/informerscope/informerscope/internal/figure"
)

// The limits of one post.
const (
	MaxBytes  = 8 << 20
	MaxBlocks = 500
)

// Post is a Markdown file.
type Post struct {
	Name string // for messages
	Lang string // from the front matter, otherwise from the text
	// IsLangUnsure means that the post names no language, and has too little text to tell.
	IsLangUnsure bool
	Blocks       []*Block
	Skipped      []Skipped
	Mark         PlanMark

	source   []byte
	front    string // the front matter, at the start of source
	encoding charset
}

// Block is a code block that becomes a figure.
type Block struct {
	*figure.Block
	// InShortcode is set for the dialect Hugo, whose hook then does not know the block's page.
	InShortcode bool
	// IsOptional marks a skipped block that Hugo may see after all. Its errors are only warnings.
	IsOptional bool

	place        place
	links        []link // of the post, to this figure
	sharesIDWith *Block // an earlier one
}

// IsMarkdown reports whether a file has the extension of a post.
func IsMarkdown(name string) bool {
	return slices.Contains([]string{".md", ".markdown", ".mdx", ".mdown", ".mkd", ".mkdn"}, strings.ToLower(path.Ext(name)))
}

// EncodingError is the error for a post that is not in UTF-8.
type EncodingError struct {
	place string
	why   *figure.Problem
}

// Error returns the message in both languages, because the post's own cannot be read.
func (e *EncodingError) Error() string {
	return e.place + ": " + e.why.In("en") + "\n" + e.place + ": " + e.why.In("zh")
}

// reader holds what Read knows about one post.
type reader struct {
	post                 *Post
	dialect              Dialect
	body                 []byte // see withoutFrontMatter
	front                string
	document             ast.Node
	fences               []*fence
	lineEnds             []int
	listings, shortcodes []span
	links                []link // see ownLinks
	hasReadLinks         bool
}

// Read finds the blocks of a post as a generator does. A broken block is not an error here, but in its Job.
func Read(name string, source []byte, dialect Dialect) (*Post, error) {
	p := &Post{Name: name, Lang: "en", source: source}
	if len(source) > MaxBytes {
		return nil, fmt.Errorf("%s: a post is limited to %d MiB: split it", name, MaxBytes>>20)
	}
	if hidesFence(source) {
		return nil, &EncodingError{name, figure.NewProblem("post.utf16")}
	}
	lines := withUnixBreaks(source)
	lookalikes := findLookalikes(lines)
	p.front = findFrontMatter(lines)
	if len(lookalikes) == 0 && !bytes.Contains(bytes.ToLower(source), []byte(figure.Language)) {
		p.Mark = (&reader{post: p, front: p.front, lineEnds: lineEnds(source, lines)}).planMark()
		return p, nil
	}
	r := &reader{post: p, dialect: dialect.of(name), lineEnds: lineEnds(source, lines)}
	r.body, r.front = withoutFrontMatter(lines, p.front), p.front
	r.document, r.fences = r.dialect.parse(r.body)
	r.listings = r.spansOf(listingTag)
	if r.dialect.isHugo {
		r.shortcodes = r.spansOf(shortcodeTag)
	}
	var invalid int
	p.encoding, invalid = encodingOf(source)
	if err := r.findBlocks(); err != nil {
		return nil, err
	}
	r.connectLinks()
	r.findSkipped(lookalikes)
	slices.SortStableFunc(p.Skipped, func(a, b Skipped) int { return a.Line - b.Line })
	if p.encoding == unreadable && len(p.Blocks)+len(p.Skipped) > 0 {
		return nil, &EncodingError{name + ":" + strconv.Itoa(r.lineAt(invalid)), figure.NewProblem("post.encoding")}
	}
	p.Lang, p.IsLangUnsure = language(r.front, prose(r.document, r.body), p.Blocks)
	p.Mark = r.planMark()
	return p, nil
}

// lineEnds returns the offset of each line break. lines is source with Unix line breaks.
func lineEnds(source, lines []byte) (ends []int) {
	for i, c := range lines {
		if c == '\n' && (source[i] == '\n' || source[i] == '\r') { // and not a part of a byte order mark
			ends = append(ends, i)
		}
	}
	return ends
}

func (r *reader) lineAt(offset int) int { return sort.SearchInts(r.lineEnds, offset) + 1 }

func (r *reader) findBlocks() error {
	p := r.post
	for _, f := range r.fences {
		if _, isFigure := f.cutLanguage(r.body); !isFigure || spanAround(r.listings, f.start) != nil {
			continue
		}
		if len(p.Blocks) == MaxBlocks {
			return fmt.Errorf("%s:%d: a post is limited to %d figures: split it", p.Name, r.lineAt(f.start), MaxBlocks)
		}
		b := r.newBlock(f)
		p.Blocks = append(p.Blocks, b)
		if r.dialect.isHugo && !strings.HasPrefix(f.info(r.body), figure.Language) {
			p.Skipped = append(p.Skipped, Skipped{Line: b.Line, Why: figure.NewProblem("skipped.hugo", "word", f.info(r.body))})
		}
	}
	return nil
}

func (r *reader) newBlock(f *fence) *Block {
	content := strings.ReplaceAll(string(f.node.Lines().Value(r.body)), "\r\n", "\n")
	b := &Block{Block: figure.ReadBlock(content), InShortcode: spanAround(r.shortcodes, f.start) != nil}
	if id := b.Settings["id"]; id != "" && slices.ContainsFunc(r.ownLinks(), func(l link) bool { return l.leadsTo(id) }) {
		b.Block = figure.ReadLinkedBlock(content)
	}
	b.File, b.Line = r.post.Name, r.lineAt(f.start)
	extra, _ := f.cutLanguage(r.body)
	// In another encoding, bytes that happen to be valid UTF-8 stand for other characters.
	isMisread := r.post.encoding != utf8Text && strings.ContainsFunc(content, func(r rune) bool { return r > unicode.MaxASCII })
	switch {
	case f.end == 0:
		b.Refuse(figure.NewProblem("block.unclosed"))
		// Its end is unknown, so its error goes above it.
		b.place = place{start: f.start - f.margin, end: f.start - f.margin, newLine: "\n", html: spacing{blankBefore: true, blankAfter: true}}
		return b
	case extra != "":
		b.Refuse(figure.NewProblem("block.extra", "text", strconv.Quote(extra)))
	case isMisread:
		b.Refuse(figure.NewProblem("post.encoding"))
	}
	b.place = f.place(r.post.source, r.body, r.dialect)
	return b
}

// Warnings returns a line for each block that is skipped.
func (p *Post) Warnings() (warnings []string) {
	for _, s := range p.Skipped {
		warnings = append(warnings, fmt.Sprintf("%s:%d: %s", p.Name, s.Line, s.Why.In(p.Lang)))
	}
	return warnings
}

// Align takes the language, the plan mark and the line numbers from the file of which a generator passed only the body.
func (p *Post) Align(file *Post) {
	if file.front != "" {
		p.Mark = file.Mark
	}
	rest := file.Blocks
	for _, b := range p.Blocks {
		i := slices.IndexFunc(rest, func(in *Block) bool { return strings.TrimSpace(in.Text) == strings.TrimSpace(b.Text) })
		if i >= 0 {
			b.Line, b.links = rest[i].Line, rest[i].links
			p.Lang, p.IsLangUnsure = file.Lang, file.IsLangUnsure
			rest = rest[i+1:]
		}
	}
	// The file can have more, in its front matter. It has fewer if the generator has included other files.
	if len(file.Skipped) >= len(p.Skipped) && len(file.Skipped) > 0 {
		p.Skipped, p.Lang = file.Skipped, file.Lang
	}
}

// IsPastedScenario reports whether the file can also be read as one complete scenario that was pasted with its fence.
func (p *Post) IsPastedScenario() bool {
	if len(p.Blocks) != 1 {
		return false
	}
	b := p.Blocks[0]
	hasOptions := len(b.Settings) > 1 || len(b.Settings) == 1 && b.Settings["id"] == ""
	return !hasOptions && len(b.links) == 0 && !p.Mark.IsPlan && firstKey.MatchString(b.Text)
}

var firstKey = regexp.MustCompile(`(?m)^(id|load):`)

// Source returns the bytes of the post.
func (p *Post) Source() []byte { return p.source }
