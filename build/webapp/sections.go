package main

import (
	"encoding/binary"
	"errors"
	"slices"
)

// Constants of the WebAssembly binary format.
const (
	wasmHeaderSize   = 8
	typeSection      = 1
	importSection    = 2
	functionSection  = 3
	startSection     = 8
	elementSection   = 9
	codeSection      = 10
	dataSection      = 11
	dataCountSection = 12
)

var errLayout = errors.New("unexpected WebAssembly layout")

// findSection returns the content of a module's section, and the offset of its size.
func findSection(wasm []byte, id byte) (body []byte, offset int, found bool) {
	for at := wasmHeaderSize; at < len(wasm); {
		body, rest, ok := cutSized(wasm[at+1:])
		if !ok || wasm[at] == id {
			return body, at + 1, ok
		}
		at = len(wasm) - len(rest)
	}
	return nil, 0, false
}

// rewriteSection returns a copy of a module in which rewrite has replaced the content of a section.
func rewriteSection(wasm []byte, id byte, rewrite func(body []byte) ([]byte, error)) ([]byte, error) {
	body, offset, found := findSection(wasm, id)
	if !found {
		return nil, errLayout
	}
	body, err := rewrite(body)
	if err != nil {
		return nil, err
	}
	_, rest, _ := cutSized(wasm[offset:])
	return slices.Concat(wasm[:offset], appendSized(nil, body), rest), nil
}

// cutSized splits b after a byte string that is prefixed with its length.
func cutSized(b []byte) (data, rest []byte, ok bool) {
	size, n := binary.Uvarint(b)
	if n <= 0 || size > uint64(len(b)-n) {
		return nil, nil, false
	}
	return b[n:][:size], b[n:][size:], true
}

func appendSized(out, data []byte) []byte {
	return append(binary.AppendUvarint(out, uint64(len(data))), data...)
}
