package diagram

import (
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
)

// fontSlack is the factor that draw.Width adds to Latin text, for fonts that are wider than ours.
const fontSlack = 1.12

// TextWidth returns the width of runs in our own font, px.
func TextWidth(size float64, runs ...draw.Run) (px float64) {
	isChinese := func(r rune) bool { return r >= '\u2e80' }
	for i, run := range runs {
		w := draw.Width(runs[i:i+1], size)
		if !strings.ContainsFunc(run.Text, isChinese) {
			w /= fontSlack
		}
		px += w
	}
	return px
}
