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
			i = endOfJSONString(object, i)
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

// eachJSONItem visits the items of a JSON array, and does nothing for other values.
func eachJSONItem(array []byte, visit func(item []byte)) {
	if len(array) == 0 || array[0] != '[' {
		return
	}
	for i, depth, start := 1, 0, 1; i < len(array) && depth >= 0; i++ {
		switch c := array[i]; c {
		case '"':
			i = endOfJSONString(array, i)
		case '{', '[':
			depth++
		case ',', '}', ']':
			if depth == 0 {
				if item := bytes.TrimSpace(array[start:i]); len(item) > 0 {
					visit(item)
				}
				start = i + 1
			}
			if c != ',' {
				depth--
			}
		}
	}
}

// endOfJSONString returns the index of the quote that closes the one at i, or at least len(data).
func endOfJSONString(data []byte, i int) int {
	for i++; i < len(data) && data[i] != '"'; i++ {
		if data[i] == '\\' {
			i++
		}
	}
	return i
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

// countItems returns the number of objects in a list.
func countItems(data []byte) (n int64) {
	body, _ := openBody(data)
	body.each("items", 2, func(apiBody) { n++ })
	return n
}

// each visits the items of a list field.
func (b apiBody) each(name string, number uint64, visit func(apiBody)) {
	if !b.proto {
		eachJSONItem(jsonMember(b.data, name), func(item []byte) { visit(apiBody{data: item}) })
		return
	}
	eachProtoField(b.data, func(field, _ uint64, item []byte) {
		if field == number {
			visit(apiBody{item, true})
		}
	})
}

func (b apiBody) isTrue() bool { return string(b.data) == "true" || b.proto && string(b.data) == "1" }
