package film

import (
	"slices"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/ui/animation"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/scene"
	"github.com/informerscope/informerscope/wasm/still"
)

// SVG returns all steps as one animated SVG without scripts, in a theme of still.Options. A viewer that does
// not animate shows the last step. If the file would be too large, the error names the last step that fits.
func (r *Reel) SVG(theme string) (string, error) {
	var a animation.Animation
	var rest Picture
	for n := r.from; n < r.from+r.Len(); n++ {
		shapes, moves, marked := r.stage(n)
		a.Play(r.picture(n, shapes).Shapes, r.placed(n, moves))
		rest = r.picture(n, marked)
		a.Rest(rest.Shapes, int(r.stay(n).Milliseconds()))
		if n > r.from && a.Size() > animation.MaxSize {
			return "", animation.TooLarge{LastStep: n - 1}
		}
	}
	a.SetStill(rest.Shapes)
	return a.SVG(still.Options{W: r.W, H: r.H, Title: rest.Title, Desc: rest.Desc, Theme: theme, Fixed: true, Bg: true}), nil
}

// placed returns the moves of step n with their shapes where the picture has the diagram.
func (r *Reel) placed(n int, moves []scene.Move) []scene.Move {
	moves = slices.Clone(moves)
	for i, m := range moves {
		if m.Kind == diagram.Hold {
			moves[i].Shapes = r.picture(n, m.Shapes).Shapes
			continue
		}
		moves[i].Shapes = make([]draw.Shape, len(m.Shapes))
		for j, s := range m.Shapes {
			moves[i].Shapes[j] = s.Shifted(reelEdge+pad, reelEdge+pad)
		}
	}
	return moves
}

// CheckFrames returns an error that names the last step that fits if the pictures of Next have too many
// pixels at a scale. It paints nothing.
func (r *Reel) CheckFrames(scale float64) error {
	frames, maxFrames := 0.0, animation.MaxPixels/(r.W*scale*r.H*scale)
	for n := r.from + 1; n < r.from+r.Len(); n++ {
		frames++
		if !r.Cut {
			_, moves, _ := r.stage(n)
			frames += scene.Total(moves) / 1000 / r.tick().Seconds()
		}
		if frames > maxFrames {
			return animation.TooLarge{LastStep: n - 1}
		}
	}
	return nil
}
