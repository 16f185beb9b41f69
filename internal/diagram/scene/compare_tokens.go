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

// nameOrTag returns a name in the colour of its token, shortened if it is wider than room.
func nameOrTag(t diagram.Token, name string, textSize, room float64) draw.Run {
	if name = draw.Plain(name); draw.TextWidth(name, textSize, true, false) > room {
		t.MinText = textSize
		name = t.Fit(diagram.SmallToken, room).Label
	}
	return draw.Run{Text: name, Bold: true, Ink: t.Ink}
}
