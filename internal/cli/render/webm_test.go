//go:build snippets

package render

import (
	"fmt"
	"image/gif"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// ffmpeg itself makes the file, and its own reader finds in it what was asked for.
func TestFfmpegMakesTheWebM(t *testing.T) {
	render := func(name string) string {
		name = filepath.Join(t.TempDir(), name)
		if code, _, stderr := command(t, "", "render", "S02", "--from", "2", "--to", "3", "--width", "321", "--seconds", "0.4", "--cut", "-o", name); code != 0 {
			t.Fatalf("render = %d %s", code, stderr)
		}
		return name
	}
	// A video has the size of the same animation as a GIF, rounded up to even numbers.
	animation, err := os.Open(render("x.gif"))
	if err != nil {
		t.Fatal(err)
	}
	defer animation.Close()
	size, err := gif.DecodeConfig(animation)
	if err != nil {
		t.Fatal(err)
	}
	out, err := exec.Command("ffprobe", "-v", "error", "-show_entries", "stream=codec_name,width,height:format=duration", "-of", "csv=p=0", render("x.webm")).CombinedOutput()
	if want := fmt.Sprintf("vp9,322,%d\n0.800000\n", size.Height+size.Height%2); err != nil || string(out) != want {
		t.Errorf("ffprobe says %q %v, want %q", out, err, want)
	}
}
