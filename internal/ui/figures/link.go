package figures

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
)

// Title returns the figure's title in a language, or "" if there is no such figure.
func (f Figure) Title(lang string) string {
	_, l, err := f.load()
	if err != nil {
		return ""
	}
	return l.Text(lang, "title")
}

// Packed returns Source as the URL parameter iq, or "" if there is no such figure.
func (f Figure) Packed(lang string) string {
	source, err := f.Source(lang)
	if err != nil {
		return ""
	}
	var packed bytes.Buffer
	w, _ := flate.NewWriter(&packed, flate.DefaultCompression) // the level is valid, and a buffer does not fail
	_, _ = w.Write([]byte(source))
	_ = w.Close()
	return base64.RawURLEncoding.EncodeToString(packed.Bytes())
}
