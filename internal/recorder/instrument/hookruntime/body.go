package hookruntime

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"strconv"
)

// findJSONMember returns the first value in a JSON object that match accepts. Keys are not
// unescaped. It is many times faster than decoding the object, and accepts any input.
func findJSONMember(object []byte, match func(key, value []byte) bool) []byte {
	var key []byte
	depth, start := 0, 0
	for i := 0; i < len(object); i++ {
		switch c := object[i]; c {
		case '"':
			from := i + 1
			for i++; i < len(object) && object[i] != '"'; i++ {
				if object[i] == '\\' {
					i++
				}
			}
			if start == 0 && i < len(object) {
				key = object[from:i]
			}
		case '{', '[':
			depth++
		case ':':
			if depth == 1 {
				start = i + 1
			}
		case ',', '}', ']':
			if depth == 1 && start > 0 {
				if value := bytes.TrimSpace(object[start:i]); match(key, value) {
					return value
				}
				start = 0
			}
			if c != ',' {
				depth--
			}
		}
	}
	return nil
}

func jsonMember(object []byte, name string) []byte {
	return findJSONMember(object, func(key, _ []byte) bool { return string(key) == name })
}

// jsonText returns "" for a value that is not a string.
func jsonText(value []byte) (s string) {
	if len(value) > 0 {
		_ = json.Unmarshal(value, &s)
	}
	return s
}

// eachProtoField visits the varint and length-delimited fields of a protobuf message, up to the
// first field that is malformed or of another type.
func eachProtoField(message []byte, visit func(field, number uint64, data []byte)) {
	for {
		tag, n := binary.Uvarint(message)
		if n <= 0 {
			return
		}
		number, m := binary.Uvarint(message[n:])
		if m <= 0 {
			return
		}
		switch message = message[n+m:]; {
		case tag&7 == 0:
			visit(tag>>3, number, nil)
		case tag&7 == 2 && number <= uint64(len(message)):
			visit(tag>>3, 0, message[:number])
			message = message[number:]
		default:
			return
		}
	}
}

// apiBody is a part of a request or response, in JSON or protobuf. Its accessors take both the
// JSON name and the protobuf number of a field.
type apiBody struct {
	data  []byte
	proto bool
}

// openBody returns the object in a body and its kind.
func openBody(data []byte) (apiBody, string) {
	if envelope, ok := bytes.CutPrefix(data, []byte("k8s\x00")); ok {
		unknown := apiBody{envelope, true}
		return unknown.field("raw", 2), unknown.field("typeMeta", 1).field("kind", 2).text()
	}
	return apiBody{data: data}, jsonText(jsonMember(data, "kind"))
}

func (b apiBody) field(name string, number uint64) apiBody {
	if !b.proto {
		return apiBody{data: jsonMember(b.data, name)}
	}
	found := apiBody{proto: true}
	eachProtoField(b.data, func(field, value uint64, data []byte) {
		if field == number {
			if found.data = data; data == nil {
				found.data = strconv.AppendUint(nil, value, 10)
			}
		}
	})
	return found
}

func (b apiBody) text() string {
	if b.proto {
		return shortKey(string(b.data))
	}
	return shortKey(jsonText(b.data))
}

func (b apiBody) isSet() bool {
	return len(b.data) > 0 && string(b.data) != "null" && string(b.data) != "[]"
}

// addBody adds the values of a Secret, or of a patch for one.
func (s *secretSet) addBody(data []byte) {
	b, _ := openBody(data)
	if b.proto {
		eachProtoField(b.data, func(field, _ uint64, entry []byte) {
			if field == 2 || field == 4 { // data and stringData
				s.addValue(apiBody{entry, true}.field("value", 2).data)
			}
		})
		return
	}
	findJSONMember(jsonMember(data, "data"), func(_, value []byte) bool { s.addEncoded(jsonText(value)); return false })
	findJSONMember(jsonMember(data, "stringData"), func(_, value []byte) bool { s.addValue([]byte(jsonText(value))); return false })
}
