package main

import "testing"

func TestMergeSegments(t *testing.T) {
	const before, after = "\x00asm\x01\x00\x00\x00\x05\x03\x01\x00\x01", "\x00\x02\x01x"
	const far = "\x00\x41\x80\x10\x0b\x01c" // at address 2048
	const split = before + "\x0b\x14\x03" + "\x00\x41\x07\x0b\x01b" + far + "\x00\x41\x04\x0b\x01a"
	const want = before + "\x0b\x11\x02" + "\x00\x41\x04\x0b\x04a\x00\x00b" + far + after
	if got, err := mergeSegments([]byte(split + after)); err != nil || string(got) != want {
		t.Errorf("mergeSegments() = %q, %v, want %q", got, err, want)
	}
	for n := range len(split) {
		if _, err := mergeSegments([]byte(split[:n])); err == nil {
			t.Errorf("a module truncated to %d bytes was accepted", n)
		}
	}
}
