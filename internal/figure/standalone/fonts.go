package standalone

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"io/fs"
	"strings"
)

// Half of each font is for accented letters and rare signs. The player of posts has only the common characters, and a
// figure that has others also loads the whole fonts.

// CommonFontFiles are the regular and the bold font with the common characters, relative to the folder web.
// tools/player-fonts makes them.
var CommonFontFiles = []string{"player/common-400.woff2", "player/common-700.woff2"}

// commonSigns are the characters of Latin-1 beyond ASCII that the common fonts have. tools/player-fonts repeats them.
const commonSigns = "\u00a0©°±µ·×"

// WithCommonFonts returns the assets with the fonts of [CommonFontFiles].
func (a Assets) WithCommonFonts(web fs.FS) (Assets, error) {
	for i, part := range []int{regularFont, boldFont} {
		data, err := fs.ReadFile(web, CommonFontFiles[i])
		if err != nil {
			return Assets{}, err
		}
		a[part] = base64.StdEncoding.EncodeToString(data)
	}
	return a, nil
}

// FontsScript returns a script that gives the fonts to web/player/fonts.js.
func (a Assets) FontsScript() []byte {
	script := markupFile("", fmt.Sprintf(`{"400":%q,"700":%q}`, a[regularFont], a[boldFont]))
	return append(script.Data, fontCredit...)
}

// NeedsWholeFonts reports whether a file has a character that only the whole fonts draw. A browser composes the letters
// of Latin Extended from a font's letters and accents.
func NeedsWholeFonts(f File) bool {
	return bytes.ContainsFunc(f.Data, func(r rune) bool {
		isLatin := r >= 0xa0 && r <= 0x36f || r >= 0x1e00 && r <= 0x1eff
		return isLatin && !strings.ContainsRune(commonSigns, r)
	})
}
