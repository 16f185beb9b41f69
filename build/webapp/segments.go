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
	if _, _, counted := findSection(wasm, dataCountSection); counted {
		return nil, errLayout
	}
	return rewriteSection(wasm, dataSection, mergeData)
}

type segment struct {
	address      uint64
	header, data []byte // header holds the encoded address
}

// parseData returns the segments of a data section, sorted by address.
func parseData(body []byte) ([]segment, error) {
	count, n := binary.Uvarint(body)
	if n <= 0 {
		return nil, errLayout
	}
	var segments []segment
	for body = body[n:]; count > 0; count-- {
		operand, constant := bytes.CutPrefix(body, []byte{0, opI32Const})
		address, n := binary.Uvarint(operand)
		if !constant || n <= 0 || n == len(operand) || operand[n] != opEnd {
			return nil, errLayout
		}
		data, rest, ok := cutSized(operand[n+1:])
		if !ok {
			return nil, errLayout
		}
		segments, body = append(segments, segment{address, body[:n+3], data}), rest
	}
	slices.SortFunc(segments, func(a, b segment) int { return cmp.Compare(a.address, b.address) })
	return segments, nil
}

// mergeData joins the nearby segments of a data section. It rejects segments that overlap.
func mergeData(body []byte) ([]byte, error) {
	segments, err := parseData(body)
	if err != nil {
		return nil, err
	}
	var merged []segment
	var end uint64
	for _, s := range segments {
		if s.address < end {
			return nil, errLayout
		}
		if len(merged) == 0 || s.address-end > maxGap {
			merged, end = append(merged, segment{header: s.header}), s.address
		}
		last := &merged[len(merged)-1]
		last.data = append(append(last.data, make([]byte, s.address-end)...), s.data...)
		end = s.address + uint64(len(s.data))
	}
	out := binary.AppendUvarint(nil, uint64(len(merged)))
	// Segments that do not overlap can come in any order. With Brotli 11, the lessons program is 1% smaller in reverse.
	for _, s := range slices.Backward(merged) {
		out = appendSized(append(out, s.header...), s.data)
	}
	return out, nil
}
