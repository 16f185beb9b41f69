package scenarios

import (
	"os"
	"strings"
	"testing"
)

func TestTheControlLoopReferenceExamplePasses(t *testing.T) {
	page, err := os.ReadFile("../docs/reference/control-loop-language.md")
	if err != nil {
		t.Fatal(err)
	}
	_, text, _ := strings.Cut(string(page), "```iq\n")
	text, _, _ = strings.Cut(text, "```")
	l, err := Parse("loop.iq", text)
	if err != nil {
		t.Fatal(err)
	}
	for _, bad := range l.Check() {
		t.Error(bad)
	}
}
