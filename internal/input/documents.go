package input

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
)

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
			err = readArray(s, w.add)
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
	case err == errNotObject, errors.As(err, new(*json.UnmarshalTypeError)):
		w.loss.blame(errNotObject)
	default:
		return err
	}
	if s.isThrashing() {
		return fmt.Errorf("invalid JSON from line %d on", line)
	}
	skipped, err := s.resume()
	if isCut && err == io.EOF {
		w.loss.cut = true
	} else if skipped > 0 {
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

// readDocument reads the rest of a JSON object. A list is read item by item, so limits apply early and
// a truncated list keeps its complete items.
func (w *watchReader) readDocument(s *jsonStream) error {
	doc, isList, line := fields{}, false, s.entryLine()
	list := &listReader{watchReader: w, head: doc}
	for {
		token, err := s.Token()
		if err != nil {
			return err
		}
		key, more := token.(string)
		if !more {
			break
		}
		if key != "items" {
			var value json.RawMessage
			err = s.Decode(&value)
			doc[key] = value
		} else if token, err = s.Token(); token == json.Delim('[') {
			isList = true
			err = readArray(s, list.addItem)
		} else if token != nil {
			err = errNotObject
		} else {
			isList = true // an empty one
		}
		if err != nil {
			return err
		}
	}
	if !isList {
		return w.add(doc, line)
	}
	return list.finish(line)
}

func readArray(s *jsonStream, each func(item fields, line int) error) error {
	for s.More() {
		var item fields
		if err := s.Decode(&item); err != nil {
			return err
		}
		if err := each(item, s.entryLine()); err != nil {
			return err
		}
		s.commit()
	}
	_, err := s.Token()
	return err
}
