package post

import (
	"bytes"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/text/pasted"
)

// codeIndent is the indentation from which CommonMark reads a line as code.
const codeIndent = 4

// fence is a fenced code block, with the offsets of its two fences.
type fence struct {
	node       *ast.FencedCodeBlock
	marker     string // the backticks or tildes that open it
	start, end int    // end is 0 if the block is not closed
	stop       int    // the end of its last line, closed or not
	margin     int    // the bytes before start that would turn a figure into indented code
}

func (f *fence) info(body []byte) string {
	if f.node.Info == nil {
		return ""
	}
	return strings.TrimSpace(string(f.node.Info.Segment.Value(body)))
}

// cutLanguage reports whether the fence opens a figure, and returns the rest of its line.
func (f *fence) cutLanguage(body []byte) (extra string, isFigure bool) {
	return figure.CutLanguage(f.info(body))
}

func (f *fence) content(body []byte) string {
	return strings.ReplaceAll(string(f.node.Lines().Value(body)), "\r\n", "\n")
}

// fenceParser records the positions of fences, which goldmark's tree omits.
type fenceParser struct {
	parser.BlockParser
	dialect Dialect
	found   []*fence
}

// CanAcceptIndentedLine implements parser.BlockParser.
func (p *fenceParser) CanAcceptIndentedLine() bool { return p.dialect.belowHTML }

// Open implements parser.BlockParser.
func (p *fenceParser) Open(parent ast.Node, reader text.Reader, pc parser.Context) (ast.Node, parser.State) {
	_, line := reader.PeekLine()
	isIndented := pc.BlockIndent() >= codeIndent
	// Directly below text or HTML, an indented line cannot start indented code.
	if isIndented && !p.dialect.anyIndent && !ast.IsParagraph(pc.LastOpenedBlock().Node) {
		return nil, parser.NoChildren
	}
	node, state := p.BlockParser.Open(parent, reader, pc)
	if code, ok := node.(*ast.FencedCodeBlock); ok {
		rest := line.Value(reader.Source())[line.Padding:]
		indent := bytes.IndexAny(rest, "`~")
		typed, _ := pasted.CutFence(string(rest[indent:]))
		f := &fence{node: code, start: line.Start + indent, stop: line.Stop, marker: typed.Marker}
		if isIndented {
			f.margin = indent
		}
		p.found = append(p.found, f)
	}
	return node, state
}

// Continue implements parser.BlockParser.
func (p *fenceParser) Continue(node ast.Node, reader text.Reader, pc parser.Context) parser.State {
	content, line := reader.PeekLine()
	f := p.found[len(p.found)-1]
	f.stop = line.Stop
	state := parser.Close
	// An indented fence also has an indented end.
	mayBeIndented := p.dialect.anyIndent || p.dialect.forgiving || f.margin > 0
	if mayBeIndented && (pasted.Fence{Marker: f.marker}).IsClosedBy(string(content)) {
		reader.AdvanceToEOL()
	} else {
		state = p.BlockParser.Continue(node, reader, pc)
	}
	if state == parser.Close {
		f.end = len(bytes.TrimRight(reader.Source()[:line.Stop], "\r\n"))
	}
	return state
}
