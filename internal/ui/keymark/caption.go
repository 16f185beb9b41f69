package keymark

import (
	"fmt"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/story/keycolour"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Caption is dom.Rich with each mention of a key in an element that has the key's colour and the attribute data-mention.
func Caption(caption string, keys keycolour.Keys, pal draw.Palette, words func(string) []*dom.Node) []*dom.Node {
	return dom.Styled(caption, func(span text.Span) (out []*dom.Node) {
		for _, piece := range keys.Split([]text.Span{span}) {
			switch {
			case piece.Key != "":
				c := pal.Color(piece.Ink)
				mention := dom.Span().DataSet("mention", piece.Key).Style("--ink", fmt.Sprintf("#%02x%02x%02x", c.R, c.G, c.B))
				if strings.Contains(span.Text, "("+piece.Text) { // its padding would cover the parentheses
					mention.Class("tight")
				}
				out = append(out, mention.Text(piece.Text))
			case piece.Code:
				out = append(out, dom.Text(piece.Text))
			default:
				out = append(out, words(piece.Text)...)
			}
		}
		return out
	})
}
