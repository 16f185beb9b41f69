package trace

import (
	"encoding/json"
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/internal/text/redact"
)

// A Writer masks credentials. A reader hides them too, because older releases stored them.

// KeepCredentials makes w write objects, values and messages as they are. Call it before the first Flush.
func (w *Writer) KeepCredentials() { w.mask = nil }

// message defines a text that the program or the API server wrote.
func (w *Writer) message(id ID) {
	if firstUse(w.texts, id) {
		w.defineText(id, w.mask.Text(w.r.Text(id)))
	}
}

func (w *Writer) maskedBody(body string) string {
	if body == "" || w.mask == nil {
		return body
	}
	return string(w.mask.JSON([]byte(body)))
}

func (w *Writer) maskedDiff(d Diff) Diff {
	d.Changes = slices.Clone(d.Changes)
	for i := range d.Changes {
		if c := &d.Changes[i]; c.Old != "" || c.New != "" {
			c.Old, c.New = w.mask.Change(c.Path, c.Old, c.New)
		}
	}
	return d
}

// quotesProgram reports whether the Val of an op is a text that the program or the API server wrote.
func quotesProgram(op Op) bool {
	switch op.info().Val {
	case "error", "warning", "panic", "reason":
		return true
	}
	return op == ReflListed // a failed list has its error in place of the resourceVersion
}

// message returns the id of a text without its credentials.
func (d *reader) message(id ID) ID {
	shown, known := d.messages.get(int64(id))
	if known {
		return shown
	}
	shown = id
	if text := redact.Text(d.r.Text(id)); text != d.r.Text(id) {
		shown = d.r.Intern(text)
	}
	d.messages.set(int64(id), shown)
	return shown
}

// hideValues hides the credentials in the values of a change. The hashes still tell the values apart.
func (d *reader) hideValues(c *Change) {
	if c.Old == "" && c.New == "" {
		return
	}
	field := redact.FieldAt(c.Path).InChange(c.Old, c.New)
	hide := func(value, hash *string) {
		shown := field.Text(*value)
		if shown != *value && *hash == "" {
			*hash = d.serialOf(*value)
		}
		*value = shown
	}
	hide(&c.Old, &c.OldHash)
	hide(&c.New, &c.NewHash)
}

// serialOf numbers the hidden values of a file that has no hashes.
func (d *reader) serialOf(value string) string {
	if d.serials == nil {
		d.serials = map[string]string{}
	}
	if d.serials[value] == "" {
		d.serials[value] = "#" + strconv.Itoa(len(d.serials)+1)
	}
	return d.serials[value]
}

// body returns the JSON of an object. It removes a Secret's annotations, which can hold a copy of its data.
func (d *reader) body(text string) string {
	if source := &d.file.Source; source.Kind != "Secret" || source.Group != "" {
		return text
	}
	var object, meta map[string]json.RawMessage
	if json.Unmarshal([]byte(text), &object) != nil || json.Unmarshal(object["metadata"], &meta) != nil || meta["annotations"] == nil {
		return text
	}
	delete(meta, "annotations")
	object["metadata"], _ = json.Marshal(meta) // both maps were just decoded
	without, _ := json.Marshal(object)
	return string(without)
}
