package live

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/text"
)

// join joins the sentences that are not empty.
func (n *narrator) join(sentences ...string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(sentences), func(s string) bool { return s == "" }), n.t("play.between"))
}

// fit appends optional sentences to a line. If they do not all fit, it leaves out the last ones.
func (n *narrator) fit(line string, optional ...string) string {
	for ; len(optional) > 0; optional = optional[:len(optional)-1] {
		if longer := n.join(line, n.join(optional...)); n.fits(longer) {
			return longer
		}
	}
	return line
}

// fits reports whether a headline can be read without scrolling.
func (n *narrator) fits(line string) bool {
	const codeSize = 0.85 // em
	// A terse line is also saved, so it must not depend on the window.
	if n.env.HeadlineRoom == nil || n.env.IsTerse() {
		return true
	}
	width := 0.0
	for _, span := range text.Spans(line) {
		size := 1.0
		if span.Code {
			size = codeSize
		}
		width += draw.TextWidth(span.Text, size, span.Bold, span.Code)
	}
	return width <= n.env.HeadlineRoom()
}

// headlineRoom implements [Env.HeadlineRoom] for the sizes in live.css.
func (p *Page) headlineRoom() float64 {
	const (
		margins, demoButtons, followButton = 48, 560, 90 // px
		wrapLoss                           = 4           // em that a line break leaves empty
	)
	width, size, lines := p.Window.W-margins, 18.0, 2.0
	switch layout := p.Layout(); {
	case layout == "embed":
		width, size, lines = p.Window.W/p.Unit()-margins-followButton, 14, 3
	case p.Sideways():
		size = 14
	case layout == "phone":
		size, lines = 15, 4
	default:
		if p.Window.W < screen.StackedBelow {
			size, lines = 15, 3
		}
		if len(p.Model.actions()) > 0 || p.Model.Frozen() {
			width -= demoButtons
		}
	}
	return lines*width/size - (lines-1)*wrapLoss
}
