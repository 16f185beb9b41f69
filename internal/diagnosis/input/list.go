package input

import (
	"bytes"
	"compress/flate"
	"encoding/json"
	"io"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

const (
	// maxHeld limits the items that wait until it is known whether they belong to a list, in bytes. The API
	// server accepts no object of that size, so a document with more is a list.
	maxHeld = 4 << 20
	// maxNesting limits the lists around an item.
	maxNesting = 4
)

// isList reports whether a complete object is a list. A custom resource can have items, and its kind can end in
// "List", but it also has a name.
func isList(f fields) bool {
	items := f["items"]
	hasItems := rawjson.StartsWith(items, '[') || string(items) == "null"
	omitsItems := items == nil && len(f) <= 3 && f["spec"] == nil && strings.HasSuffix(f.text("kind"), "List")
	if !hasItems && !omitsItems {
		return false
	}
	metadata := f.object("metadata")
	isNamed := metadata.text("name") != "" || metadata.text("generateName") != ""
	return !isNamed || f.text("apiVersion") == "v1" && f.text("kind") == "List"
}

// document is an object, a list, or a watch event with one of them. kubectl prints the kind and the name after
// the items, so items are held at first. A long list is passed on item by item.
type document struct {
	*watchReader
	line   int
	object fields // as far as it has been read, without the elements of its items
	event  fields // nil unless the object is in a watch event

	held      bytes.Buffer // a compact array without its closing bracket; once released, the current item
	heldLines []int
	released  bool // items are no longer held

	// The API server puts the kind only on the list. Items that need it wait in compressed form.
	waiting []int32 // their sizes
	packed  chunks
	packer  *flate.Writer
}

// addItem takes the valid JSON of the item that starts on a line.
func (d *document) addItem(raw []byte, line int) error {
	if d.released {
		d.held.Reset()
		if err := json.Compact(&d.held, raw); err != nil {
			return err
		}
		return d.passItem(d.held.Bytes(), line)
	}
	separator := byte(',')
	if len(d.heldLines) == 0 {
		separator = '['
	}
	d.held.WriteByte(separator)
	d.heldLines = append(d.heldLines, line)
	if err := json.Compact(&d.held, raw); err != nil {
		return err
	}
	if d.held.Len() > maxHeld {
		return d.release()
	}
	return nil
}

// release passes on the held items as those of a list.
func (d *document) release() error {
	if d.released {
		return nil
	}
	d.held.WriteByte(']')
	items, lines := rawjson.Elements(d.held.Bytes()), d.heldLines
	d.held, d.heldLines, d.released = bytes.Buffer{}, nil, true
	for i, raw := range items {
		if err := d.passItem(raw, lines[i]); err != nil {
			return err
		}
	}
	return nil
}

func isUntyped(item fields) bool { return item["kind"] == nil && item["metadata"] != nil }

func (d *document) passItem(raw []byte, line int) error {
	item := split(raw)
	knowsType := d.object["kind"] != nil && d.object["apiVersion"] != nil
	switch {
	case isList(item) || item.isEvent():
		return d.passNested(raw, line)
	case knowsType || !isUntyped(item):
		return d.passObject(item, line)
	}
	if d.packer == nil {
		d.packer, _ = flate.NewWriter(&d.packed, flate.BestSpeed) // the level is valid
	}
	if err := checkCount(len(d.waiting) + 1); err != nil && d.play != nil {
		return err
	}
	d.waiting = append(d.waiting, int32(len(raw)))
	_, err := d.packer.Write(raw)
	return err
}

func (d *document) passNested(raw []byte, line int) error {
	if d.nesting == maxNesting {
		d.reject(line, errNotObject)
		return nil
	}
	d.nesting++
	defer func() { d.nesting-- }()
	return d.readJSON(bytes.NewReader(raw), line)
}

// passObject gives an item the type of its list, and the event that the list is in.
func (d *document) passObject(item fields, line int) error {
	if isUntyped(item) {
		item.set("kind", strings.TrimSuffix(d.object.text("kind"), "List"))
		item.set("apiVersion", d.object.text("apiVersion"))
	}
	if d.event == nil {
		return d.add(item, line)
	}
	event := fields{"type": d.event["type"], "time": d.event["time"]}
	if event["type"] == nil { // it follows the items in YAML, and kubectl prints every page with this type
		event.set("type", "ADDED")
	}
	event.set("object", item)
	return d.add(event, line)
}

// finish passes on the rest of a document whose fields have been read.
func (d *document) finish() error {
	endsBeforeItems := string(d.object["items"]) == "null" && d.object["kind"] == nil // valid in YAML
	if isList(d.object) && !endsBeforeItems {
		d.loss.lacksPage = d.object.object("metadata").text("continue") != ""
		return d.finishList()
	}
	if d.released {
		d.reject(d.line, errNotObject)
		return nil
	}
	if d.held.Len() > 0 {
		d.held.WriteByte(']')
		d.object["items"] = d.held.Bytes()
	}
	if d.event == nil {
		return d.add(d.object, d.line)
	}
	if d.object["items"] != nil {
		d.event.set("object", d.object)
	}
	return d.add(d.event, d.line)
}

// salvage passes on the complete items of a damaged list.
func (d *document) salvage() error {
	if !isList(d.object) {
		return nil
	}
	return d.finishList()
}

func (d *document) finishList() error {
	if err := d.release(); err != nil || d.packer == nil {
		return err
	}
	if err := d.packer.Close(); err != nil {
		return err
	}
	items, sizes := flate.NewReader(&d.packed), d.waiting
	d.waiting = nil
	var raw []byte
	for _, size := range sizes {
		raw = slices.Grow(raw[:0], int(size))[:size]
		if _, err := io.ReadFull(items, raw); err != nil {
			return err
		}
		if err := d.passObject(split(raw), d.line); err != nil {
			return err
		}
	}
	return nil
}
