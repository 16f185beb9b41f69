//go:build browser && bench

package browser

import (
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
)

// waitLong is Wait for work that can take minutes on a busy machine.
func waitLong(p *Page, condition string) {
	for end := time.Now().Add(2 * time.Minute); !Eval[bool](p, "!!("+condition+")") && time.Now().Before(end); {
		time.Sleep(200 * time.Millisecond)
	}
	p.Wait(condition)
}

// openLive shows a cluster in Live and sends it 30 changes.
func openLive(t *testing.T, pods int) (*Page, *podCluster) {
	c := &podCluster{pods: pods, changes: make(chan int, 100)}
	c.rv.Store(48_213_000)
	p := Open(t, c.serve(t, os.Getenv("INFORMERSCOPE_BINARY"))+"#p=live", Options{Width: 1280, Height: 800}).Ready()
	waitLong(p, fmt.Sprintf(`document.querySelector('.kick')?.textContent.includes('%d objects')`, pods))
	openDetails(p)
	for i := range 30 {
		c.changes <- i * i % 13
	}
	p.Wait(`document.querySelector('.side').textContent.includes('48213030')`)
	return p, c
}

// Set SHOTS to a directory to keep the screenshots.
func TestLiveFitsEveryScreen(t *testing.T) {
	for _, pods := range []int{20, 2_000, 50_000} {
		t.Run(fmt.Sprint(pods), func(t *testing.T) {
			p, c := openLive(t, pods)
			has(p, "[data-role=own-controller]", "informerscope run -- make run")
			knob(p, "workers", "4")
			for _, view := range []struct {
				Options
				link string
			}{
				{Options{Width: 1280, Height: 800}, "lang=en"},
				{Options{Width: 1366, Height: 650, Dark: true}, "lang=zh&view=" + map[int]string{20: "store", 2_000: "workqueue", 50_000: "all"}[pods]},
				{Options{Width: 640, Height: 360}, "lang=en"},
				{Options{Width: 390, Height: 844, Dark: true}, "lang=zh"},
			} {
				p.Emulate(view.Options)
				Eval[bool](p, `(location.hash = '#p=live&`+view.link+`', true)`)
				for i := range 20 {
					c.changes <- i % 10
					time.Sleep(50 * time.Millisecond)
				}
				p.Wait(`document.documentElement.scrollWidth <= innerWidth`)
				p.Shot(fmt.Sprintf("live-%d-%dx%d", pods, view.Width, view.Height))
			}
		})
	}
}

// For each change of the headline, this counts the animation frames to the nearest WebGL draw call.
func TestLiveDiagramIsPaintedWithTheHeadline(t *testing.T) {
	p, c := openLive(t, 2_000)
	p.Emulate(Options{Width: 1280, Height: 800, DPR: 1, ReducedMotion: true}) // or every frame would be painted
	go func() {                                                               // the headline changes only with the cluster
		for i := 0; t.Context().Err() == nil; i++ {
			select {
			case c.changes <- i % 100:
			default:
			}
			time.Sleep(200 * time.Millisecond)
		}
	}()
	p.Wait(`document.querySelector('#stage canvas') && !document.querySelector('#stage svg')`)
	Eval[bool](p, fmt.Sprintf(`(() => {
		const gl = WebGL2RenderingContext.prototype, draw = gl.drawElements, read = () => document.querySelector(%q).textContent;
		let frame = 0, text = read();
		window.drawn = []; window.changed = [];
		gl.drawElements = function (...args) { drawn.push(document.timeline.currentTime); return draw.apply(this, args) };
		window.times = [];
		const tick = () => {
			times.push(document.timeline.currentTime);
			if (text != read()) { text = read(); changed.push(frame) }
			frame++; requestAnimationFrame(tick);
		};
		requestAnimationFrame(tick);
		return true })()`, headline))
	waitLong(p, `changed.length > 21`)
	lags := Eval[[]int](p, `changed.slice(1, 21).map(c => drawn.map(d => times.findIndex(t => t >= d) - c).sort((a, b) => Math.abs(a) - Math.abs(b))[0])`)
	t.Logf("frames by which the diagram followed the headline: %v", lags)
	for _, lag := range lags {
		if lag > 0 {
			t.Fatal("a headline was shown before its diagram")
		}
	}
}

func TestLargeKubectlListOpens(t *testing.T) {
	for _, c := range []struct {
		pods, padding int
		want          string
	}{{7_000, 8_000, "the controller is simulated"}, {50_000, 100, "the controller is simulated"}, {50_001, 0, "50000"}} {
		t.Run(fmt.Sprint(c.pods), func(t *testing.T) {
			p := Open(t, Serve(t).URL+"/#p=play", Options{Width: 1280, Height: 800, ReducedMotion: true}).Ready()
			p.Wait(`document.querySelector('[data-act=add]')`)
			busy := p.Busy()
			size := Eval[int](p, fmt.Sprintf(`(() => {
				const items = Array.from({length: %d}, (_, i) => ({apiVersion: 'v1', kind: 'Pod', spec: {nodeName: 'node-' + i %% 500, text: 'x'.repeat(%d)},
					metadata: {name: 'checkout-7d9f8c6b5-' + i, namespace: 'shop', resourceVersion: String(i + 1)}}));
				const file = new File([JSON.stringify({apiVersion: 'v1', items, kind: 'List'})], 'pods.json'), dataTransfer = new DataTransfer();
				dataTransfer.items.add(file);
				document.body.dispatchEvent(new DragEvent('drop', {dataTransfer, bubbles: true, cancelable: true}));
				return file.size })()`, c.pods, c.padding))
			p.openDiagram()
			waitLong(p, fmt.Sprintf(`document.body.innerText.includes(%q)`, c.want))
			t.Logf("%d bytes took %v of CPU time on the main thread", size, p.Busy()-busy)
			if c.pods <= 50_000 {
				p.Click("trace-steps")
				waitLong(p, `location.hash.includes('step=')`)
				p.Key(kb.Home)
				busy = p.Busy()
				for step := 1; step <= 14; step++ { // until the list is in the store
					p.Click("step")
					waitLong(p, fmt.Sprintf(`location.hash.includes('step=%d')`, step))
				}
				t.Logf("14 steps took %v", p.Busy()-busy)
			}
			p.Shot(fmt.Sprint("import-", c.pods))
		})
	}
}
