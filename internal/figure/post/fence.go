package post

import (
	"bytes"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"

	"github.com/informerscope/informerscope/internal/figure"
)

// codeIndent is the indentation from which CommonMark reads a line as code.
const codeIndent = 4

// fence is a fenced code block, with the offsets of its two fences.
type fence struct {
	node       *ast.FencedCodeBlock
	marker     []byte // the backticks or tildes that open it
	start, end int    // end is 0 if the block is not closed
	stop       int    // the end of its last line, closed or not
	margin     int    // the bytes before start that would turn a figure into indented code
}

// infoString matches the text after a figure's fence. Pandoc, MkDocs and MyST put the language in braces.
var infoString = regexp.MustCompile(`(?i)^(?:\{\s*\.?` + figure.Language + `\s*\}|\{?\s*\.?` + figure.Language + `)((?:[\s\p{Zs}{,:].*)?)$`)

func (f *fence) info(body []byte) string {
	if f.node.Info == nil {
		return ""
	}
	return strings.TrimSpace(string(f.node.Info.Segment.Value(body)))
}

// cutLanguage reports whether the fence opens a figure, and returns the rest of its line.
func (f *fence) cutLanguage(body []byte) (extra string, isFigure bool) {
	m := infoString.FindStringSubmatch(f.info(body))
	if m == nil {
		return "", false
	}
	return strings.TrimSpace(m[1]), true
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
		rest = rest[indent:]
		f := &fence{node: code, start: line.Start + indent, stop: line.Stop, marker: rest[:len(rest)-len(bytes.TrimLeft(rest, string(rest[:1])))]}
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
	if mayBeIndented := p.dialect.anyIndent || f.margin > 0; mayBeIndented && f.isClosedBy(content) {
		reader.AdvanceToEOL()
	} else {
		state = p.BlockParser.Continue(node, reader, pc)
	}
	if state == parser.Close {
		f.end = len(bytes.TrimRight(reader.Source()[:line.Stop], "\r\n"))
	}
	return state
}

func (f *fence) isClosedBy(line []byte) bool {
	line = util.TrimLeftSpace(util.TrimRightSpace(line))
	return bytes.HasPrefix(line, f.marker) && len(bytes.Trim(line, string(f.marker[:1]))) == 0
}
