package route

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"io"
	"net/url"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/scenarios"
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

// packedMark starts a packed value of z or if. No command or branch starts with it.
const packedMark = "~"

// packedIfLong returns commands as a link has them. They stay readable for as long as they fit.
func packedIfLong(commands string) string {
	if len(url.QueryEscape(commands)) <= MaxValue {
		return commands
	}
	return packedMark + Pack(commands)
}

// RoomAfter returns how many more bytes of commands a link surely has room for, however badly they compress.
func RoomAfter(commands string) int {
	const capacity = MaxValue*3/4 - 1<<10 // before Base64, and with a reserve for the steps of an interleaving
	size := len(commands)
	if size > capacity/2 {
		size = len(Pack(commands)) * 3 / 4
	}
	return min(capacity-size, scenarios.MaxBytes-MaxValue-len(commands))
}

// unpack returns the text in such a parameter. ok is false for a damaged link, and for a trace.
func unpack(packed string) (text string, ok bool) {
	data := base64.NewDecoder(base64.RawURLEncoding, strings.NewReader(strings.TrimRight(packed, "=")))
	file, err := input.Open(io.LimitReader(flate.NewReader(data), scenarios.MaxBytes), scenarios.MaxBytes)
	if err != nil || !file.IsText() {
		return "", false
	}
	text, err = file.Text(scenarios.MaxBytes)
	return text, err == nil
}

// WithoutComments returns the link for readers and attendees. Its scenario, its translation and its controller have
// none of their author's comments.
func (h Hash) WithoutComments() Hash {
	h.Packed = repacked(h.Packed, figure.WithoutComments)
	h.Prose = repacked(h.Prose, scenarios.TranslationWithoutComments)
	if strings.ContainsAny(h.Program, "#＃/／") { // a presenter's app asks after every message
		h.Program = scenarios.WithoutComments(h.Program)
	}
	return h
}

func repacked(packed string, change func(string) string) string {
	if packed == "" {
		return ""
	}
	text, ok := unpack(packed)
	if changed := change(text); ok && changed != text {
		return Pack(changed)
	}
	return packed
}
