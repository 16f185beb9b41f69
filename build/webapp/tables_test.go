package main

import (
	"bytes"
	"errors"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/site/apparchive"
)

func TestPackedTablesAreSmallerAndRestoredExactly(t *testing.T) {
	original := buildFlow(t)
	merged, mergeErr := mergeSegments(original)
	packed, packErr := packTables(original)
	before, after := filepath.Join(t.TempDir(), "before.wasm"), filepath.Join(t.TempDir(), "after.wasm")
	if err := errors.Join(mergeErr, packErr, write(before, original), write(after, packed)); err != nil {
		t.Fatal(err)
	}
	out, err := exec.Command("node", "testdata/memory.mjs", before, after).CombinedOutput()
	if hashes := strings.Fields(string(out)); err != nil || len(hashes) != 2 || hashes[0] != hashes[1] {
		t.Errorf("want two equal hashes of the memory, got %v:\n%s", err, out)
	}
	if len(packed) > len(merged)*90/100 {
		t.Errorf("%d bytes became %d, want 10%% fewer without the buckets", len(merged), len(packed))
	}
	if was, got := len(apparchive.Gzip(merged)), len(apparchive.Gzip(packed)); got > was*97/100 {
		t.Errorf("%d gzipped bytes became %d, want 3%% fewer", was, got)
	}
	if _, err := packTables(packed); err == nil {
		t.Error("a program was packed twice")
	}
}

func TestUnknownTablesAreRejected(t *testing.T) {
	original := buildFlow(t)
	const topByte = wordSize - 1
	for name, change := range map[string]func(header, index []byte){
		"another version":          func(header, _ []byte) { header[0]++ },
		"too many functions":       func(header, _ []byte) { header[headerCount+topByte] = 0x7f },
		"a record is out of range": func(_, index []byte) { index[wordSize+topByte] = 0x7f },
		"a word looks packed":      func(_, index []byte) { index[topByte] = firstTag },
	} {
		changed, err := rewriteMemory(original, func(memory []byte) error {
			found, ok := findTables(memory)
			if !ok {
				return errLayout
			}
			change(memory[bytes.Index(memory, []byte(tablesMagic)):], memory[found.start:])
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := packTables(changed); !errors.Is(err, errLayout) {
			t.Errorf("%s: got %v, want %v", name, err, errLayout)
		}
	}
}
