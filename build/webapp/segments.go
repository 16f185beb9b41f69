package main

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"slices"
)

// maxGap is the longest run of zero bytes that is stored instead of starting a new data segment.
const maxGap = 256

// mergeSegments returns an equivalent module with fewer data segments. The linker starts a segment
// after every few zero bytes, but the zeros compress much better than the segments' addresses.
func mergeSegments(wasm []byte) ([]byte, error) {
	return rewriteMemory(wasm, func([]byte) error { return nil })
}

// rewriteMemory returns a copy of a module in which edit has changed the initial memory.
func rewriteMemory(wasm []byte, edit func(memory []byte) error) ([]byte, error) {
	if _, _, counted := findSection(wasm, dataCountSection); counted {
		return nil, errLayout
	}
	return rewriteSection(wasm, dataSection, func(body []byte) ([]byte, error) {
		memory, err := decodeMemory(body)
		if err != nil {
			return nil, err
		}
		if err := edit(memory); err != nil {
			return nil, err
		}
		return encodeMemory(memory), nil
	})
}

type segment struct {
	address int
	data    []byte
}

// parseData returns the segments of a data section, sorted by address.
func parseData(body []byte) ([]segment, error) {
	count, n := binary.Uvarint(body)
	if n <= 0 {
		return nil, errLayout
	}
	var segments []segment
	for body = body[n:]; count > 0; count-- {
		operand, isConstant := bytes.CutPrefix(body, []byte{0, opI32Const})
		address, n := binary.Uvarint(operand)
		if !isConstant || n <= 0 || n == len(operand) || operand[n] != opEnd {
			return nil, errLayout
		}
		data, rest, ok := cutSized(operand[n+1:])
		if !ok {
			return nil, errLayout
		}
		segments, body = append(segments, segment{int(address), data}), rest
	}
	slices.SortFunc(segments, func(a, b segment) int { return cmp.Compare(a.address, b.address) })
	return segments, nil
}

// decodeMemory returns the memory that a data section describes. It rejects segments that overlap.
func decodeMemory(body []byte) ([]byte, error) {
	segments, err := parseData(body)
	if err != nil {
		return nil, err
	}
	var memory []byte
	for _, s := range segments {
		if s.address < len(memory) {
			return nil, errLayout
		}
		memory = append(memory, make([]byte, s.address-len(memory))...)
		memory = append(memory, s.data...)
	}
	return memory, nil
}

// encodeMemory returns a data section that leaves out the long runs of zeros.
func encodeMemory(memory []byte) []byte {
	var segments []segment
	gap := make([]byte, maxGap+1)
	rest := bytes.TrimLeft(memory, "\x00")
	for len(rest) > 0 {
		data, after, _ := bytes.Cut(rest, gap)
		segments = append(segments, segment{len(memory) - len(rest), data})
		rest = bytes.TrimLeft(after, "\x00")
	}
	out := binary.AppendUvarint(nil, uint64(len(segments)))
	for _, s := range segments {
		header := slices.Concat([]byte{0}, constant(s.address).encoded, []byte{opEnd})
		out = appendSized(append(out, header...), s.data)
	}
	return out
}
