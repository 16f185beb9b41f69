package hub

import (
	"bytes"
	"fmt"

	"github.com/informerscope/informerscope/internal/live/rawjson"
)

// summarize returns the fields of an object that the web app draws.
func summarize(body []byte) []byte {
	meta := rawjson.Lookup(body, "metadata")
	b := append(make([]byte, 0, 512), `{"metadata":{`...)
	for _, name := range []string{"namespace", "name", "uid"} {
		if value := rawjson.Lookup(meta, name); isNonEmptyString(value) {
			b = fmt.Appendf(b, `"%s":%s,`, name, value)
		}
	}
	b = fmt.Appendf(b, `"resourceVersion":%s}`, rawjson.Lookup(meta, "resourceVersion"))
	if node := rawjson.Lookup(body, "spec", "nodeName"); isNonEmptyString(node) {
		b = fmt.Appendf(b, `,"spec":{"nodeName":%s}`, node)
	}
	if owners := rawjson.Elements(rawjson.Lookup(meta, "ownerReferences")); len(owners) > 0 {
		b = append(b, `,"owner":`...)
		b = append(b, encode(rawjson.Text(owners[0], "kind")+"/"+rawjson.Text(owners[0], "name"))...)
	}
	if phase := rawjson.Lookup(body, "status", "phase"); isNonEmptyString(phase) && len(phase) <= maxValueBytes {
		b = fmt.Appendf(b, `,"phase":%s`, phase)
	}
	if isNonEmptyString(rawjson.Lookup(meta, "deletionTimestamp")) {
		b = append(b, `,"deleting":true`...)
	}
	return bytes.Clone(append(b, '}'))
}

func isNonEmptyString(value []byte) bool {
	return rawjson.StartsWith(value, '"') && len(value) > len(`""`)
}

// summaryLine returns a watch event in gate.ViewSummary. previous is used only for MODIFIED.
func summaryLine(kind string, o, previous *Object, fields []byte) []byte {
	b := fmt.Appendf(nil, `{"type":"%s","object":`, kind)
	b = o.appendSummary(b, fields)
	if kind == modified {
		changed := compare(previous, o)
		if paths := changed.paths(); len(paths) > 0 {
			b = append(append(b, `,"changed":`...), encode(paths)...)
		}
		if values := changed.values(previous, o); len(values) > 0 {
			b = append(append(b, `,"values":`...), encode(values)...)
		}
	}
	return append(b, "}\n"...)
}
