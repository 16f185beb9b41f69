package input

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"unicode/utf8"

	"sigs.k8s.io/yaml"
)

// maxYAML limits one YAML document, in bytes, because parsing needs many times its size in memory.
const maxYAML = 8 << 20

// fields is a JSON object whose values have not been decoded.
type fields map[string]json.RawMessage

// text returns a string field, or "" if it is missing or has another type.
func (f fields) text(key string) (s string) {
	_ = json.Unmarshal(f[key], &s)
	return s
}

// object returns an object field, or nil if it is missing or has another type.
func (f fields) object(key string) (inner fields) {
	_ = json.Unmarshal(f[key], &inner)
	return inner
}

// set stores a string or fields, which always encode.
func (f fields) set(key string, value any) { f[key], _ = json.Marshal(value) }

// readJSON reads a sequence of objects, lists, watch events or arrays of them.
func (im *importer) readJSON(r io.Reader) error {
	dec := newDecoder(r)
	for {
		token, err := dec.Token()
		switch {
		case err == io.EOF:
			return nil
		case err != nil:
		case token == json.Delim('{'):
			err = im.readDocument(dec)
		case token == json.Delim('['):
			err = readArray(dec, im.add)
		case token != nil: // null is an empty YAML document
			err = message("input.unknown")
		}
		switch {
		case endsEarly(err):
			return io.ErrUnexpectedEOF
		case errors.As(err, new(*json.SyntaxError)):
			return fmt.Errorf("invalid JSON after byte %d: %w", dec.InputOffset(), err)
		case errors.As(err, new(*json.UnmarshalTypeError)):
			return message("input.unknown")
		case err != nil:
			return err
		}
	}
}

// endsEarly reports whether a decoder reached the end of its input inside a value. After a call of
// More, Go 1.27 reports that as a syntax error, which differs from others only in its text.
func endsEarly(err error) bool {
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
		return syntax.Error() == "unexpected end of JSON input"
	}
	return err == io.EOF
}

// readDocument reads the rest of a JSON object. A list is read item by item, so limits apply early and
// a truncated list keeps its complete items.
func (im *importer) readDocument(dec *json.Decoder) error {
	doc, isList := fields{}, false
	var untyped []fields // the API server puts the kind only on the list, possibly after the items
	for {
		token, err := dec.Token()
		if err != nil {
			return err
		}
		key, more := token.(string)
		if !more {
			break
		}
		if key != "items" {
			var value json.RawMessage
			err = dec.Decode(&value)
			doc[key] = value
		} else if token, err = dec.Token(); token == json.Delim('[') {
			isList = true
			err = readArray(dec, func(item fields) error {
				if item["kind"] != nil || item["metadata"] == nil {
					return im.add(item)
				}
				untyped = append(untyped, item)
				return checkCount(len(untyped))
			})
		} else if token != nil {
			err = message("input.unknown")
		}
		if err != nil {
			return err
		}
	}
	if !isList {
		return im.add(doc)
	}
	for _, item := range untyped {
		item.set("kind", strings.TrimSuffix(doc.text("kind"), "List"))
		item.set("apiVersion", doc.text("apiVersion"))
		if err := im.add(item); err != nil {
			return err
		}
	}
	return nil
}

func readArray(dec *json.Decoder, each func(fields) error) error {
	for dec.More() {
		var item fields
		if err := dec.Decode(&item); err != nil {
			return err
		}
		if err := each(item); err != nil {
			return err
		}
	}
	_, err := dec.Token()
	return err
}

// readYAML reads documents separated by --- lines.
func (im *importer) readYAML(r io.Reader) error {
	tooLarge := message("input.yaml", "max", strconv.Itoa(maxYAML>>20))
	scan := bufio.NewScanner(r)
	scan.Buffer(nil, maxYAML)
	scan.Split(yamlLines)
	var doc []byte
	start := 1
	for n := 1; scan.Scan(); n++ {
		line := scan.Bytes()
		if bytes.HasPrefix(line, []byte("```")) { // a Markdown fence
			line = nil
		}
		if bytes.HasPrefix(line, []byte("---")) {
			if err := im.readYAMLDocument(doc, start); err != nil {
				return err
			}
			doc, start = doc[:0], n
		}
		if doc = append(append(doc, line...), '\n'); len(doc) > maxYAML {
			return tooLarge
		}
	}
	if err := scan.Err(); errors.Is(err, bufio.ErrTooLong) {
		return tooLarge
	} else if err != nil {
		return err
	}
	before := im.count
	err := im.readYAMLDocument(doc, start)
	if err != nil && before > 0 && im.count == before && utf8.Valid(doc) {
		return io.ErrUnexpectedEOF // YAML has no end marker, so an unreadable last document counts as cut off
	}
	return err
}

// yamlLines is like bufio.ScanLines, but a carriage return alone also ends a line, as it does in YAML.
func yamlLines(data []byte, atEOF bool) (advance int, line []byte, err error) {
	if end := bytes.IndexAny(data, "\r\n"); end >= 0 && data[end] == '\r' && end+1 < len(data) && data[end+1] != '\n' {
		return end + 1, data[:end], nil
	}
	return bufio.ScanLines(data, atEOF)
}

func (im *importer) readYAMLDocument(doc []byte, line int) error {
	if !utf8.Valid(doc) {
		return message("input.encoding")
	}
	// Strict mode rejects duplicate keys, which would merge documents that have no separator.
	data, err := yaml.YAMLToJSONStrict(doc)
	if err != nil {
		return fmt.Errorf("invalid YAML in the document that starts on line %d: %.200s", line, strings.Join(strings.Fields(err.Error()), " "))
	}
	return im.readJSON(bytes.NewReader(data))
}
