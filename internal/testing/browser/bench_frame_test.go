//go:build browser && bench

package browser

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"
)

const framesPage = `<!doctype html><link rel="icon" href="data:,"><link rel="stylesheet" href="/web/app/app.css">
<style>
	#stage, #plain { position: absolute; left: 0; top: 0; width: 1160px; height: 600px; }
	.App #plain, .Canvas #stage { visibility: hidden; }
</style>
<div id="stage"></div><div><canvas id="plain" width="1160" height="600"></canvas></div>
<script src="/web/dist/wasm_exec.js"></script><script src="/frames.js"></script>`

// openFrames builds testdata/frames as the web app is built, and opens it.
func openFrames(t *testing.T) *Page {
	t.Helper()
	const program = "internal/testing/browser/testdata/frames"
	build := exec.Command("go", "run", "./build/webapp", "-program", program)
	build.Dir = Root(t)
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	site := Serve(t)
	serve := func(path, contentType, file string) {
		data, err := os.ReadFile(filepath.Join(Root(t), file))
		if err != nil {
			t.Fatal(err)
		}
		site.File(path, http.StatusOK, contentType, string(data))
	}
	serve("/frames.wasm", "application/wasm", ".bin/webapp/programs/frames")
	serve("/frames.js", "text/javascript", program+"/frames.js")
	p := Open(t, site.Page("/frames", framesPage), Options{Width: 1160, Height: 600, DPR: 1})
	p.Wait("window.loadScene && meter.draws > 0")
	return p
}

// frameCost plays the chosen scene once, and returns the main thread's CPU time for a frame, ms.
func frameCost(p *Page, painter string) float64 {
	const atOnce = 30 // an emulated GPU can be too slow to finish in one call
	frames := 4 * atOnce
	if painter == "Canvas" { // its frames are independent, so a sample is enough
		frames = atOnce
	}
	Eval[bool](p, fmt.Sprintf("play(%q, 0, 1, %d)", painter, frames)) // the jump back to the start is no frame of the scene
	var took time.Duration
	draws := p.Meter().Draws
	for from := 0; from < frames; from += atOnce {
		before := p.Busy()
		Eval[bool](p, fmt.Sprintf("play(%q, %d, %d, %d)", painter, from, from+atOnce, frames))
		took += p.Busy() - before
	}
	if painted := p.Meter().Draws - draws; painter == "App" && painted < frames {
		p.T.Fatalf("the app painted %d of %d frames", painted, frames)
	}
	return took.Seconds() * 1000 / float64(frames)
}

func TestFrameCost(t *testing.T) {
	const rounds = 3
	p := openFrames(t)
	for _, c := range []struct {
		name     string
		size     int
		turnover bool
	}{{"dots", 8, false}, {"dots-turnover", 8, true}, {"tagged-turnover", 24, true}} {
		Eval[bool](p, fmt.Sprintf("choose(%d, %t)", c.size, c.turnover))
		frameCost(p, "App") // the first round lets the browser optimize both programs
		painted := p.Shot("frames-app-" + c.name)
		frameCost(p, "Canvas")
		const edgeTolerance = 128 // the painters smooth edges differently
		if n := differingPixels(painted, p.Shot("frames-canvas-"+c.name), painted.Bounds(), edgeTolerance); n > 2000 {
			t.Errorf("%s: the two pictures differ in %d pixels", c.name, n)
		}
		var ratios []float64
		for range rounds {
			app, plain := frameCost(p, "App"), frameCost(p, "Canvas")
			t.Logf("%s: the app takes %.2f ms, Canvas 2D %.2f ms, ratio %.2f", c.name, app, plain, app/plain)
			ratios = append(ratios, app/plain)
		}
		slices.Sort(ratios)
		if median := ratios[rounds/2]; median > 1 {
			t.Errorf("%s: a frame costs %.2f times as much as with Canvas 2D, want at most 1", c.name, median)
		}
	}
}
