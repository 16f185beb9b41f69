package post

import (
	"bytes"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// patientParser keeps a list, an item or a quote open until the fence inside it is closed, even if the block's lines
// lack their margin.
type patientParser struct{ parser.BlockParser }

// Continue implements parser.BlockParser.
func (p patientParser) Continue(node ast.Node, reader text.Reader, pc parser.Context) parser.State {
	if pc.LastOpenedBlock().Node.Kind() != ast.KindFencedCodeBlock {
		return p.BlockParser.Continue(node, reader, pc)
	}
	line, _ := reader.PeekLine()
	indent, _ := util.IndentWidth(line, reader.LineOffset())
	item, isItem := node.(*ast.ListItem)
	if mayHaveMargin := isItem && indent >= item.Offset || node.Kind() == ast.KindBlockquote; mayHaveMargin {
		p.BlockParser.Continue(node, reader, pc) // it skips the margin
	}
	return parser.Continue | parser.HasChildren
}

// htmlEnds has the end of each kind of literal HTML other than a comment.
var htmlEnds = map[ast.HTMLBlockType]string{ast.HTMLBlockType1: "</", ast.HTMLBlockType3: "?>", ast.HTMLBlockType4: ">", ast.HTMLBlockType5: "]]>"}

// neverEnds reports whether an element would take the rest of a document, as in a note that starts with "<script> is".
func neverEnds(html *ast.HTMLBlock, rest []byte) bool {
	end, isKnown := htmlEnds[html.HTMLBlockType]
	return isKnown && !bytes.Contains(rest, []byte(end))
}
