//go:build browser

package browser

import (
	"strconv"
	"testing"
)

func TestDroppedFilesAreReadAsBytes(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#p=play", Options{Width: 1280, Height: 800, ReducedMotion: true}).Ready()
	p.Wait(`document.querySelector('[data-act=add]')`)
	drop := func(name, content string) {
		Eval[bool](p, `(async () => { const dt = new DataTransfer(); dt.items.add(new File([`+content+`], `+strconv.Quote(name)+`));
			document.body.dispatchEvent(new DragEvent('drop', {dataTransfer: dt, bubbles: true, cancelable: true})); return true })()`)
	}
	shows := func(text string) { p.Wait(`document.body.innerText.includes(` + strconv.Quote(text) + `)`) }

	drop("gbk.iq", `'id: x\ntitle: ', new Uint8Array([0xd2, 0xbb, 0xb8, 0xf6]), '\n\nAdd a\n'`)
	shows("save it as UTF-8")
	drop("cut.jsonl", `'{"format":"informerscope-trace","version":1}\n{"seq":1,"op":"step"}\n{"seq":2,"o'`)
	shows("cut off at line 3")
	drop("pods.yaml.gz", `await new Response(new Blob(['apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\n']).stream().pipeThrough(new CompressionStream('gzip'))).blob()`)
	p.openDiagram()
	shows("the controller is simulated")

	p.Shot("imported")
	p.Reload()
	shows("the controller is simulated")
}
