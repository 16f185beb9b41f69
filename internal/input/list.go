package input

import (
	"bytes"
	"compress/flate"
	"encoding/json"
	"io"
	"strings"
)

// listReader passes on the items of a list. The API server puts the kind only on the list, and that can come
// after the items. Such items wait in compressed form.
type listReader struct {
	*watchReader
	head    fields // the fields of the list that have been read
	waiting int
	packed  chunks
	packer  *flate.Writer
}

// chunks is a buffer that never copies its content to grow, and frees what has been read.
type chunks []*bytes.Buffer

const chunkSize = 64 << 10

func (c *chunks) Write(p []byte) (int, error) {
	if len(*c) == 0 || (*c)[len(*c)-1].Available() < len(p) {
		*c = append(*c, bytes.NewBuffer(make([]byte, 0, chunkSize)))
	}
	return (*c)[len(*c)-1].Write(p)
}

func (c *chunks) Read(p []byte) (int, error) {
	for len(*c) > 0 && (*c)[0].Len() == 0 {
		(*c)[0] = nil
		*c = (*c)[1:]
	}
	if len(*c) == 0 {
		return 0, io.EOF
	}
	return (*c)[0].Read(p)
}

func isUntyped(item fields) bool { return item["kind"] == nil && item["metadata"] != nil }

func (l *listReader) addItem(item fields, line int) error {
	if !isUntyped(item) || l.head["kind"] != nil && l.head["apiVersion"] != nil {
		return l.addTyped(item, line)
	}
	if l.packer == nil {
		l.packer, _ = flate.NewWriter(&l.packed, flate.BestSpeed) // the level is valid
	}
	l.waiting++
	if err := checkCount(l.waiting); err != nil && l.play != nil {
		return err
	}
	return json.NewEncoder(l.packer).Encode(item)
}

func (l *listReader) addTyped(item fields, line int) error {
	if isUntyped(item) {
		item.set("kind", strings.TrimSuffix(l.head.text("kind"), "List"))
		item.set("apiVersion", l.head.text("apiVersion"))
	}
	return l.add(item, line)
}

// finish passes on the items that have waited. The list starts on a line.
func (l *listReader) finish(line int) error {
	if l.packer == nil {
		return nil
	}
	err := l.packer.Close()
	items := json.NewDecoder(flate.NewReader(&l.packed))
	for ; l.waiting > 0 && err == nil; l.waiting-- {
		var item fields
		if err = items.Decode(&item); err == nil {
			err = l.addTyped(item, line)
		}
	}
	return err
}
