package trace

import "encoding/json"

// Attachments returns the JSON values that a file carries beside its events, in their order. The result is read only.
// This package does not interpret them. Rewrite leaves them out, because it cannot tell which of their strings are names.
func (r *Recorder) Attachments() []json.RawMessage { return r.attachments }

// SetAttachments replaces the attachments. A Writer puts them after the events. Each must be shorter than MaxLine.
func (r *Recorder) SetAttachments(all []json.RawMessage) { r.attachments = all }

// attach writes the new attachments. Each is a list that no event uses, so a reader without attachments skips it.
func (w *Writer) attach() {
	for ; w.attached < len(w.r.attachments); w.attached++ {
		w.put(entry{Def: "list", Attachment: w.r.attachments[w.attached]})
	}
}
