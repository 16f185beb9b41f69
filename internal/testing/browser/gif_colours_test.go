//go:build browser

package browser

import (
	"encoding/base64"
	"fmt"
	"image/color"
	"image/gif"
	"strings"
	"testing"
)

// If a pale area turns white in one frame, later frames leave ghosts where they repaint it.
func TestGIFKeepsAPaleAreaApartFromWhite(t *testing.T) {
	t.Parallel()
	var svg strings.Builder
	svg.WriteString(`<svg xmlns="http://www.w3.org/2000/svg" width="100" height="100">`)
	svg.WriteString(`<rect width="100" height="100" fill="#fff"/><rect y="90" width="100" height="10" fill="#fdfbfe"/>`)
	for i := range 2000 {
		fmt.Fprintf(&svg, `<rect x="%d" y="%d" width="1" height="1" fill="#%06x"/>`, i%100, i/100, i*8387)
	}
	p := Open(t, Serve(t).Page("/gif.html", `<!doctype html><link rel="icon" href="data:,"><title>GIF</title>`), Options{})
	file := Eval[string](p, fmt.Sprintf(`import("/web/dist/film.js").then(async ({film}) => {
		const frames = [{svg: %q, ms: 100}];
		const blob = await film({kind: "gif", width: 100, height: 100, next: () => frames.pop()});
		return btoa(String.fromCharCode(...new Uint8Array(await blob.arrayBuffer())));
	})`, svg.String()+"</svg>"))
	picture, err := gif.Decode(base64.NewDecoder(base64.StdEncoding, strings.NewReader(file)))
	if err != nil {
		t.Fatal(err)
	}
	if got := picture.At(50, 95); got != (color.RGBA{0xfd, 0xfb, 0xfe, 0xff}) {
		t.Errorf("the pale area is %v", got)
	}
}
