// Command frames plays 2,000 resting dots and 100 tokens in transit as the web app plays a step.
// TestFrameCost drives it through frames.js.
package main

import (
	"encoding/json"
	"fmt"
	"strconv"
	"syscall/js"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/painter"
)

const (
	resting, inTransit = 2000, 100
	dotSize            = 8
	lengthMs           = 2000
)

func paint(c *draw.Canvas, i int, size float64) (at layout.Point) {
	at = layout.Point{X: 30 + float64(i%100*11), Y: 30 + float64(i/100*11)}
	diagram.Token{Label: strconv.Itoa(i % 100), Ink: draw.TokenInk(i), IsKey: i%2 == 0}.Paint(c, at, size)
	return at
}

// scene returns dots, of which inTransit are always away as tokens of a size. With turnover, the trips are
// staggered, so that one ends and the next starts every 20 ms.
func scene(size float64, turnover bool) (still []draw.Shape, moves []diagram.Move) {
	var dots draw.Canvas
	for i := range resting + inTransit {
		paint(&dots, i, dotSize)
		dots.Out[i].ID = "key:" + strconv.Itoa(i)
	}
	trips := inTransit
	if turnover {
		trips *= 2
	}
	for n := range trips {
		var token draw.Canvas
		i := n * 137 % len(dots.Out)
		at := paint(&token, i, size)
		hide := diagram.Move{Kind: diagram.Hide, ID: dots.Out[i].ID, DurMs: lengthMs}
		if turnover {
			hide.StartMs = float64(n+1-inTransit) * lengthMs / inTransit
		}
		lane := 300 + float64(n%10*28)
		travel := hide
		travel.Kind, travel.Shapes = diagram.Travel, token.Out
		travel.Path = draw.From(at.X, at.Y).To(at.X, lane).To(1160-at.X, lane).Segs
		moves = append(moves, hide, travel)
	}
	return dots.Out, moves
}

func main() {
	painter, err := painter.Start(js.Global().Get("document").Call("getElementById", "stage"))
	if err != nil {
		panic(err)
	}
	pal := draw.Light()
	colours := map[draw.Ink]string{}
	for _, ink := range append(tokenInks(), draw.Bg) {
		c := pal.Color(ink)
		colours[ink] = fmt.Sprintf("#%02x%02x%02x", c.R, c.G, c.B)
	}
	var play *diagram.Playback
	js.Global().Set("paintWithApp", js.FuncOf(func(_ js.Value, args []js.Value) any {
		painter.ShowFrame(play.At(args[0].Float()), pal, 1, 0, 0)
		return nil
	}))
	js.Global().Set("loadScene", js.FuncOf(func(_ js.Value, args []js.Value) any {
		still, moves := scene(args[0].Float(), args[1].Bool())
		play = diagram.NewPlayback(still, moves)
		data, err := json.Marshal(map[string]any{"still": still, "moves": moves, "colours": colours, "lengthMs": lengthMs})
		if err != nil {
			panic(err)
		}
		return string(data)
	}))
	select {}
}

func tokenInks() (inks []draw.Ink) {
	for n := range draw.TokenColours {
		inks = append(inks, draw.TokenInk(n))
	}
	return inks
}
