package main

import (
	"encoding/binary"
	"slices"
)

// addStart returns a module that runs f when it is instantiated. The other functions keep their numbers.
func addStart(wasm []byte, f function) ([]byte, error) {
	imports, ok := countImports(wasm)
	if _, _, hasStart := findSection(wasm, startSection); hasStart || !ok {
		return nil, errLayout
	}
	wasm, signature, err := appendItem(wasm, typeSection, []byte{typeFunction, 0, 0})
	if err != nil {
		return nil, err
	}
	wasm, _, err = appendItem(wasm, functionSection, binary.AppendUvarint(nil, signature))
	if err != nil {
		return nil, err
	}
	wasm, index, err := appendItem(wasm, codeSection, appendSized(nil, f.encode()))
	if err != nil {
		return nil, err
	}
	_, next, found := findSection(wasm, elementSection)
	if !found {
		return nil, errLayout
	}
	start := appendSized([]byte{startSection}, binary.AppendUvarint(nil, imports+index))
	return slices.Insert(wasm, next-1, start...), nil
}

// countImports returns the number of imports. It fails unless all of them are functions.
func countImports(wasm []byte) (count uint64, ok bool) {
	var d decoder
	d.rest, _, _ = findSection(wasm, importSection)
	count = uint64(d.unsigned())
	for range count {
		d.bytes(d.unsigned()) // the module
		d.bytes(d.unsigned()) // the name
		if kind := d.unsigned(); kind != 0 || d.failed {
			return 0, false
		}
		d.unsigned() // the type
	}
	return count, !d.failed
}

// appendItem returns a module with one more item in a section, and the index of that item.
func appendItem(wasm []byte, section byte, item []byte) (out []byte, index uint64, err error) {
	out, err = rewriteSection(wasm, section, func(body []byte) ([]byte, error) {
		d := decoder{rest: body}
		index = uint64(d.unsigned())
		return slices.Concat(binary.AppendUvarint(nil, index+1), d.rest, item), nil
	})
	return out, index, err
}
