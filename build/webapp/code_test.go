package main

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

func TestOnlyForwardJumpsBecomeDirect(t *testing.T) {
	// No variables, a loop, three blocks, and a table that leads to the end of block N.
	const start = "\x00\x03\x40\x02\x40\x02\x40\x02\x40\x20\x00\x0e\x02\x00\x01\x02\x0b"
	const end = "\x0b\x0b\x0b\x0b"
	const forward, backward = "\x41\x02\x21\x00\x0c\x02", "\x41\x00\x21\x00\x0c\x02"
	for name, c := range map[string]struct{ code, want string }{
		"forward":                   {forward, "\x0c\x01"},
		"conditional":               {"\x04\x40\x41\x01\x21\x00\x0c\x03\x0b", "\x0d\x00"},
		"backward":                  {backward, backward},
		"the number is read":        {forward + "\x20\x00", forward + "\x20\x00"},
		"a jump reuses that number": {forward + "\x0d\x02", forward + "\x0d\x02"},
	} {
		f, ok := decodeFunction([]byte(start+c.code+end), 1)
		f.jumpDirectly()
		f.joinBranches()
		if got := string(f.encode()); !ok || got != start+c.want+end {
			t.Errorf("%s: got %x, want %x", name, got, start+c.want+end)
		}
	}
}

func TestOnlyBranchesToTheExitBecomeReturns(t *testing.T) {
	const start, end = "\x00\x02\x40\x02\x40", "\x0b\x0b\x41\x01\x0b" // two blocks, and then the result 1
	const twoOuterBlocks = "\x0d\x01\x0b\x0b\x02\x40\x02\x40"
	for code, want := range map[string]string{"\x0d\x01": "\x04\x40\x41\x01\x0f\x0b", "\x0d\x00": "\x0d\x00", twoOuterBlocks: twoOuterBlocks} {
		f, _ := decodeFunction([]byte(start+code+end), 1)
		f.returnDirectly()
		if got := string(f.encode()); got != start+want+end {
			t.Errorf("%x became %x, want %x", code, got, start+want+end)
		}
	}
}

func TestOnlyAnAddressGivesItsConstantToAnOffset(t *testing.T) {
	const plus8, minus8 = "\xad\x42\x08\x7c\xa7", "\xad\x42\x78\x7c\xa7"
	for name, c := range map[string]struct{ code, want string }{
		"load":             {plus8 + "\x29\x03\x7f", "\x29\x03\x87\x01"},
		"store":            {plus8 + "\x20\x01\x29\x03\x00\x37\x03\x00", "\x20\x01\x29\x03\x00\x37\x03\x08"},
		"negative":         {code: minus8 + "\x29\x03\x00"},
		"the stored value": {code: plus8 + "\x36\x02\x00"},
		"another store":    {code: plus8 + "\x20\x01\x20\x02\x37\x03\x00"},
		"also kept":        {code: plus8 + "\x22\x01\x29\x03\x00"},
	} {
		f, _ := decodeFunction([]byte("\x00"+c.code), 1)
		f.foldOffsets()
		if got, want := string(f.encode()[1:]), cmp.Or(c.want, c.code); got != want {
			t.Errorf("%s: got %x, want %x", name, got, want)
		}
	}
}

func TestUnknownAndTruncatedInstructionsAreRejected(t *testing.T) {
	for _, code := range []string{"\xfd\x00", "\xfc\x08", "\x42\x80", "\x0e\x7f\x00", "\x44\x00"} {
		if _, ok := decodeFunction([]byte("\x00"+code), 1); ok {
			t.Errorf("%x was accepted", code)
		}
	}
}

// buildFlow returns the program in testdata/flow, as the linker writes it.
func buildFlow(t *testing.T) []byte {
	t.Helper()
	if testing.Short() {
		t.Skip("compiles the runtime to WebAssembly")
	}
	file := filepath.Join(t.TempDir(), "flow.wasm")
	if _, err := runGo(t.Context(), []string{"GOOS=js", "GOARCH=wasm"}, "build", "-o", file, "./testdata/flow"); err != nil {
		t.Fatal(err)
	}
	original, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return original
}

func TestASimplifiedProgramBehavesTheSame(t *testing.T) {
	original, file := buildFlow(t), filepath.Join(t.TempDir(), "flow.wasm")
	simplified, err := simplifyCode(original)
	if err != nil || len(simplified) >= len(original) {
		t.Fatalf("%d bytes became %d: %v", len(original), len(simplified), err)
	}
	for _, program := range [][]byte{original, simplified, shrink(original)} {
		if err := write(file, program); err != nil {
			t.Fatal(err)
		}
		const want = "0 600 8 1200 -1 line 41\n"
		out, err := exec.Command("../../tools/node-exec", file).CombinedOutput()
		if err != nil || string(out) != want {
			t.Errorf("the program of %d bytes printed %q, want %q: %v", len(program), out, want, err)
		}
	}
}
