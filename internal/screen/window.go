package screen

import (
	"cmp"
	"image/color"

	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/wasm/draw"
)

// Window is what there is room for, and what can be shown in it.
type Window struct {
	W, H       float64 // of the window, CSS px
	BoxW, BoxH float64 // of the stage's element
	Painter    bool    // it has started, so that things can move
	Reduced    bool    // nothing is to move
	Hidden     bool    // nobody sees it
}

// Prefs is what the reader's system prefers.
type Prefs struct {
	Dark, Contrast bool
	Forced         bool // the system's own colours, Fg on Bg
	Fg, Bg         color.RGBA
	Lang           string // one of text.Langs
}

// Present is the state of presentation mode. That mode scales the embed's layout to the screen: three times at
// 1080p, where the smallest text is 39 px and a key's letter 63. It also asks the questions before their steps.
type Present struct {
	Blank bool   // the screen is black
	Key   string // what was pressed last
	Does  string // and the message that says what it does
	Spot  bool   // all but a round place is dim

	// Room says that an exercise was come to from the projector: it has its buttons, in large type, and
	// what comes next is presented again.
	Room bool
}

// InRoom reports whether a room looks on: what is answered and reached is then the room's, and nothing of
// it is kept as the reader's own.
func (c *Context) InRoom() bool { return c.Hash.Present || c.Present.Room }

// Layout is the chrome: wide, embed or phone.
func (c *Context) Layout() string {
	switch {
	case c.Hash.Embed, c.Hash.Present && c.Hash.Stage():
		return "embed"
	case c.Window.W < 760, c.Sideways():
		return "phone"
	}
	return "wide"
}

// A phone on its side is at least sidewaysW wide and less than sidewaysH high, in px.
const sidewaysW, sidewaysH = 560, 480

// Sideways reports whether a lesson or a playground is in a low window, such as a phone on its side. It then has the
// phone's controls around the embed's flat diagram.
func (c *Context) Sideways() bool {
	h := *c.Hash
	w := *c.Window
	hasFlatLayout := route.PageOf(h.Page).Flat && h.Exercise == "" && h.Compare == ""
	hasWidth := w.W >= sidewaysW && w.W < StackedBelow
	isLow := hasWidth && w.H > 0 && w.H < sidewaysH
	isFramed := h.Embed || h.Present
	return hasFlatLayout && isLow && !isFramed
}

// StackedBelow is how wide a window has to be for a column beside the picture: in a narrower
// one the type of the picture would be hard to read, so the column stands beneath it.
const StackedBelow = 1100

// IsStill reports whether nothing is to move: the reader's system says so, or the link.
func (c *Context) IsStill() bool { return c.Window.Reduced || c.Hash.Frame.Motion == "none" }

// Theme is the theme of the link, or high contrast where the system asks for it.
func (c *Context) Theme() string {
	if c.Hash.Theme == "" && c.Prefs.Contrast {
		return "hc"
	}
	return c.Hash.Theme
}

// Palette is the colours that are chosen.
func (c *Context) Palette() draw.Palette {
	if c.Prefs.Forced && c.Prefs.Fg != c.Prefs.Bg {
		return draw.TwoColours(c.Prefs.Fg, c.Prefs.Bg)
	}
	switch t := c.Theme(); {
	case t == "hc":
		return draw.HighContrast(c.Prefs.Dark)
	case t == "dark", t == "" && c.Prefs.Dark:
		return draw.Dark()
	}
	return draw.Light()
}

// PictureTheme is the theme of still.Options that has the colours shown.
func (c *Context) PictureTheme() string {
	switch pal := c.Palette(); {
	case pal.Two():
		return "hc"
	case pal == draw.Dark():
		return "dark"
	}
	return "light"
}

// Download is the state of the request for a bundle.
type Download int

const (
	NotRequested Download = iota
	Requested
	DownloadFailed // choosing the language or the source's tab requests the bundle again
)

// OrAuto returns the theme, or "auto" for none.
func OrAuto(theme string) string { return cmp.Or(theme, "auto") }
