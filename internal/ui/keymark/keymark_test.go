package keymark

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/story/keycolour"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// row draws a card of a at x = 20, a hollow circle of a at 200, and dots of b and c at 300 and 308.
func row() []draw.Shape {
	var c draw.Canvas
	legend := diagram.NewLegend([]string{"a", "b", "c"})
	c.As("obj:store:a", func() {
		c.Box(0, -15, 120, 30, 4, draw.Plate, draw.Line, 1)
		legend.Token("a").Paint(&c, layout.Point{X: 20}, diagram.SmallToken)
	})
	diagram.Token{Key: "a", Ink: legend.Ink("a"), IsKey: true, Hollow: true, Count: 3}.Paint(&c, layout.Point{X: 200}, diagram.SmallToken)
	c.As("dots", func() {
		c.Box(290, -15, 100, 30, 4, draw.Plate, draw.Line, 1)
		legend.Token("b").Paint(&c, layout.Point{X: 300}, 6)
		legend.Token("c").Paint(&c, layout.Point{X: 308}, 6)
	})
	return c.Out
}

func TestAtFindsTokensCardsAndTheNearestDot(t *testing.T) {
	shapes := row()
	for x, want := range map[float64]string{20: "a", 100: "a", 160: "", 215: "a", 225: "", 303.5: "b", 304.5: "c", 360: ""} {
		if got := At(shapes, x, 0, draw.Hit(shapes, x, 0)); got != want {
			t.Errorf("at %v: got %q, want %q", x, got, want)
		}
	}
}

func TestRingsSurroundEveryTokenOfAKey(t *testing.T) {
	rings := Rings(row(), "a")
	if len(rings) != 4 || rings[3].Runs[0].Text != "×3" {
		t.Fatalf("got %d shapes, want two rings and then the badge", len(rings))
	}
	for i, x := range []float64{20, 200} {
		r := rings[i]
		isRound := r.R == r.W/2
		if r.X+r.W/2 != x || r.W-r.StrokeWidth <= diagram.SmallToken || r.Stroke != draw.TokenInk(0) || isRound != (i == 1) {
			t.Errorf("the ring at %v is %+v", x, r)
		}
	}
	if dot := Rings(row(), "b"); len(dot) == 0 || dot[len(dot)-1].Stroke != draw.Text {
		t.Errorf("a dot has the rings %+v, want the colour of text on top", dot)
	}
	if n := len(Rings(row(), "")) + len(Bands(row(), "", draw.Text)); n > 0 {
		t.Errorf("the empty key has %d marks", n)
	}
}

func TestTheCursorVisitsEachKeyWithoutAButton(t *testing.T) {
	for skipped, want := range map[string]string{"": "abcac", "a": "bcbcb"} {
		cursor, got := Cursor{Key: "deleted"}, ""
		for _, by := range []int{1, 1, 1, -1, -1} {
			got += cursor.Place(row(), map[string]bool{skipped: true}).Key
			cursor.Move(row(), map[string]bool{skipped: true}, by)
		}
		if got != want {
			t.Errorf("without %q: visited %s, want %s", skipped, got, want)
		}
	}
	var cursor Cursor
	cursor.Move(nil, nil, 1)
	if cursor.Place(nil, nil) != nil {
		t.Error("an empty diagram has a cursor")
	}
}

func TestACaptionKeepsItsText(t *testing.T) {
	keys := []string{"ns/p1", `"><img>`}
	words := func(s string) []*dom.Node { return []*dom.Node{dom.Text(s)} }
	h := dom.H1().Body(Caption("**p1 waits** for `\"><img>`.", keycolour.New(keys, diagram.NewLegend(keys).Ink), draw.Dark(), words)...)
	if got := h.TextContent(); got != `p1 waits for "><img>.` {
		t.Errorf("the text is %q", got)
	}
	if html := h.HTML(); strings.Count(html, "data-mention") != 2 || !strings.Contains(html, `<b><span data-mention="ns/p1"`) || strings.Contains(html, "<img") {
		t.Errorf("the caption is %s", html)
	}
}

func TestARingLeavesTheCountdownVisible(t *testing.T) {
	const radius, width = 15, 3.0
	for _, remaining := range []float64{0.5, 1} {
		c := draw.Canvas{Out: row()}
		c.Ring(200, 0, radius, remaining, draw.Wait, width, draw.None)
		if ring := Rings(c.Out, "a")[1]; ring.R-ring.StrokeWidth/2 < radius+width/2 {
			t.Errorf("a ring of radius %v covers a countdown at %v", ring.R, remaining)
		}
	}
}
