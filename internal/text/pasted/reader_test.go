package pasted

import (
	"io"
	"strings"
	"testing"
	"testing/iotest"
)

// FuzzLinesKeepTheirNumbers checks that each unindented line of a block comes from the line of the text that has its number.
func FuzzLinesKeepTheirNumbers(f *testing.F) {
	f.Add("See:\n> ```\n> $ kubectl get\n> \x1b[36mapiVersion\x1b[0m: v1\nWarning: old\n> kind: |\n>   ...\n>\n> ```\n")
	f.Add("{\n  \"apiVersion\": 1,\n  ...\n}me@host:~$ \n# cat\n---\nitems:\n- a: b\n\u00a0 c: d\nName:  x\n")
	f.Fuzz(func(t *testing.T, text string) {
		typed := strings.Split(Uncolour(text), "\n")
		r := NewReader(iotest.OneByteReader(strings.NewReader(text)), func(Gap) {})
		for first, _, err := r.Next(); err == nil; first, _, err = r.Next() {
			block, _ := io.ReadAll(r)
			if strings.Contains(text, "\r") { // it can end a line too
				continue
			}
			for i, line := range strings.Split(strings.TrimSuffix(string(block), "\n"), "\n") {
				if line == Comment || strings.HasPrefix(line, " ") || strings.Contains(text, ":\u00a0") {
					continue
				}
				if from := typed[first-1+i]; !strings.Contains(from, strings.TrimSpace(line)) {
					t.Fatalf("line %d is %q, but was %q", first+i, line, from)
				}
			}
		}
	})
}
