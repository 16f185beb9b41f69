package blocking

import (
	"bytes"
	"compress/flate"
	"io"
)

const (
	blockSize    = 32 << 10 // bytes, at least
	plainBlocks  = 32       // are not compressed, so that small inputs need no compressor
	cachedBlocks = 64
)

// store keeps byte strings in compressed blocks. The zero value is empty.
type store struct {
	blocks [][]byte
	open   []byte // the next block
	writer *flate.Writer
	reader io.ReadCloser
	cache  [cachedBlocks]struct {
		block int32
		data  bytes.Buffer
	}
}

// span locates a byte string in a store.
type span struct{ block, from, to int32 }

func (s *store) add(data []byte) span {
	at := span{int32(len(s.blocks)), int32(len(s.open)), int32(len(s.open) + len(data))}
	s.open = append(s.open, data...)
	if len(s.open) >= blockSize {
		s.blocks = append(s.blocks, bytes.Clone(s.pack()))
		s.open = s.open[:0]
	}
	return at
}

// pack returns the open block as it is stored. Compressing into memory cannot fail.
func (s *store) pack() []byte {
	if len(s.blocks) < plainBlocks {
		return s.open
	}
	if s.writer == nil {
		s.writer, _ = flate.NewWriter(nil, flate.BestSpeed)
		s.reader = flate.NewReader(bytes.NewReader(nil))
	}
	var packed bytes.Buffer
	s.writer.Reset(&packed)
	_, _ = s.writer.Write(s.open)
	_ = s.writer.Close()
	return packed.Bytes()
}

// get returns a byte string, which is valid until the next call of any method.
func (s *store) get(at span) []byte {
	switch {
	case int(at.block) == len(s.blocks):
		return s.open[at.from:at.to]
	case at.block < plainBlocks:
		return s.blocks[at.block][at.from:at.to]
	}
	slot := &s.cache[at.block%cachedBlocks]
	if slot.block != at.block {
		slot.block = at.block
		slot.data.Reset()
		_ = s.reader.(flate.Resetter).Reset(bytes.NewReader(s.blocks[at.block]), nil)
		_, _ = slot.data.ReadFrom(s.reader) // pack wrote it
	}
	return slot.data.Bytes()[at.from:at.to]
}
