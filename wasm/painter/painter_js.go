package painter

import (
	"errors"
	"image"
	"math"
	"syscall/js"

	"github.com/hajimehoshi/ebiten/v2"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/ui/app"
)

// Painter paints lists of shapes in a stage. Its methods belong to the page's one thread.
type Painter struct {
	host *host

	frame diagram.Frame
	view  view // in CSS pixels

	atlas           *atlas
	layers          *layers // nil if nothing can be reused
	resting, screen target

	ready bool // fonts are there
	lost  bool
	onEnd []func()
	waits []func() // for the picture to stand
}

var painter *Painter // Ebitengine runs once in a page

// Start hosts Ebitengine in stage and returns its painter; nothing is painted before ShowFrame.
// The error says that the browser has no WebGL 2, cannot read a canvas, or that its context was lost before.
// A later call moves the picture to another stage.
func Start(stage js.Value) (*Painter, error) {
	if painter != nil {
		if painter.lost {
			return nil, errLost
		}
		painter.host.move(stage)
		painter.repaint()
		return painter, nil
	}
	usable := false
	if app.Try(func() { usable = hasWebGL() && canReadCanvas() }); !usable {
		return nil, errors.New("graph: this browser has no WebGL 2, or does not let the page read a canvas")
	}
	p := &Painter{}
	h, err := newHost(stage, p)
	if err != nil {
		return nil, err
	}
	p.host, painter = h, p
	loadFonts(func() {
		p.ready = true
		if p.atlas != nil {
			p.atlas.reset()
			p.layers = nil
		}
		p.repaint()
	})
	h.run()
	return p, nil
}

var errLost = errors.New("graph: the WebGL context was lost; reload the page to paint again")

// ShowFrame paints pal.Suit(f.Shapes) once, in the colours of pal: a point x of a shape stands at
// x*scale+dx CSS pixels from the stage's left side, y likewise from its top. The shapes must not be
// changed until the next call. It reads the resting shapes only if they can have changed.
func (p *Painter) ShowFrame(f diagram.Frame, pal draw.Palette, scale, dx, dy float64) {
	p.frame = f
	p.view = view{pal: pal, scale: scale, dx: dx, dy: dy}
	p.repaint()
}

// OnLost has f called once the WebGL context is lost, which browsers do when a page has
// more than about 16 of them; the stage should show a still from then on.
func (p *Painter) OnLost(f func()) {
	if p.lost {
		f()
		return
	}
	p.onEnd = append(p.onEnd, f)
}

// Painted has f called once the picture that was shown last stands on the screen: the commands were given, and the
// graphics processor has done them, which the first time takes a while. Where nothing is painted any more it is called, too.
func (p *Painter) Painted(f func()) {
	p.waits = append(p.waits, f)
	if p.lost {
		p.stood()
		return
	}
	p.repaint()
}

func (p *Painter) stood() {
	waits := p.waits
	p.waits = nil
	for _, f := range waits {
		f()
	}
}

func (p *Painter) lose() {
	if p.lost {
		return
	}
	p.lost = true
	p.host.remove()
	defer p.stood()
	for _, f := range p.onEnd {
		f()
	}
}

func (p *Painter) repaint() {
	if p.ready && !p.lost {
		//lint:ignore SA1019 the one way that gave 0 redraws while idle (measured; SetScreenClearedEveryFrame drew on)
		ebiten.ScheduleFrame()
	}
}

// Update implements ebiten.Game. All change comes through ShowFrame.
func (p *Painter) Update() error { return nil }

// Layout implements ebiten.Game.
func (p *Painter) Layout(int, int) (int, int) { return p.host.wPx, p.host.hPx }

// DrawFinalScreen implements ebiten.FinalScreenDrawer: the picture has the canvas' own
// pixels, so it is copied without a filter.
func (p *Painter) DrawFinalScreen(screen ebiten.FinalScreen, offscreen *ebiten.Image, _ ebiten.GeoM) {
	opts := &ebiten.DrawImageOptions{Blend: ebiten.BlendCopy}
	// Ebitengine rounds its screen up and the canvas down (see measure). They share their bottom edge.
	opts.GeoM.Translate(0, float64(screen.Bounds().Dy()-offscreen.Bounds().Dy()))
	screen.DrawImage(offscreen, opts)
}

// Draw implements ebiten.Game.
func (p *Painter) Draw(screen *ebiten.Image) {
	if !p.ready {
		return
	}
	if p.atlas == nil {
		side := atlasMin
		if p.host.ratio > 1 {
			side *= 2
		}
		p.atlas = newAtlas(side)
	}
	canvas := screen.Bounds()
	p.resize(canvas)
	p.build(canvas)
	p.atlas.upload()
	p.resting.atlas = p.atlas.image
	p.layers.repair(&p.resting)
	screen.DrawImage(p.resting.image, &ebiten.DrawImageOptions{Blend: ebiten.BlendCopy})
	p.screen.image, p.screen.atlas = screen, p.atlas.image
	p.screen.draw(canvas, p.layers.passing)
	if len(p.waits) > 0 && len(p.frame.Shapes) > 0 {
		p.host.done(p.stood)
	}
}

// resize gives the resting layer the size of the canvas.
func (p *Painter) resize(canvas image.Rectangle) {
	if old := p.resting.image; old != nil {
		if old.Bounds() == canvas {
			return
		}
		old.Deallocate()
	}
	p.resting.image = ebiten.NewImageWithOptions(canvas, &ebiten.NewImageOptions{Unmanaged: true})
	p.layers = nil
}

// build brings the layers up to date. A full atlas is emptied, and grows if this frame alone fills it.
func (p *Painter) build(canvas image.Rectangle) {
	v, ratio := p.view, p.host.ratio
	v.scale, v.dx, v.dy = v.scale*ratio, v.dx*ratio, v.dy*ratio
	for emptied := false; ; emptied = true {
		if emptied || p.layers == nil || p.layers.cutter.view != v {
			p.layers = newLayers(v, canvas, p.atlas.find)
		}
		p.layers.show(p.frame)
		switch {
		case !p.atlas.full:
			return
		case !emptied:
			p.atlas.reset()
		case p.atlas.side*2 > atlasMax:
			return // the atlas stays full, so the next frame tries the missing labels again
		default:
			p.atlas.close()
			p.atlas = newAtlas(p.atlas.side * 2)
		}
	}
}

// fontWait is how long the first picture waits for the page's fonts, in milliseconds.
const fontWait = 1500

// loadFonts calls done when the stage's fonts are loaded, or after fontWait, and once more
// when they come later.
func loadFonts(done func()) {
	fonts := js.Global().Get("document").Get("fonts")
	if !fonts.Truthy() {
		done()
		return
	}
	all := js.Global().Get("Array").New()
	for _, f := range []string{"400 16px 'Source Sans 3'", "700 16px 'Source Sans 3'", "400 16px 'Source Code Pro'", "700 16px 'Source Code Pro'"} {
		all.Call("push", fonts.Call("load", f))
	}
	late := js.Global().Call("setTimeout", js.FuncOf(func(js.Value, []js.Value) any { done(); return nil }), fontWait)
	loaded := js.FuncOf(func(js.Value, []js.Value) any {
		js.Global().Call("clearTimeout", late)
		done()
		return nil
	})
	js.Global().Get("Promise").Call("all", all).Call("then", loaded, loaded)
}

func hasWebGL() bool {
	c := js.Global().Get("document").Call("createElement", "canvas")
	gl := c.Call("getContext", "webgl2")
	if !gl.Truthy() {
		return false
	}
	if ext := gl.Call("getExtension", "WEBGL_lose_context"); ext.Truthy() {
		ext.Call("loseContext") // gives the context back at once
	}
	return true
}

// canReadCanvas reports whether the page can read back what it has drawn, as the atlas does with its
// labels. A setting against fingerprinting returns white or random pixels instead.
func canReadCanvas() bool {
	const side, tolerance = 8, 8 // some browsers add a little noise
	ctx := js.Global().Get("document").Call("createElement", "canvas").Call("getContext", "2d", map[string]any{"willReadFrequently": true})
	ctx.Call("fillRect", 0, 0, side, side/2)
	rgba := make([]byte, 4*side*side)
	js.CopyBytesToGo(rgba, ctx.Call("getImageData", 0, 0, side, side).Get("data"))
	for i := 3; i < len(rgba); i += 4 {
		drawn := 0
		if i < len(rgba)/2 {
			drawn = 255
		}
		if noise := int(rgba[i]) - drawn; max(noise, -noise) > tolerance {
			return false
		}
	}
	return true
}

// pixels returns how many whole device pixels fit in css CSS pixels.
func pixels(css, ratio float64) int { return max(int(math.Floor(css*ratio+0.01)), 1) }
