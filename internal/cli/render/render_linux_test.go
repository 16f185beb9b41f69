package render

import (
	"strings"
	"testing"
)

func TestRenderReportsAFullDisk(t *testing.T) {
	const want = "informerscope: /dev/full cannot be written: no space left on device: choose another file with -o"
	code, out, stderr := command(t, "", "render", "S02", "-o", "/dev/full", "--format", "svg")
	if code == 0 || out != "" || !strings.HasPrefix(stderr, want) {
		t.Errorf("render = %d %q %q, want %q", code, out, stderr, want)
	}
}
