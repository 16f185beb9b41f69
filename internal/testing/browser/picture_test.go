//go:build browser

package browser

import (
	"hash/crc32"
	"image"
	"image/color"
	"time"
)

// minColours is the number of colours from which a canvas counts as painted. A blank canvas has
// one, and the edges of a diagram's shapes and letters have hundreds.
const minColours = 50

// canvasBox is the WebGL canvas of the page, or else of its same-origin iframe, in device pixels of the
// viewport. The box is empty until the canvas has been drawn to and has replaced the SVG.
const canvasBox = `(() => {
	const frame = window.informerscope ? null : document.querySelector('iframe'), view = frame?.contentWindow ?? window;
	const canvas = view.document.querySelector('.stage > canvas');
	if (!canvas || !view.meter.draws || view.document.querySelector('.stage > svg')) return [0, 0, 0, 0];
	const { x, y } = frame?.getBoundingClientRect() ?? { x: 0, y: 0 }, box = canvas.getBoundingClientRect();
	return [x + box.left, y + box.top, x + box.right, y + box.bottom].map((n) => Math.round(n * devicePixelRatio));
})()`

// Picture summarizes the pixels that the WebGL canvas shows. Equal pixels give equal Pictures.
type Picture struct {
	Colours    int
	Background color.RGBA // the most frequent colour
	Checksum   uint32
}

// Picture waits until a screenshot shows a diagram on the WebGL canvas.
func (p *Page) Picture() Picture {
	p.T.Helper()
	return p.PictureAfter(Picture{})
}

// PictureAfter waits until a screenshot shows a diagram other than old on the WebGL canvas.
func (p *Page) PictureAfter(old Picture) Picture {
	p.T.Helper()
	for end := time.Now().Add(patience); ; time.Sleep(pollInterval) {
		var now Picture
		box := Eval[[4]int](p, canvasBox)
		if area := image.Rect(box[0], box[1], box[2], box[3]); !area.Empty() {
			now = summarize(p.Shot("picture"), area)
		}
		if now.Colours >= minColours && now != old {
			return now
		}
		if time.Now().After(end) {
			p.T.Fatalf("browser: after %v the canvas at %v shows %+v, want at least %d colours and a change from %+v", patience, box, now, minColours, old)
		}
	}
}

func summarize(img image.Image, area image.Rectangle) Picture {
	area = area.Intersect(img.Bounds())
	var picture Picture
	var pixels []byte
	counts, most := map[color.RGBA]int{}, 0
	for y := area.Min.Y; y < area.Max.Y; y++ {
		for x := area.Min.X; x < area.Max.X; x++ {
			c := color.RGBAModel.Convert(img.At(x, y)).(color.RGBA)
			pixels = append(pixels, c.R, c.G, c.B)
			counts[c]++
			if counts[c] > most {
				most = counts[c]
				picture.Background = c
			}
		}
	}
	picture.Colours = len(counts)
	picture.Checksum = crc32.ChecksumIEEE(pixels)
	return picture
}
