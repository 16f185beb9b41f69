//go:build browser && bench

package browser

import (
	"slices"
	"strconv"
	"testing"
	"time"
)

// viewerProbe collects the long tasks of the page's thread. painted resolves after the next frame, and drawn after
// the view has changed and has been painted.
const viewerProbe = `;{
	window.longTasks = [];
	new PerformanceObserver(list => longTasks.push(...list.getEntries().map(e => e.duration))).observe({type: 'longtask'});
	window.painted = () => new Promise(done => requestAnimationFrame(() => setTimeout(done)));
	window.drawn = () => new Promise(done => new MutationObserver((_, observer) => (observer.disconnect(), done()))
		.observe(document.body, {subtree: true, childList: true, attributes: true})).then(painted);
	window.workerSays = new BroadcastChannel('probe');
}`

// workerProbe goes before the worker's script. It answers any message on the channel with the size of the
// WebAssembly memory, and whether a request has arrived since the last time.
const workerProbe = `{
	const instantiate = WebAssembly.instantiate, channel = new BroadcastChannel('probe');
	let memory, busy;
	WebAssembly.instantiate = (...args) => instantiate(...args).then(r => (memory = r.instance.exports.mem, r));
	addEventListener('message', () => { busy = true; });
	channel.onmessage = () => { channel.postMessage({bytes: memory.buffer.byteLength, busy}); busy = false; };
}
`

// workerIdle waits until the worker has had no request for half a second, and returns its memory in MB.
const workerIdle = `(async () => {
	for (;;) {
		await new Promise(done => setTimeout(done, 500));
		const {data} = await new Promise(done => { workerSays.onmessage = done; workerSays.postMessage(null); });
		if (!data.busy) return data.bytes / 1e6;
	}
})()`

// viewerOpen measures from the drop to the painted finding. It also returns the number of distinct progress
// values, and the longest task of the page's thread, which is 0 if none took 50 ms.
const viewerOpen = `(async () => {
	const progress = new Set(), start = performance.now();
	longTasks.length = 0;
	await new Promise(done => {
		new MutationObserver((_, observer) => {
			progress.add(document.querySelector('progress')?.value ?? 0);
			if (document.querySelector('.v-columns')) observer.disconnect(), painted().then(done);
		}).observe(document.body, {subtree: true, childList: true, attributes: true});
		` + dropFile + `(recording, 'large.jsonl');
	});
	const took = performance.now() - start;
	await painted(); // the observer reports late
	return [took, progress.size - 1, Math.max(0, ...longTasks)];
})()`

// viewerSeeks clicks a control and then scattered points of the overview, and measures until each result is painted.
const viewerSeeks = `(async control => {
	document.querySelector(control).click();
	await drawn();
	const times = [];
	for (let i = 1; i <= 40; i++) {
		const chart = document.querySelector('[data-act=seek]'), box = chart.getBoundingClientRect(), start = performance.now();
		chart.dispatchEvent(new MouseEvent('click', {bubbles: true, clientX: box.left + box.width * (i * 0.618 % 1)}));
		await drawn();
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
	site, data := serveApp(t, true), syntheticRecording(t, 1_000_000)
	site.replace("/rec", data)
	site.replace("/web/dist/diagnosis-worker.js", append([]byte(workerProbe), builtFile(t, "web/dist/diagnosis-worker.js")...))
	for run := range 3 {
		t.Run(strconv.Itoa(run+1), func(t *testing.T) {
			p := Open(t, site.URL+"/#p=controller", Options{Before: viewerProbe})
			p.Wait(`document.querySelector('.v-start')`)
			Eval[int](p, `fetch("/rec").then(r => r.blob()).then(b => (window.recording = b).size)`)
			Eval[float64](p, workerIdle)
			opened := Eval[[]float64](p, viewerOpen)
			if opened[1] == 0 {
				t.Error("the viewer showed no progress")
			}
			t.Logf("longest task on the page's thread while it opens: %.0f ms (target 100; 0 is less than 50)", opened[2])
			Eval[float64](p, workerIdle) // it prepares the diagrams
			const timeline = `.v-tab[data-value=""]`
			for _, view := range [][2]string{{"timeline", timeline}, {"control loop", "[data-act=moment]"}, {"pipeline", "[data-value=pipeline]"}, {"timeline, all events", timeline}} {
				if view[0] == "timeline, all events" {
					p.Click("fit")
					Eval[float64](p, workerIdle)
				}
				times := Eval[[]float64](p, viewerSeeks+`(`+strconv.Quote(view[1])+`)`)
				slices.Sort(times)
				t.Logf("seek, %s: median %.0f ms, slowest %.0f ms (target 50)", view[0], times[len(times)/2], times[len(times)-1])
			}
			t.Logf("memory: %.0f MB WebAssembly, %.0f MB JavaScript heap (target 400 in all)", Eval[float64](p, workerIdle), Eval[float64](p, `performance.memory.usedJSHeapSize / 1e6`))
			Eval[int](p, `recording.text().then(text => (window.lines = text.trimEnd().split('\n')).length)`)
			parse := Eval[float64](p, viewerBaseline)
			t.Logf("open %.0f MB: %.0f ms with %.0f progress updates; JSON.parse %.0f ms; ratio %.1f (target 2)", float64(len(data))/1e6, opened[0], opened[1], parse, opened[0]/parse)
		})
	}
}

// TestBenchViewerDelay reports how long an event of a quiet controller takes from the recording's file to the graph.
func TestBenchViewerDelay(t *testing.T) {
	p, apply := watchProgram(t)
	for _, name := range []string{"web", "blog", "docs", "help", "cart"} {
		start := time.Now()
		apply(name)
		t.Logf("%s is on its way after %d ms (target 2000)", name, time.Since(start).Milliseconds())
		p.Wait(workerIsQuiet)
	}
}
