package watchfile

import (
	"encoding/json"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/text/redact"
)

// Encoder makes the lines of one file. The zero Encoder masks credentials.
type Encoder struct {
	KeepCredentials bool

	masker redact.Masker
}

// Append appends an entry's line to b.
func (enc *Encoder) Append(b []byte, e Entry) []byte {
	mask := &enc.masker
	if enc.KeepCredentials {
		mask = nil
	}
	kind, object := e.Type, []byte("{}")
	if e.Mark == nil {
		object = mask.JSON(e.Object.JSON())
	}
	switch {
	case e.Mark != nil:
		kind = "BOOKMARK"
	case kind == changes.TypeScanned:
		kind, e.Mark = "BOOKMARK", &Mark{Scanned: true}
	case kind == changes.TypeListed:
		return append(append(b, object...), '\n')
	}
	b = append(b, `{"type":"`+kind+`",`...)
	if !e.At.IsZero() {
		b = append(e.At.UTC().AppendFormat(append(b, `"time":"`...), time.RFC3339Nano), `",`...)
	}
	if e.Mark != nil {
		mark := *e.Mark
		if mask != nil {
			mark.Notice, mark.Scan = redacted(mark.Notice), redacted(mark.Scan)
		}
		text, _ := json.Marshal(mark) // strings and numbers always encode
		b = append(append(append(b, `"`+MarkKey+`":`...), text...), ',')
	}
	return append(append(append(b, `"object":`...), object...), "}\n"...)
}

// redacted hides the credentials in a notice, whose detail can quote an error.
func redacted(n *changes.Notice) *changes.Notice {
	if n == nil {
		return nil
	}
	shown := *n
	shown.Detail = redact.Text(n.Detail)
	return &shown
}
