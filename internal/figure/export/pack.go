package export

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
)

// Pack encodes a text for the URL parameters iq and md.
func Pack(content string) string {
	if content == "" {
		return ""
	}
	var packed bytes.Buffer
	w, _ := flate.NewWriter(&packed, flate.BestCompression) // the level is valid, and writing to memory does not fail
	_, _ = w.Write([]byte(content))
	_ = w.Close()
	return base64.RawURLEncoding.EncodeToString(packed.Bytes())
}
