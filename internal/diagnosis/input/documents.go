package input

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// fields is a JSON object whose values have not been decoded.
type fields map[string]json.RawMessage

// split returns the fields of compact JSON, without copying them. Only an object has any.
func split(compact []byte) fields {
	f := fields{}
	for m := range rawjson.Members(compact) {
		f[string(m.Name())] = m.Value
	}
	return f
}

// isEvent reports whether the fields are those of a watch event.
func (f fields) isEvent() bool { return f["object"] != nil && f["metadata"] == nil }

// isAPIObject reports whether the fields read so far are those of an object or a list, and not of a watch event.
func (f fields) isAPIObject() bool {
	return f["apiVersion"] != nil || f["kind"] != nil || f["metadata"] != nil || f["items"] != nil
}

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

// readJSON reads a sequence of objects, lists, watch events or arrays of them. After damage, it goes on with
// the next document. Line is the number of the first line.
func (w *watchReader) readJSON(r io.Reader, line int) error {
	s := newJSONStream(r, line)
	for {
		s.commit()
		token, err := s.Token()
		switch {
		case err == io.EOF:
			return nil
		case err != nil:
		case token == json.Delim('{'):
			err = w.readDocument(s)
		case token == json.Delim('['):
			err = readArray(s, func() error { return w.readElement(s) })
		case token != nil: // null is an empty YAML document
			err = errNotObject
		}
		if err == nil {
			continue
		}
		if err = w.recoverFrom(err, s); err == io.EOF {
			return nil
		} else if err != nil {
			return err
		}
	}
}

var errNotObject error = message("input.unknown")

// recoverFrom moves the stream past the damage that caused err. It returns io.EOF if nothing follows, and err
// if that is not about damage.
func (w *watchReader) recoverFrom(err error, s *jsonStream) error {
	line, isCut := s.entryLine(), endsEarly(err)
	switch {
	case isCut:
	case errors.As(err, new(*json.SyntaxError)):
		err = fmt.Errorf("invalid JSON in the entry that starts on line %d: %w", line, err)
		w.loss.blame(err)
	case err == errNotObject:
		w.loss.blame(errNotObject)
	default:
		return err
	}
	if s.isThrashing() {
		return fmt.Errorf("invalid JSON from line %d on", line)
	}
	skipped, err := s.resume()
	switch endsInside := isCut && err == io.EOF; {
	case endsInside && w.atEnd():
		w.loss.cut = true
	case endsInside:
		w.reject(line, fmt.Errorf("invalid JSON: the entry that starts on line %d is incomplete", line))
	case skipped > 0:
		w.loss.skip(line, skipped)
	}
	return err
}

// endsEarly reports whether a decoder reached the end of its input inside a value. After a call of
// More, Go 1.27 reports that as a syntax error, which differs from others only in its text.
func endsEarly(err error) bool {
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
		return syntax.Error() == "unexpected end of JSON input"
	}
	return err == io.EOF || err == io.ErrUnexpectedEOF
}

// readDocument reads the rest of a JSON object. A list is read item by item, so limits apply to each item and
// a truncated list keeps its complete items.
func (w *watchReader) readDocument(s *jsonStream) error {
	d := &document{watchReader: w, line: s.entryLine(), object: fields{}}
	if err := d.readFields(s); err != nil {
		return cmp.Or(d.salvage(), err)
	}
	w.noteElided(bytes.TrimSpace(s.since(s.base)), d.line)
	return d.finish()
}

// readFields reads the rest of a JSON object into d.object. If that turns out to be an event, it becomes d.event.
func (d *document) readFields(s *jsonStream) error {
	into, isEvent := d.object, false
	for {
		token, err := s.Token()
		key, more := token.(string)
		mayBeEvent := d.event == nil && !into.isAPIObject()
		switch {
		case err != nil || !more:
			return err
		case key == "items" && !isEvent && s.peek() == '[':
			into[key] = json.RawMessage("[]")
			err = d.readItems(s)
		case key == "object" && mayBeEvent && s.peek() == '{':
			d.event, d.object, isEvent = into, fields{}, true
			err = d.readEventObject(s)
		default:
			var value json.RawMessage
			err = s.Decode(&value)
			into[key] = value
		}
		if err != nil {
			return err
		}
	}
}

func (d *document) readEventObject(s *jsonStream) error {
	if _, err := s.Token(); err != nil {
		return err
	}
	start := s.InputOffset() - 1
	err := d.readFields(s)
	if err == nil && d.object["items"] == nil { // the stream keeps no items
		d.event["object"] = s.since(start)
	}
	return err
}

func (d *document) readItems(s *jsonStream) error {
	if _, err := s.Token(); err != nil {
		return err
	}
	var raw json.RawMessage
	return readArray(s, func() error {
		if err := s.Decode(&raw); err != nil {
			return err
		}
		d.noteElided(raw, s.entryLine())
		return d.addItem(raw, s.entryLine())
	})
}

// readElement reads an element of an array of documents.
func (w *watchReader) readElement(s *jsonStream) error {
	if s.peek() != '{' {
		err := s.Decode(new(json.RawMessage))
		if err == nil {
			w.reject(s.entryLine(), errNotObject)
		}
		return err
	}
	if _, err := s.Token(); err != nil {
		return err
	}
	return w.readDocument(s)
}

// readArray reads the rest of an array.
func readArray(s *jsonStream, readElement func() error) error {
	for s.More() {
		if err := readElement(); err != nil {
			return err
		}
		s.commit()
	}
	_, err := s.Token()
	return err
}
