package standalone

import (
	"encoding/base64"
	"errors"
	"io/fs"
	"strings"

	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/still"
)

// AssetsFile is where the build puts Assets.String for the web app, relative to the folder web.
const AssetsFile = "dist/standalone.txt"

// Assets are the parts that all files share.
type Assets struct{ style, startStyle, script, fonts, sourceStyle, sourceScript, callsStyle, callsScript string }

// separator follows each part of AssetsFile, so that a truncated download does not parse.
const separator = "\f"

// ReadAssets reads the assets from the folder web. The web app need not be built.
func ReadAssets(web fs.FS) (a Assets, err error) {
	read := func(name string) []byte {
		data, failed := fs.ReadFile(web, name)
		err = errors.Join(err, failed)
		return data
	}
	code := func(name string) string { return string(read(name)) }
	a = Assets{style: code("standalone.css"), startStyle: code("start.css"), script: code("standalone-diagram.js") + code("standalone.js")}
	a.sourceStyle, a.sourceScript = code("standalone-source.css"), code("standalone-marks.js")+code("standalone-source.js")
	a.callsStyle, a.callsScript = code("standalone-calls.css"), code("standalone-calls.js")
	// The diagrams are laid out for this font. System fonts for code are as wide as ours.
	a.fonts = "/* Source Sans 3, © Adobe, SIL Open Font License 1.1 */"
	for _, weight := range []string{"400", "700"} {
		font := base64.StdEncoding.EncodeToString(read("fonts/source-sans-3-latin-" + weight + "-normal.woff2"))
		a.fonts += `@font-face{font-family:"Source Sans 3";font-weight:` + weight + `;font-display:swap;src:url(data:font/woff2;base64,` + font + `)}`
	}
	return a, err
}

// String returns the content of AssetsFile.
func (a Assets) String() string {
	return strings.Join([]string{a.style, a.startStyle, a.script, a.fonts, a.sourceStyle, a.sourceScript, a.callsStyle, a.callsScript, ""}, separator)
}

// ParseAssets is the reverse of String.
func ParseAssets(content string) (Assets, error) {
	parts := strings.Split(content, separator)
	if len(parts) != 9 {
		return Assets{}, errors.New(AssetsFile + " is incomplete")
	}
	return Assets{parts[0], parts[1], parts[2], parts[3], parts[4], parts[5], parts[6], parts[7]}, nil
}

// colours returns the CSS variables of a theme, under the names of both the diagrams and the style sheets.
func colours(theme string) string {
	rule := func(scheme string, p draw.Palette) string {
		return ":root{color-scheme:" + scheme + ";" + still.Vars(p) + strings.ReplaceAll(still.Vars(p), "--i-", "--") + "}"
	}
	switch theme {
	case "light", "hc":
		return rule("light", still.Palette(theme))
	case "dark":
		return rule("dark", draw.Dark())
	}
	return rule("light", draw.Light()) + "@media (prefers-color-scheme:dark){" + rule("dark", draw.Dark()) + "}"
}
