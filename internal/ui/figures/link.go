package figures

import "encoding/base64"

// Title returns the figure's title in a language, or "" if there is no such figure.
func (f Figure) Title(lang string) string {
	_, l, err := f.load()
	if err != nil {
		return ""
	}
	return l.Text(lang, "title")
}

// Packed returns Source as the URL parameter iq, or "" if there is no such figure. The value is one
// uncompressed DEFLATE block, because the web app has no compressor that returns at once.
func (f Figure) Packed(lang string) string {
	source, err := f.Source(lang)
	if err != nil {
		return ""
	}
	const lastBlock = 1
	low, high := byte(len(source)), byte(len(source)>>8)
	return base64.RawURLEncoding.EncodeToString(append([]byte{lastBlock, low, high, ^low, ^high}, source...))
}
