package input

import (
	"encoding/json"
	"io"
	"io/fs"
	"strconv"
)

// maxValue limits one object in JSON input, in bytes. The decoder holds a whole object in memory.
const maxValue = 16 << 20

// checkSize refuses a file that is larger than limit without reading it, if r knows its size.
func checkSize(r io.Reader, limit int) error {
	if file, ok := r.(fs.File); ok {
		if info, err := file.Stat(); err == nil && info.Size() > int64(limit) {
			return message("input.large", "max", strconv.Itoa(limit>>20))
		}
	}
	return nil
}

// newDecoder returns a JSON decoder that fails on a value larger than maxValue.
func newDecoder(r io.Reader) *json.Decoder {
	v := &valueReader{r: r}
	v.dec = json.NewDecoder(v)
	return v.dec
}

// valueReader limits how far dec reads beyond its last complete token.
type valueReader struct {
	r    io.Reader
	dec  *json.Decoder
	read int64
}

func (v *valueReader) Read(p []byte) (int, error) {
	room := maxValue - (v.read - v.dec.InputOffset())
	if room <= 0 {
		return 0, message("input.value", "max", strconv.Itoa(maxValue>>20))
	}
	n, err := v.r.Read(p[:min(int64(len(p)), room)])
	v.read += int64(n)
	return n, err
}
