package hub

import (
	"bytes"
	"fmt"
	"io"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/internal/kube/objectpath"
	"github.com/informerscope/informerscope/server/gate"
)

// maxBufferedList is the size in bytes above which a list is streamed from the cached objects,
// so that serving it does not need a second copy of the cache.
const maxBufferedList = 16 << 20

// snapshot is the content of a list response.
type snapshot struct {
	objects []*Object
	rv      uint64
	form    Form
	view    string
	fields  []objectpath.Path
	masking *masking // of the fields
	heard   time.Time
}

func (s snapshot) body() *gate.Body {
	if s.view == gate.ViewCount {
		return gate.NewBody(s.count(), s.heard)
	}
	if len(s.fields) > 0 { // finding the fields is too slow to do it once more for the size
		var b listBuffer
		if s.write(&b) != nil {
			return gate.NewStreamedBody(s.write, s.heard)
		}
		return gate.NewBody(b, s.heard)
	}
	size := 256
	var item []byte
	for _, o := range s.objects {
		item = s.appendItem(item[:0], o)
		if size += len(item) + 1; size > maxBufferedList {
			return gate.NewStreamedBody(s.write, s.heard)
		}
	}
	b := bytes.NewBuffer(make([]byte, 0, size))
	_ = s.write(b) // a Buffer does not fail
	return gate.NewBody(b.Bytes(), s.heard)
}

// listBuffer is a writer that fails above maxBufferedList.
type listBuffer []byte

func (b *listBuffer) Write(p []byte) (int, error) {
	if len(*b)+len(p) > maxBufferedList {
		return 0, bytes.ErrTooLarge
	}
	*b = append(*b, p...)
	return len(p), nil
}

func (s snapshot) appendItem(b []byte, o *Object) []byte {
	if s.view == gate.ViewSummary {
		return append(b, o.summary...)
	}
	return o.listed(b, s.form)
}

func (s snapshot) write(w io.Writer) error {
	const chunk = 32 << 10
	b := fmt.Appendf(nil, `{"kind":"%sList","apiVersion":"%s","metadata":{"resourceVersion":"%d"},"items":[`, s.form.Kind, s.form.APIVersion, s.rv)
	repeated := repeatedFields{first: map[string]int{}}
	for i, o := range s.objects {
		if i > 0 {
			b = append(b, ',')
		}
		if fields := o.fields(s.fields, s.masking); fields != nil {
			b = o.appendSummary(b, repeated.shorten(i, fields))
		} else {
			b = s.appendItem(b, o)
		}
		if len(b) >= chunk {
			if _, err := w.Write(b); err != nil {
				return err
			}
			b = b[:0]
		}
	}
	_, err := w.Write(append(b, "]}"...))
	return err
}

func (s snapshot) count() []byte {
	namespaces := map[string]int{}
	for _, o := range s.objects {
		if o.Namespace != "" {
			namespaces[o.Namespace]++
		}
	}
	return encode(map[string]any{"count": len(s.objects), "resourceVersion": strconv.FormatUint(s.rv, 10), "namespaces": namespaces})
}
