package hub

import (
	"bytes"
	"strconv"

	"github.com/informerscope/informerscope/internal/kube/objectpath"
)

// maxRememberedFields limits the bytes that a list keeps to recognise repeated fields.
const maxRememberedFields = 4 << 20

// fields returns what the paths read in the body that any client can get, or nil if there are no paths. They become
// index values on a screen and in a saved trace, so their credentials are masked for every client.
func (o *Object) fields(paths []objectpath.Path, mask *masking) []byte {
	if len(paths) == 0 {
		return nil
	}
	return objectpath.Keep(mask.object(o).body, paths...)
}

// appendSummary appends o in gate.ViewSummary, with the member "fields" unless that is nil.
func (o *Object) appendSummary(b, fields []byte) []byte {
	if fields == nil {
		return append(b, o.summary...)
	}
	b = append(b, bytes.TrimSuffix(o.summary, []byte("}"))...)
	b = append(b, `,"fields":`...)
	b = append(b, fields...)
	return append(b, '}')
}

// repeatedFields shortens a list, in which replicas have equal fields.
type repeatedFields struct {
	first map[string]int // the position of the first item with these fields
	size  int
}

// shorten returns the fields of the item at a position, or the position of an earlier item that has the same.
func (r *repeatedFields) shorten(position int, fields []byte) []byte {
	if first, ok := r.first[string(fields)]; ok {
		return strconv.AppendInt(nil, int64(first), 10)
	}
	if r.size+len(fields) <= maxRememberedFields {
		r.first[string(fields)] = position
		r.size += len(fields)
	}
	return fields
}
