// Package post finds the informerscope code blocks of a Markdown post, and replaces them with figures.
package post

import (
	"bytes"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/text/charset"
	"github.com/informerscope/informerscope/internal/text/frontmatter"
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

	source []byte // as it was saved
	text   string
	front  frontmatter.Matter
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

// reader holds what Read knows about one post.
type reader struct {
	source
	post                 *Post
	dialect              Dialect
	document             ast.Node
	fences               []*fence
	listings, shortcodes []span
	links                []link // see ownLinks
	hasReadLinks         bool
}

// Read finds the blocks of a post as a generator does. A broken block is not an error here, but in its Job.
func Read(name string, source []byte, dialect Dialect) (*Post, error) {
	if len(source) > MaxBytes {
		return nil, fmt.Errorf("%s: a post is limited to %d MiB: split it", name, MaxBytes>>20)
	}
	text, notUTF8 := charset.Decode(source)
	p := &Post{Name: name, Lang: "en", source: source, text: text}
	r := &reader{source: newSource(text), post: p, dialect: dialect.of(name)}
	p.front = r.front
	if err := r.readBody(); err != nil {
		return nil, err
	}
	p.Mark = r.planMark()
	// Any other post is copied as it is, so its encoding does not matter.
	isRewritten := len(p.Blocks)+len(p.Skipped) > 0 || p.Mark.IsPlan
	if notUTF8 != nil && isRewritten {
		return nil, &EncodingError{name, notUTF8.Line}
	}
	return p, nil
}

// readBody finds the blocks and the language. It parses only a post that mentions a block.
func (r *reader) readBody() error {
	p, lookalikes := r.post, findLookalikes(r.lines)
	if len(lookalikes) == 0 && !bytes.Contains(bytes.ToLower(r.lines), []byte(figure.Language)) {
		return nil
	}
	r.document, r.fences = r.dialect.parse(r.body)
	r.listings = r.spansOf(listingTag)
	if r.dialect.isHugo {
		r.shortcodes = r.spansOf(shortcodeTag)
	}
	if err := r.findBlocks(); err != nil {
		return err
	}
	r.connectLinks()
	r.findSkipped(lookalikes)
	slices.SortStableFunc(p.Skipped, func(a, b Skipped) int { return a.Line - b.Line })
	p.Lang, p.IsLangUnsure = language(r.front, prose(r.document, r.body), p.Blocks)
	return nil
}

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
	content := f.content(r.body)
	b := &Block{Block: figure.ReadBlock(content), InShortcode: spanAround(r.shortcodes, f.start) != nil}
	if id := b.Settings["id"]; id != "" && slices.ContainsFunc(r.ownLinks(), func(l link) bool { return l.leadsTo(id) }) {
		b.Block = figure.ReadLinkedBlock(content)
	}
	b.File, b.Line = r.post.Name, r.lineAt(f.start)
	extra, _ := f.cutLanguage(r.body)
	b.CheckFences(f.end > 0, extra)
	if f.end == 0 {
		// Its end is unknown, so its error goes above it.
		b.place = place{start: f.start - f.margin, end: f.start - f.margin, newLine: "\n", html: spacing{blankBefore: true, blankAfter: true}}
		return b
	}
	b.place = f.place(r.post.text, r.body, r.dialect)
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
	if file.front.Source != "" {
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

// Text returns the post in UTF-8, without a byte order mark.
func (p *Post) Text() string { return p.text }
