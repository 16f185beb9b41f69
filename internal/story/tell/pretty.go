package tell

import (
	"bytes"
	"encoding/json"

	"github.com/informerscope/informerscope/internal/text/redact"
)

// Pretty indents the JSON of an object for the inspector, and hides its credentials.
func Pretty(body string) string {
	var out bytes.Buffer
	if body == "" || body[0] != '{' || json.Indent(&out, []byte(body), "", "  ") != nil {
		return redact.Text(body)
	}
	return redact.Text(out.String())
}
