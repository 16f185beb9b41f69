package hookruntime

import (
	"bytes"
	"encoding/json"
	"reflect"
	"strings"
)

// lastApplied is the annotation in which kubectl keeps a copy of the object, with its data.
const lastApplied = "kubectl.kubernetes.io/last-applied-configuration"

// maxSecretNesting is the depth of a Secret in a Table or a List, with room for its lastApplied.
const maxSecretNesting = 6

// addBody adds the values in a request or response about Secrets: a Secret, a list, a Table or a patch.
func (s *secretSet) addBody(data []byte) {
	body, kind := openBody(data)
	switch data = bytes.TrimSpace(data); {
	case len(data) == 0:
	case body.proto && strings.HasSuffix(kind, "List"):
		eachProtoField(body.data, func(field, _ uint64, item []byte) {
			if field == 2 {
				s.addProto(apiBody{item, true}, strings.TrimSuffix(kind, "List"))
			}
		})
	case body.proto:
		s.addProto(body, kind)
	case json.Valid(data):
		s.addJSON(data, 0)
	default: // YAML or CBOR
		s.addUnreadable()
	}
}

func (s *secretSet) addProto(object apiBody, kind string) {
	if kind != "Secret" && kind != "PartialObjectMetadata" {
		return
	}
	eachProtoField(object.data, func(field, _ uint64, entry []byte) {
		if kind == "Secret" && (field == 2 || field == 4) { // data and stringData
			s.addValue(apiBody{entry, true}.field("value", 2).data)
		}
	})
	eachProtoField(object.field("metadata", 1).data, func(field, _ uint64, data []byte) {
		if entry := (apiBody{data, true}); field == 12 && entry.field("key", 1).text() == lastApplied {
			s.addJSON(entry.field("value", 2).data, 1)
		}
	})
}

func (s *secretSet) addJSON(value []byte, depth int) {
	if depth > maxSecretNesting {
		return
	}
	eachJSONItem(value, func(item []byte) { s.addJSON(item, depth+1) })
	if len(value) == 0 || value[0] != '{' {
		return
	}
	findJSONMember(value, func(key, member []byte) bool {
		switch string(key) {
		case "data", "stringData":
			s.addJSONData(string(key), member)
		case "path": // an operation of a JSON patch
			field, _, _ := strings.Cut(strings.TrimPrefix(jsonText(member), "/"), "/")
			if operand := jsonMember(value, "value"); field == "data" || field == "stringData" {
				s.addJSONData(field, operand)
			} else if field == "" {
				s.addJSON(operand, depth+1)
			}
		case "items", "rows", "object":
			s.addJSON(member, depth+1)
		case "metadata":
			s.addJSON([]byte(jsonText(jsonMember(jsonMember(member, "annotations"), lastApplied))), depth+1)
		}
		return false
	})
}

// addJSONData adds the map data or stringData, or one of its values.
func (s *secretSet) addJSONData(field string, value []byte) {
	switch {
	case len(value) > 0 && value[0] == '{':
		findJSONMember(value, func(_, member []byte) bool {
			if len(member) > 0 && member[0] == '"' {
				s.addJSONData(field, member)
			}
			return false
		})
	case field == "data":
		s.addEncoded(jsonText(value))
	default:
		s.addValue([]byte(jsonText(value)))
	}
}

// addObject adds the values of the object if it is a Secret.
func (s *secretSet) addObject(object any) {
	if kind, _ := kindOf(object); kind != "Secret" {
		return
	}
	if u, ok := object.(unstructuredObject); ok {
		data := mapIn(u.UnstructuredContent(), "data")
		for name := range data {
			s.addEncoded(textIn(data, name))
		}
		plain := mapIn(u.UnstructuredContent(), "stringData") // a fake keeps it
		for name := range plain {
			s.addValue([]byte(textIn(plain, name)))
		}
	} else if field := fieldOf(reflect.ValueOf(object), "Data"); field.IsValid() {
		data, _ := field.Interface().(map[string][]byte)
		for _, value := range data {
			s.addValue(value)
		}
	}
	if field := fieldOf(reflect.ValueOf(object), "StringData"); field.IsValid() {
		plain, _ := field.Interface().(map[string]string)
		for _, value := range plain {
			s.addValue([]byte(value))
		}
	}
}

// Watched sees an object before an informer's transform does, and also without an informer.
func (r *recorder) Watched(object any) {
	defer r.recoverSecrets()
	if !indirect(reflect.ValueOf(object)).IsValid() {
		return
	}
	r.secrets.addObject(object)
	if meta, ok := object.(interface{ GetAnnotations() map[string]string }); ok {
		r.secrets.addJSON([]byte(meta.GetAnnotations()[lastApplied]), 1)
	}
	if kind, _ := kindOf(object); kind == "Table" {
		table, _ := json.Marshal(object) // it was just decoded
		r.secrets.addBody(table)
	}
}

// recoverSecrets turns a panic while reading a Secret into redacting everything.
func (r *recorder) recoverSecrets() {
	if recover() != nil {
		r.secrets.addUnreadable()
	}
}
