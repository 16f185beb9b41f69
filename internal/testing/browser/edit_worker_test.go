//go:build browser

package browser

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// countsWorkers keeps the number of workers that the page has started, and of those that it has not ended.
const countsWorkers = `window.workers = {started: 0, alive: 0};
	window.Worker = class extends Worker {
		constructor(...all) { super(...all); workers.started++; workers.alive++ }
		terminate() { super.terminate(); workers.alive-- }
	};`

// keepsDrawings gives the top window the last figure that a worker has drawn.
const keepsDrawings = `window.Worker = class extends Worker {
		constructor(...all) { super(...all); this.addEventListener("message", ({data}) => { if (data.view) top.drawnByWorker = data.view }) }
	};`

// faultyWorker precedes the worker's script. It never finishes a block with the key "endless", and fails on "fatal".
const faultyWorker = `addEventListener("message", (event) => {
	const { action, value } = event.data;
	if (action !== "preview") return;
	while (value.includes("endless"));
	if (value.includes("fatal")) { event.stopImmediatePropagation(); postMessage({ failure: "out of memory", kind: "memory" }) }
});
`

const workerScript = "/web/dist/diagnosis-worker.js"

func openWithFaultyWorker(t *testing.T) (*Page, *appServer) {
	s := serveApp(t, true)
	s.replace(workerScript, append([]byte(faultyWorker), builtFile(t, workerScript[1:])...))
	p := Open(t, s.URL+"/#p=edit&lang=en", Options{Width: 1280, Height: 800, ReducedMotion: true, Before: countsWorkers}).Ready()
	previewShows(p, "tea")
	return p, s
}

const showsProgress = `document.querySelector('.drawing progress').checkVisibility({visibilityProperty: true})`

func TestTheEditorTakesKeysDuringAnEndlessDrawing(t *testing.T) {
	t.Parallel()
	p, s := openWithFaultyWorker(t)
	typesInto(p, "Add endless")
	p.Wait(showsProgress)
	previewShows(p, "tea")

	Eval[bool](p, `(`+inRich+`.focus(), true)`)
	p.Key(strings.Repeat(kb.Backspace, len("endless")) + "coffee")
	previewShows(p, "coffee")
	p.Wait(`!` + showsProgress + ` && workers.alive <= 1 && workers.started > 1`)

	typesInto(p, "Add endless")
	p.Wait(showsProgress)
	p.Click("stop-drawing")
	has(p, "edit-post .limit", "has not drawn or checked it")
	p.Wait(`workers.alive === 0 && location.hash.includes('iq=')`)

	typesInto(p, "Add cocoa")
	previewShows(p, "cocoa")
	p.Follow("p=course")
	p.Wait(`workers.alive === 0`)

	s.wantNoRequest(t, "diagnosis.wasm")
	if n := Eval[int](p, `performance.getEntriesByType('resource').filter(e => /app\.wasm/.test(e.name) && e.decodedBodySize > 0).length`); n != 1 {
		t.Errorf("the app was downloaded %d times", n)
	}
}

func TestTheEditorKeepsTheTextIfItsWorkerDies(t *testing.T) {
	t.Parallel()
	p, _ := openWithFaultyWorker(t)
	typesInto(p, "Add fatal")
	has(p, "edit-post .limit", "Drawing ended unexpectedly")
	p.Wait(editText + ` === 'Add fatal' && workers.alive === 0`)
	previewShows(p, "tea")
	typesInto(p, "lang: zh\ncode: true\nAdd coffee") // the next worker needs the texts again
	previewShows(p, "coffee")
	p.Wait(inPreview + `.querySelector('[lang^=zh].coding') && /\p{Script=Han}/u.test(` + inPreview + `.querySelector('.shown .caption').textContent)`)
}

func TestThePreviewParsesALongFigureWhole(t *testing.T) {
	t.Parallel()
	p := editor(t, "&lang=en", Options{})
	typesInto(p, "code: false\nplayable: false\n"+strings.Repeat("Add 咖啡\nW1 Get\nW1 Done\n", 6))
	previewShows(p, "咖啡")
	const parsedAtOnce = `(() => {
		const markup = JSON.parse(document.querySelector('#edit-text').figure).markup['block.js'];
		const whole = ` + inPreview + `.ownerDocument.createElement('div');
		whole.innerHTML = markup;
		const pictures = (root) => [...root.querySelectorAll('li[data-step] svg')].map(svg => svg.querySelectorAll('*').length + svg.textContent).join();
		return markup.length > 200000 && pictures(whole) === pictures(` + inPreview + `);
	})()`
	p.Wait(parsedAtOnce)
}

func TestTheEditorDrawsWithoutAWorker(t *testing.T) {
	t.Parallel()
	for _, missing := range []string{workerScript, "/web/app/drawer.js"} {
		s := serveApp(t, true)
		s.replace(missing, nil)
		p := Open(t, s.URL+"/#p=edit&lang=en", Options{Allow: []string{"502", filepath.Base(missing)}}).Ready()
		previewShows(p, "tea")
		typesInto(p, "Add a\nAd b")
		has(p, ".marks", "Line 2")
	}
}

func TestTheEditorHasAWorkerOnASiteAndInItsOfflineCopy(t *testing.T) {
	t.Parallel()
	dir, url := writtenSite(t)
	for _, app := range []string{url + "v1/", "file://" + filepath.ToSlash(filepath.Join(dir, "single.html"))} {
		p := Open(t, app+"#p=edit&lang=en", Options{Before: keepsDrawings, Allow: []string{"file:"}}).Ready()
		p.Wait(editText + ` !== ''`)
		typesInto(p, "Add coffee")
		p.Wait(`window.drawnByWorker?.includes('coffee') && document.querySelector('edit-post > img')?.src.includes('coffee')`)
		if isSite := strings.HasPrefix(app, url); isSite { // the offline copy shows only the image
			previewShows(p, "coffee")
		}
	}
}
