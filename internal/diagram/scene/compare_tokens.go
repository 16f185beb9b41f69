package scene

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// The measures of tokens in the tables of a comparison, px.
const (
	tokenPitch = diagram.SmallToken + 2 // a lower row has dots
	tableDot   = 9.0
	tokenGap   = 3.0 // to the label
)

func (c *column) token(key string) diagram.Token { return c.v.Options.Legend.Token(key) }

// tokenSize returns the size of the tokens in rows that are pitch px apart.
func tokenSize(pitch float64) float64 {
	if pitch < tokenPitch {
		return tableDot
	}
	return diagram.SmallToken
}

// putToken draws a token that starts at x and has its middle at y. It returns where its label starts.
func (c *column) putToken(t diagram.Token, x, y, size float64) float64 {
	t.Paint(&c.Canvas, layout.Point{X: x + t.Width(size)/2, Y: y}, size)
	return x + t.Width(size) + tokenGap
}

// keyName returns a key's label in the colour of its token.
func (c *column) keyName(key string) draw.Run {
	t := c.token(key)
	return draw.Run{Text: t.Label, Bold: true, Ink: t.Ink}
}

// keyWidth returns the width of a key in a table: its token, or a dot and its name.
func (c *column) keyWidth(key string, size, textSize float64) float64 {
	if size < diagram.SmallToken {
		return size + tokenGap + draw.Width([]draw.Run{c.keyName(key)}, textSize)
	}
	return c.token(key).Width(size)
}
