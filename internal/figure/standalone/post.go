package standalone

import (
	"encoding/json"
	"fmt"
	"strings"

	"github.com/informerscope/informerscope/internal/ui/link"
)

// Post has what only a figure in a post uses.
type Post struct {
	HasApp bool   // the web app continues its calls, or runs its screen
	Job    string // tells the web app what the figure shows
}

// File is a script that the figures of a post load. Unlike fetched data, scripts also load in a page that is
// opened from disk, and site generators copy them unchanged.
type File struct {
	Name string
	Data []byte
}

// PlayerWith returns the script that all figures share, with their styles and fonts. more is code for its end, which
// can use its functions.
func (a Assets) PlayerWith(more string) []byte {
	style, fonts := a.PlayerLook()
	script := a[playerScript] + a[sourceScript] + a[callsScript] + a[postScript]
	return fmt.Appendf(nil, "%s(() => {\n%s%s\ndefineFigure(%s, { 400: %q, 700: %q });\n%s})();\n",
		byteOrderMark, script, fontCredit, jsString(style), fonts["400"], fonts["700"], more)
}

// PlayerLook returns the player's style sheet, and its fonts in base64 by weight.
func (a Assets) PlayerLook() (style string, fonts map[string]string) {
	style = colours() + a[playerStyle] + a[startStyle] + a[sourceStyle] + a[callsStyle]
	return style, map[string]string{"400": a[regularFont], "700": a[boldFont]}
}

// byteOrderMark makes a browser read a script as UTF-8, whatever the encoding of the page is.
const byteOrderMark = "\ufeff"

func markupFile(name, markup string) File {
	return File{name, []byte(byteOrderMark + "document.currentScript.dataset.markup = " + jsString(markup))}
}

func jsString(s string) string {
	var b strings.Builder
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	_ = e.Encode(s) // a string always has an encoding
	return b.String()
}

// Element describes the HTML that shows a figure in a post.
type Element struct {
	Script, Player string // URLs; without Player, the page must load the player itself
	App            string // the URL of the web app, relative to Script; optional
	Fonts          string // the URL of [Assets.FontsScript], relative to Script; optional
	HasNarrow      bool   // the narrow layout is in the script [NarrowFile]
	Height         string // the result of [Doc.Height]
	Anchors        string // HTML of the targets of links, which stand before the figure
	Fallback       string // HTML that shows without scripts, in print and in feeds
}

// HTML returns one line. The attribute data-player is the oldest player that knows all of the figure's markup.
func (e Element) HTML() string {
	escape, optional, player := link.Attribute.Replace, "", ""
	if e.Player != "" {
		// When a theme swaps pages with PJAX or Swup, it runs only the scripts that have these marks.
		player = `<script async src="` + escape(e.Player) + `" data-pjax data-swup-reload-script></script>`
	}
	if e.App != "" {
		optional = ` data-app="` + escape(e.App) + `"`
	}
	if e.Fonts != "" {
		optional += ` data-fonts="` + escape(e.Fonts) + `"`
	}
	if e.HasNarrow {
		optional += ` data-narrow=""`
	}
	return container(e.Anchors + `<informerscope-figure src="` + escape(e.Script) + `" data-player="5"` + optional + ` style="display:block;overflow:auto;height:` + e.Height + `">` +
		e.Fallback + `</informerscope-figure>` + player)
}
