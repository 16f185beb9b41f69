package hub

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/internal/kube/health"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// summarize returns the fields of an object that the web app draws. kind is empty if it is not known.
func summarize(group, kind string, body []byte) []byte {
	var meta, spec, status []byte
	for m := range rawjson.Members(body) {
		switch string(m.Name()) {
		case "metadata":
			meta = m.Value
		case "spec":
			spec = m.Value
		case "status":
			status = m.Value
		}
	}
	b := appendIdentity(make([]byte, 0, 512), meta)
	if node := rawjson.Lookup(spec, "nodeName"); isNonEmptyString(node) {
		b = fmt.Appendf(b, `,"spec":{"nodeName":%s}`, node)
	}
	b = appendOwners(b, meta)
	if phase := rawjson.Lookup(status, "phase"); isNonEmptyString(phase) && len(phase) <= maxValueBytes {
		b = fmt.Appendf(b, `,"phase":%s`, phase)
	}
	if isNonEmptyString(rawjson.Lookup(meta, "deletionTimestamp")) {
		b = append(b, `,"deleting":true`...)
	}
	if state := conventions.Health(group, kind, body); state != (health.Status{}) {
		b = append(append(b, `,"health":`...), encode(state)...)
	}
	return bytes.Clone(append(b, '}'))
}

// summaryStart is how every summary starts.
const summaryStart = `{"metadata":`

// appendIdentity appends the start of a summary, up to the end of its metadata.
func appendIdentity(b, meta []byte) []byte {
	b = append(b, summaryStart+"{"...)
	for _, name := range []string{"namespace", "name", "uid"} {
		if value := rawjson.Lookup(meta, name); isNonEmptyString(value) {
			b = fmt.Appendf(b, `"%s":%s,`, name, value)
		}
	}
	return fmt.Appendf(b, `"resourceVersion":%s}`, rawjson.Lookup(meta, "resourceVersion"))
}

// withIdentity returns a copy of a summary that has the name and the resourceVersion in meta.
func withIdentity(summary, meta []byte) []byte {
	_, rest := rawjson.Next(summary[len(summaryStart):])
	return slices.Concat(appendIdentity(nil, meta), rest)
}

// appendOwners appends the member "owner", and the member "controller" if that differs.
func appendOwners(b, meta []byte) []byte {
	owners := rawjson.Elements(rawjson.Lookup(meta, "ownerReferences"))
	if len(owners) == 0 {
		return b
	}
	first := rawjson.Text(owners[0], "kind") + "/" + rawjson.Text(owners[0], "name")
	b = append(append(b, `,"owner":`...), encode(first)...)
	ref := conventions.ControllerOf(meta)
	if conventions.IsCustom(ref.Group) {
		ref.Kind += "." + ref.Group
	}
	if controller := ref.Kind + "/" + ref.Name; controller != first {
		b = append(append(b, `,"controller":`...), encode(controller)...)
	}
	return b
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
