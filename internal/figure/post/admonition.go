package post

import (
	"regexp"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// admonitionParser reads MkDocs' admonitions and tabs as quotes. CommonMark would take their indented content for code.
type admonitionParser struct{ parser.BlockParser }

var admonition = regexp.MustCompile(`^ *((!!!|\?\?\?\+?) *[^\s!?]|===[+!]{0,2} +")`)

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
