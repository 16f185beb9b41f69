package recordings

import (
	"bytes"
	"encoding/json"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/text/redact"
)

// maskLine masks the credentials in a line of a recording. A line without any stays as it is.
func maskLine(mask *redact.Masker, line []byte, isValid bool) []byte {
	switch {
	case mask == nil:
		return line
	case !isValid: // a damaged line can be a part of any other
		return []byte(mask.Text(string(line)))
	case line[0] == '[':
		return maskRow(mask, line)
	case bytes.Contains(line, []byte(`"old"`)) || bytes.Contains(line, []byte(`"new"`)):
		return maskDiff(mask, line)
	}
	return line
}

// maskRow masks the definition of a text or an object. Only a later line says whether a text is a message.
func maskRow(mask *redact.Masker, line []byte) []byte {
	var cells []json.RawMessage
	if masked := mask.JSON(line); bytes.Equal(masked, line) || json.Unmarshal(line, &cells) != nil {
		return line
	}
	for i, cell := range cells {
		var text string
		if json.Unmarshal(cell, &text) == nil {
			cells[i], _ = json.Marshal(mask.Name(text)) // a string
		}
	}
	masked, _ := json.Marshal(cells) // they have been decoded
	return masked
}

func maskDiff(mask *redact.Masker, line []byte) []byte {
	var d struct {
		Def string `json:"def"`
		ID  int64  `json:"id"`
		trace.Diff
	}
	if json.Unmarshal(line, &d) != nil || d.Def != "diff" {
		return line
	}
	isChanged := false
	for i, c := range d.Changes {
		before, after := mask.Change(c.Path, c.Old, c.New)
		isChanged = isChanged || before != c.Old || after != c.New
		d.Changes[i].Old, d.Changes[i].New = before, after
	}
	if !isChanged {
		return line
	}
	masked, _ := json.Marshal(d) // it has been decoded
	return masked
}
