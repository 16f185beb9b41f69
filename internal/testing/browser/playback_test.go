//go:build browser

package browser

import (
	"fmt"
	"image"
	"testing"
	"time"
)

// frozenFrames gives every animation frame the time in frameTime, so that a motion advances only on request.
const frozenFrames = `{
	const request = requestAnimationFrame.bind(window);
	window.frameTime = 0;
	window.requestAnimationFrame = (f) => request(() => f(frameTime));
}`

// longestMotionMs covers the four seconds of a step's trips.
const longestMotionMs = 4001

func advanceMotion(p *Page, ms int) {
	p.T.Helper()
	Eval[bool](p, fmt.Sprintf("actions.rendered().then(actions.twoFrames).then(() => { frameTime += %d; }).then(actions.twoFrames).then(() => true)", ms))
}

func TestASecondStepEndsTheMotionAndLeavesNoPixelsBehind(t *testing.T) {
	link, opts := Serve(t).URL+"/#s=first-light&predict=0&step=", Options{WebGL: true, Before: frozenFrames}
	p := Open(t, link+"1", opts).Ready()
	still := p.Picture()
	p.Click("step")
	advanceMotion(p, 150)
	p.PictureAfter(still)
	p.Click("step")
	at(p, 3, 8, "en")
	for range 3 {
		advanceMotion(p, 100)
	}
	if n := p.Meter().Pending; n == 0 || n > 2 {
		t.Errorf("%d frames are requested, want one for the motion and at most one for the painter", n)
	}
	interrupted := p.Shot("interrupted")
	advanceMotion(p, longestMotionMs)
	rests(p, "after the motion")
	retained := p.Shot("retained")

	p.Reload()
	p.Ready().Picture()
	p.Settle()
	sameCanvas(p, retained, "fresh")

	p = Open(t, link+"2", opts).Ready()
	p.Picture()
	p.Click("step")
	advanceMotion(p, 300)
	sameCanvas(p, interrupted, "uninterrupted")
}

// sameCanvas checks that the canvas looks as it does in an earlier screenshot.
func sameCanvas(p *Page, earlier image.Image, name string) {
	p.T.Helper()
	box := Eval[[4]int](p, canvasBox)
	canvas := image.Rect(box[0], box[1], box[2], box[3])
	if n := differingPixels(earlier, p.Shot(name), canvas, 1); n > 0 || canvas.Empty() {
		p.T.Errorf("%d pixels of %v differ from the %s frame", n, canvas, name)
	}
}

func TestPlayWaitsForTheLongestMotion(t *testing.T) {
	p := Open(t, Serve(t).URL+"/#s=list-or-stream&predict=0&step=6", Options{Before: frozenFrames}).Ready()
	p.Click("play")
	for _, c := range []struct{ ms, step int }{{0, 7}, {longestMotionMs - 100, 7}, {100, 8}} {
		advanceMotion(p, c.ms)
		for range 2 { // without a motion, each of these minutes would start a step
			advanceMotion(p, 0)
			p.Skip(time.Minute)
		}
		at(p, c.step, 9, "en")
	}
}

// differingPixels counts the pixels of an area in which a channel differs by more than tolerance out of 255.
func differingPixels(a, b image.Image, area image.Rectangle, tolerance uint32) (n int) {
	differ := func(p, q uint32) bool { return (max(p, q)-min(p, q))>>8 > tolerance }
	for y := area.Min.Y; y < area.Max.Y; y++ {
		for x := area.Min.X; x < area.Max.X; x++ {
			r0, g0, b0, _ := a.At(x, y).RGBA()
			r1, g1, b1, _ := b.At(x, y).RGBA()
			if differ(r0, r1) || differ(g0, g1) || differ(b0, b1) {
				n++
			}
		}
	}
	return n
}
