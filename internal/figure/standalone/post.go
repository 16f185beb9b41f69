package standalone

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/informerscope/informerscope/internal/ui/link"
)

// File is a script that the figures of a post load. Unlike fetched data, scripts also load in a page that is
// opened from disk, and site generators copy them unchanged.
type File struct {
	Name string
	Data []byte
}

// Player returns the script that all figures share, with their styles and fonts. Its name has its hash.
func (a Assets) Player() File {
	style := colours() + a[playerStyle] + a[startStyle] + a[sourceStyle] + a[callsStyle]
	script := a[playerScript] + a[sourceScript] + a[callsScript] + a[postScript]
	data := fmt.Appendf(nil, "%s(() => {\n%s%s\ndefineFigure(%s, { 400: %q, 700: %q });\n})();\n",
		byteOrderMark, script, fontCredit, jsString(style), a[regularFont], a[boldFont])
	hash := sha256.Sum256(data)
	return File{fmt.Sprintf("player-%x.js", hash[:6]), data}
}

// Files returns the scripts of a figure, which belong in one folder. The first is name.js. The others load when the
// reader opens the calls or the code.
func (d *Doc) Files(name string) []File {
	c := d.content("div")
	c.main.Set("role", "group").Set("aria-label", d.Title)
	first := "<style>" + c.style + "</style>" + c.main.HTML()
	if d.CodeFirst {
		first, c.code = first+c.code, ""
	}
	files := []File{markupFile(name, `<div lang="`+d.t("standalone.lang")+`" data-theme="`+d.theme()+`">`+first+"</div>")}
	if c.calls != "" {
		files = append(files, markupFile(name+"-calls", c.calls))
	}
	if c.code != "" {
		files = append(files, markupFile(name+"-code", c.code))
	}
	return files
}

// byteOrderMark makes a browser read a script as UTF-8, whatever the encoding of the page is.
const byteOrderMark = "\ufeff"

func markupFile(name, markup string) File {
	return File{name + ".js", []byte(byteOrderMark + "document.currentScript.dataset.markup = " + jsString(markup))}
}

func jsString(s string) string {
	var b strings.Builder
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	_ = e.Encode(s) // a string always has an encoding
	return b.String()
}

// Element returns one line of HTML that shows a figure in a post. The height is [Doc.Height]. The fallback shows
// without scripts, in print and in feeds.
func Element(figureURL, playerURL, height, fallbackHTML string) string {
	return container(`<informerscope-figure src="` + link.Attribute.Replace(figureURL) + `" style="display:block;overflow:auto;height:` + height + `">` +
		fallbackHTML + `</informerscope-figure><script async src="` + link.Attribute.Replace(playerURL) + `"></script>`)
}
