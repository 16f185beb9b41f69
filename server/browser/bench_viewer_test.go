//go:build browser && bench

package browser

import (
	"net/http"
	"slices"
	"strconv"
	"testing"
	"time"
)

// viewerProbe exposes the WebAssembly memory. painted resolves after the next frame.
const viewerProbe = `;{
	const instantiate = WebAssembly.instantiateStreaming;
	WebAssembly.instantiateStreaming = (...args) => instantiate(...args).then(r => (window.wasmMemory = r.instance.exports.mem, r));
	window.painted = () => new Promise(done => requestAnimationFrame(() => setTimeout(done)));
}`

// viewerOpen measures from the drop to the painted timeline, and counts the distinct progress values.
const viewerOpen = `(async () => {
	const progress = new Set(), start = performance.now();
	await new Promise(done => {
		new MutationObserver((_, observer) => {
			progress.add(document.querySelector('progress')?.value ?? 0);
			if (document.querySelector('.v-steps li')) observer.disconnect(), setTimeout(done);
		}).observe(document.body, {subtree: true, childList: true, attributes: true});
		` + dropFile + `(recording, 'large.jsonl');
	});
	return [performance.now() - start, progress.size - 1];
})()`

// viewerSeeks clicks scattered points of the overview in one tab, and measures until the next frame is painted.
const viewerSeeks = `(async tab => {
	document.querySelectorAll('.v-tab')[tab].click();
	await painted();
	const times = [];
	for (let i = 1; i <= 40; i++) {
		const chart = document.querySelector('[data-act=seek]'), box = chart.getBoundingClientRect(), start = performance.now();
		chart.dispatchEvent(new MouseEvent('click', {bubbles: true, clientX: box.left + box.width * (i * 0.618 % 1)}));
		await painted();
		times.push(performance.now() - start);
	}
	return times;
})`

// viewerBaseline measures only JSON.parse of each line. Reading and splitting the file are not counted.
const viewerBaseline = `(() => {
	const start = performance.now();
	window.parsed = lines.map(line => JSON.parse(line));
	return performance.now() - start;
})()`

// TestBenchViewer reports the cost of a recording of 10⁶ events from 30 queues, beside its targets.
func TestBenchViewer(t *testing.T) {
	site, data := Serve(t), syntheticRecording(t, 1_000_000)
	url := site.File("/rec", http.StatusOK, "text/plain", string(data))
	for run := range 3 {
		t.Run(strconv.Itoa(run+1), func(t *testing.T) {
			p := Open(t, site.URL+"/#p=controller", Options{Before: viewerProbe})
			p.Wait(`document.querySelector('.v-start')`)
			Eval[int](p, `fetch(`+strconv.Quote(url)+`).then(r => r.blob()).then(b => (window.recording = b).size)`)
			settle(p)
			var used time.Duration
			cpu := func() float64 { // of the page's thread since the last call, in ms; other programs do not add to it
				before := used
				used = p.ran("ThreadTime")
				return (used - before).Seconds() * 1000
			}
			cpu()
			opened, openCPU := Eval[[]float64](p, viewerOpen), cpu()
			if opened[1] == 0 {
				t.Error("the viewer showed no progress")
			}
			settle(p)
			t.Logf("preparing the diagrams in the background: %.0f ms CPU", cpu())
			for i, name := range []string{"timeline", "control loop", "pipeline", "timeline, all events"} {
				if i == 3 {
					p.Click("fit")
				}
				times := Eval[[]float64](p, viewerSeeks+`(`+strconv.Itoa(i%3)+`)`)
				slices.Sort(times)
				t.Logf("seek, %s: median %.0f ms, slowest %.0f ms (target 50); mean CPU %.0f ms", name, times[len(times)/2], times[len(times)-1], cpu()/float64(len(times)))
			}
			memory := Eval[[]float64](p, `[wasmMemory.buffer.byteLength / 1e6, performance.memory.usedJSHeapSize / 1e6]`)
			t.Logf("memory: %.0f MB WebAssembly, %.0f MB JavaScript heap (target 400 in all)", memory[0], memory[1])
			Eval[int](p, `recording.text().then(text => (window.lines = text.trimEnd().split('\n')).length)`)
			cpu()
			parse, parseCPU := Eval[float64](p, viewerBaseline), cpu()
			t.Logf("CPU: open %.0f ms; JSON.parse %.0f ms; ratio %.1f", openCPU, parseCPU, openCPU/parseCPU)
			t.Logf("open %.0f MB: %.0f ms with %.0f progress updates; JSON.parse %.0f ms; ratio %.1f (target 2)", float64(len(data))/1e6, opened[0], opened[1], parse, opened[0]/parse)
		})
	}
}
