package post

import (
	"bytes"
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/text/frontmatter"
	"github.com/informerscope/informerscope/internal/text/suggest"
)

// Outline is a Markdown file as a class plan needs it.
type Outline struct {
	Front frontmatter.Matter
	// Parts cover every line in order. The lines of the front matter are blank.
	Parts []Part
}

// Part is a heading, a block, a listing, or one line of other text.
type Part struct {
	Line  int
	Level int // of a heading, or 0
	// Text is the content of a heading, and otherwise the lines as they are typed.
	Text      string
	IsListing bool // a fence in another language, or <pre>
	Block     *figure.Block

	last int // its last line
}

// ReadOutline reads a plan. It has the blocks of the post, and also those directly below HTML, which only some
// generators draw.
func ReadOutline(name, text string) Outline {
	dialect := class
	dialect.anyIndent = IsMDX(name)
	return readOutline(name, text, dialect)
}

// ReadLooseOutline is like ReadOutline, but an indented fence counts too.
func ReadLooseOutline(text string) Outline { return readOutline("", text, widest) }

// ReadNotes is like ReadLooseOutline for a piece of a file, which has no front matter.
func ReadNotes(text string) []Part {
	s := newSource(text)
	s.body = s.lines
	return s.parts("", widest)
}

func readOutline(name, text string, dialect Dialect) Outline {
	s := newSource(text)
	parts := s.parts(name, dialect)
	// A class must not lose its stops to a fence or an element that CommonMark leaves open.
	dialect.forgiving = true
	if forgiven := s.parts(name, dialect); countSound(forgiven) > countSound(parts) {
		parts = forgiven
	}
	return Outline{s.front, parts}
}

// countSound returns the number of blocks whose fences and options have no mistake.
func countSound(parts []Part) (n int) {
	for _, p := range parts {
		if p.Block != nil && !p.Block.IsRefused() {
			n++
		}
	}
	return n
}

// wideHeadingSpace matches the start of a heading in which an input method or an editor has typed another space.
var wideHeadingSpace = regexp.MustCompile("(?m)^ {0,3}#{1,6}[\u00a0\u2000-\u200a\u202f\u3000]")

// parts parses the body, and divides its lines.
func (s source) parts(name string, dialect Dialect) (parts []Part) {
	parsed := wideHeadingSpace.ReplaceAllFunc(s.body, func(start []byte) []byte {
		hashes := start[:bytes.LastIndexByte(start, '#')+1]
		return slices.Concat(hashes, bytes.Repeat([]byte(" "), len(start)-len(hashes))) // every offset stays
	})
	r := &reader{source: s}
	r.document, r.fences = dialect.parse(parsed)
	r.listings = r.spansOf(listingTag)
	byLine := r.headingsAndPre()
	for _, f := range r.fences {
		p := Part{Line: r.lineAt(f.start), last: r.lineAt(f.stop - 1), Block: r.outlineBlock(f)}
		if p.IsListing = p.Block == nil; !p.IsListing {
			p.Block.File, p.Block.Line = name, p.Line
		}
		byLine[p.Line] = p
	}
	lines := strings.Split(strings.ReplaceAll(string(s.body), "\r\n", "\n"), "\n")
	for n := 1; n <= len(lines); {
		p, isKnown := byLine[n]
		if !isKnown {
			p = Part{Line: n, last: n}
		}
		if p.Level == 0 {
			p.Text = strings.Join(lines[n-1:p.last], "\n")
		}
		parts, n = append(parts, p), p.last+1
	}
	return parts
}

// outlineBlock returns the block of a fence, or nil for a listing.
func (r *reader) outlineBlock(f *fence) *figure.Block {
	if spanAround(r.listings, f.start) != nil {
		return nil
	}
	if extra, isFigure := f.cutLanguage(r.body); isFigure {
		b := figure.ReadBlock(f.content(r.body))
		b.CheckFences(f.end > 0, extra)
		return b
	}
	words := strings.FieldsFunc(strings.ToLower(f.info(r.body)), func(r rune) bool { return strings.ContainsRune(" \t{}.,:", r) })
	if len(words) == 0 || suggest.Similar(words[0], []string{figure.Language}) == "" {
		return nil
	}
	// As a listing, a mistyped language would silently drop a stop from the class.
	b := figure.ReadBlock(f.content(r.body))
	b.Refuse(figure.NewProblem("plan.language", "word", words[0]))
	return b
}

// headingsAndPre returns the headings and the <pre> elements by their first lines.
func (r *reader) headingsAndPre() map[int]Part {
	byLine, usesHashes := map[int]Part{}, hashedSubheading.Match(r.body)
	_ = ast.Walk(r.document, func(node ast.Node, entering bool) (ast.WalkStatus, error) { // it returns no error
		if !entering || node.Type() != ast.TypeBlock || node.Lines().Len() == 0 {
			return ast.WalkContinue, nil
		}
		first := node.Lines().At(0)
		p := Part{Line: r.lineAt(first.Start)}
		switch n := node.(type) {
		case *ast.Heading:
			if p.last = r.endOfHeading(n, usesHashes); p.last > 0 {
				p.Level, p.Text = n.Level, strings.TrimSpace(string(first.Value(r.body)))
				byLine[p.Line] = p
			}
		case *ast.HTMLBlock:
			isPre := bytes.HasPrefix(bytes.ToLower(bytes.TrimSpace(first.Value(r.body))), []byte("<pre"))
			if isPre && n.HasClosure() {
				p.IsListing, p.last = true, r.lineAt(n.ClosureLine.Start)
				byLine[p.Line] = p
			}
		}
		return ast.WalkContinue, nil
	})
	return byLine
}

var hashedSubheading = regexp.MustCompile(`(?m)^ {0,3}##+[\s\p{Zs}]`)

// headingMargin matches what stands before the text of a heading that has its line to itself.
var headingMargin = regexp.MustCompile(`^ {0,3}(#+[\s\p{Zs}]+)?$`)

// endOfHeading returns the last line of a heading, or 0 if its author probably means it as a part of the notes: in a
// quote or after a bullet, or a paragraph that happens to touch a rule or an empty bullet.
func (r *reader) endOfHeading(h *ast.Heading, usesHashes bool) int {
	start := h.Lines().At(0).Start
	m := headingMargin.FindSubmatch(r.body[bytes.LastIndexByte(r.body[:start], '\n')+1 : start])
	line := r.lineAt(start)
	switch {
	case m == nil || h.Lines().Len() > 1:
		return 0
	case len(m[1]) > 0:
		return line
	}
	underline, _, _ := bytes.Cut(r.body[r.lineEnds[line-1]+1:], []byte("\n"))
	underline = bytes.TrimSpace(underline)
	isBullet := string(underline) == "-"
	isRule := string(underline) == "---" && usesHashes // this author writes headings in the other way
	if isBullet || isRule {
		return 0
	}
	return line + 1
}
