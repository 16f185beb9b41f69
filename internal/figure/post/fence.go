package post

import (
	"bytes"
	"regexp"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// fence is a fenced code block, with the offsets of its two fences.
type fence struct {
	node       *ast.FencedCodeBlock
	start, end int // end is 0 if the block is not closed
}

// place is the part of a post that a figure replaces.
type place struct {
	start, end int
	newLine    string // a line break that stays in the block's list or quote

	touchesPrevious, touchesNext bool // no blank line separates the block from its neighbour
}

var listMarker = regexp.MustCompile(`[^>\t]`)

func (f *fence) place(body []byte) place {
	lineStart := bytes.LastIndexByte(body[:f.start], '\n') + 1
	opening, _, _ := bytes.Cut(body[f.start:], []byte("\n"))
	p := place{start: f.start, end: f.end, newLine: "\n"}
	if bytes.HasSuffix(opening, []byte("\r")) {
		p.newLine = "\r\n"
	}
	p.newLine += listMarker.ReplaceAllString(string(body[lineStart:f.start]), " ")

	hasText := func(line []byte) bool { return len(bytes.Trim(line, "> \t\r")) > 0 }
	before := body[:max(0, lineStart-1)]
	_, after, _ := bytes.Cut(body[f.end:], []byte("\n"))
	next, _, _ := bytes.Cut(after, []byte("\n"))
	endsItem := f.node.NextSibling() == nil && f.node.Parent().Kind() == ast.KindListItem && f.node.Parent().NextSibling() != nil
	p.touchesPrevious = f.node.PreviousSibling() != nil && hasText(before[bytes.LastIndexByte(before, '\n')+1:])
	p.touchesNext = hasText(next) && !endsItem
	return p
}

// fenceParser records the positions of fences, which goldmark's tree omits.
type fenceParser struct {
	parser.BlockParser
	found []*fence
}

func newFenceParser() *fenceParser {
	return &fenceParser{BlockParser: parser.NewFencedCodeBlockParser()}
}

// markdown returns a parser of blocks only, in which p goes before goldmark's own parser of fences.
func (p *fenceParser) markdown() parser.Parser {
	ours := []util.PrioritizedValue{util.Prioritized(p, 699), util.Prioritized(admonitionParser{parser.NewBlockquoteParser()}, 799)}
	return parser.NewParser(parser.WithBlockParsers(append(parser.DefaultBlockParsers(), ours...)...))
}

// Open implements parser.BlockParser.
func (p *fenceParser) Open(parent ast.Node, reader text.Reader, pc parser.Context) (ast.Node, parser.State) {
	_, line := reader.PeekLine()
	node, state := p.BlockParser.Open(parent, reader, pc)
	if code, ok := node.(*ast.FencedCodeBlock); ok {
		p.found = append(p.found, &fence{node: code, start: line.Start + bytes.IndexAny(reader.Source()[line.Start:], "`~")})
	}
	return node, state
}

// Continue implements parser.BlockParser.
func (p *fenceParser) Continue(node ast.Node, reader text.Reader, pc parser.Context) parser.State {
	_, line := reader.PeekLine()
	state := p.BlockParser.Continue(node, reader, pc)
	if state == parser.Close {
		p.found[len(p.found)-1].end = len(bytes.TrimRight(reader.Source()[:line.Stop], "\r\n"))
	}
	return state
}

// admonitionParser reads MkDocs' admonitions and tabs as quotes. CommonMark would take their indented content for code.
type admonitionParser struct{ parser.BlockParser }

var admonition = regexp.MustCompile(`^ *(!!! +\w|\?\?\?\+? +\w|===[+!]? +")`)

// Trigger implements parser.BlockParser.
func (admonitionParser) Trigger() []byte { return []byte("!?=") }

// Open implements parser.BlockParser.
func (admonitionParser) Open(_ ast.Node, reader text.Reader, _ parser.Context) (ast.Node, parser.State) {
	if line, _ := reader.PeekLine(); !admonition.Match(line) {
		return nil, parser.NoChildren
	}
	reader.AdvanceToEOL()
	return ast.NewBlockquote(), parser.HasChildren
}

// Continue implements parser.BlockParser.
func (admonitionParser) Continue(_ ast.Node, reader text.Reader, _ parser.Context) parser.State {
	const indent = 4
	if line, _ := reader.PeekLine(); !util.IsBlank(line) {
		position, padding := util.IndentPosition(line, reader.LineOffset(), indent)
		if position < 0 {
			return parser.Close
		}
		reader.AdvanceAndSetPadding(position, padding)
	}
	return parser.Continue | parser.HasChildren
}
