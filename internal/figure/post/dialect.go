package post

import (
	"path"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// Dialect says where a generator sees a code block, beyond the rules of CommonMark.
type Dialect struct {
	admonitions bool // MkDocs' admonitions and tabs indent their content
	footnotes   bool // and so do footnotes and definition lists
	belowHTML   bool // a fence needs no blank line after a line of HTML
	anyIndent   bool // an indented fence is still a fence, also a closing one
	forgiving   bool // a block ends only at its closing fence, however that is indented, and HTML without an end is text

	// Python-Markdown takes a comment or an HTML block out of its list, so a figure there is only inline HTML.
	inlineInLists bool
	// Hugo finds its own blocks, and looks each one up. A block that it may not see is therefore drawn too.
	isHugo bool
}

// The dialects.
var (
	// Any is for a copy that an unknown generator reads.
	Any    = Dialect{admonitions: true, footnotes: true}
	Hexo   = Dialect{belowHTML: true, anyIndent: true}
	Hugo   = Dialect{footnotes: true, isHugo: true}
	MdBook = Dialect{footnotes: true}
	MkDocs = Dialect{admonitions: true, footnotes: true, belowHTML: true, inlineInLists: true}
	mdx    = Dialect{footnotes: true, belowHTML: true, anyIndent: true}

	// class is for a plan, which no generator reads.
	class = Dialect{admonitions: true, footnotes: true, belowHTML: true}
	// widest sees every block that another dialect does.
	widest = Dialect{admonitions: true, footnotes: true, belowHTML: true, anyIndent: true}
)

// IsMDX reports whether a post is in MDX, which does not accept the HTML of a figure.
func IsMDX(name string) bool { return strings.EqualFold(path.Ext(name), ".mdx") }

// of returns the dialect for a file.
func (d Dialect) of(name string) Dialect {
	if d == Any && IsMDX(name) {
		return mdx
	}
	return d
}

// parse returns the blocks of a document, and its fences in order. It has inline elements only with options for them.
func (d Dialect) parse(body []byte, options ...parser.Option) (ast.Node, []*fence) {
	fences := &fenceParser{BlockParser: parser.NewFencedCodeBlockParser(), dialect: d}
	var html parser.BlockParser = parser.NewHTMLBlockParser()
	if d.belowHTML {
		html = literalHTMLParser{html, d.forgiving}
	}
	// The priorities are goldmark's own.
	const htmlPriority = 900
	isHTML := func(p util.PrioritizedValue) bool { return p.Priority == htmlPriority }
	parsers := append(slices.DeleteFunc(parser.DefaultBlockParsers(), isHTML), util.Prioritized(fences, 699), util.Prioritized(html, htmlPriority))
	if d.forgiving {
		const listPriority, itemPriority, quotePriority = 300, 400, 800
		for i, p := range parsers {
			if slices.Contains([]int{listPriority, itemPriority, quotePriority}, p.Priority) {
				parsers[i].Value = patientParser{p.Value.(parser.BlockParser)}
			}
		}
	}
	if d.admonitions {
		parsers = append(parsers, util.Prioritized(admonitionParser{parser.NewBlockquoteParser()}, 799))
	}
	if d.footnotes {
		parsers = append(parsers, util.Prioritized(extension.NewFootnoteBlockParser(), 999),
			util.Prioritized(extension.NewDefinitionListParser(), 101), util.Prioritized(extension.NewDefinitionDescriptionParser(), 102))
	}
	return parser.NewParser(append(options, parser.WithBlockParsers(parsers...))...).Parse(text.NewReader(body)), fences.found
}

// literalHTMLParser reads only the HTML whose content is never Markdown, such as comments and <pre>.
type literalHTMLParser struct {
	parser.BlockParser
	needsEnd bool
}

// Open implements parser.BlockParser.
func (p literalHTMLParser) Open(parent ast.Node, reader text.Reader, pc parser.Context) (ast.Node, parser.State) {
	line, position := reader.Position()
	node, state := p.BlockParser.Open(parent, reader, pc)
	html, isHTML := node.(*ast.HTMLBlock)
	if !isHTML {
		return node, state
	}
	lacksEnd := p.needsEnd && neverEnds(html, reader.Source()[position.Start:])
	if endsAtBlankLine(html) || lacksEnd {
		reader.SetPosition(line, position)
		return nil, parser.NoChildren
	}
	return node, state
}

func endsAtBlankLine(html *ast.HTMLBlock) bool { return html.HTMLBlockType >= ast.HTMLBlockType6 }
