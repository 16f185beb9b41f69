package render

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestSwapsWritesAnImageForEachComparison(t *testing.T) {
	dir := t.TempDir()
	if code, _, stderr := command(t, "", "render", "inside-the-heap", "--all", "--swaps", "-o", dir); code != 0 {
		t.Fatal(stderr)
	}
	for name, want := range map[string]int{"04-01.svg": 1, "04-02.svg": 2, "04.svg": 2} {
		svg, err := os.ReadFile(filepath.Join(dir, name))
		if got := strings.Count(string(svg), ">swap<"); got != want {
			t.Errorf("%s lists %d swaps, want %d: %v", name, got, want, err)
		}
	}
	if code, _, stderr := command(t, "", "render", "inside-the-heap", "--swaps", "-o", "-"); code == 0 || !strings.Contains(stderr, "add --all") {
		t.Errorf("without --all: exit code %d, %s", code, stderr)
	}
}
