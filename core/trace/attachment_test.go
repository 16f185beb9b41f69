package trace

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"testing"
)

func TestAttachmentsSurviveAFileButNoRewrite(t *testing.T) {
	for _, version := range []int{Version, version2} {
		r := New(0)
		if version == version2 {
			r.AddComponent(Component{Kind: ControllerComponent})
		}
		r.Append(Event{Op: QueueAdd, Part: r.AddPart("queue", "queue").Part(), Key: r.Intern("a"), Flag: First})
		r.SetAttachments([]json.RawMessage{[]byte(`{"name":"<a>"}`), []byte(`[1,2]`)})
		var file bytes.Buffer
		w := NewWriter(&file, r, Source{})
		if err := cmp.Or(w.Flush(), w.Flush()); err != nil {
			t.Fatal(err)
		}
		read, err := ReadJSON(&file)
		if err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprintf("%s", read.Attachments()); got != `[{"name":"<a>"} [1,2]]` || read.FormatVersion() != version {
			t.Errorf("format %d is read as format %d with the attachments %s", version, read.FormatVersion(), got)
		}
		if got := read.Rewrite(func(_, text string) string { return text }).Attachments(); got != nil {
			t.Errorf("a rewritten trace has the attachments %s", got)
		}
	}
}
