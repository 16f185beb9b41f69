package input

import (
	"bytes"
	"io"
)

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
