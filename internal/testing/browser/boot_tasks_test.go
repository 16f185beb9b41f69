//go:build browser

package browser

import (
	"fmt"
	"testing"
)

// startGaps is how often the app yields to the browser before it replaces the preview.
const startGaps = 3

// pauseInGap returns a script that stops the app's start after its nth task, until the test calls resumeStart.
func pauseInGap(n int) string {
	return fmt.Sprintf(`{ const post = MessagePort.prototype.postMessage; let gaps = 0;
		MessagePort.prototype.postMessage = function (...args) {
			if (args[0] === null && ++gaps === %d) top.resumeStart = () => (post.apply(this, args), true);
			else post.apply(this, args) } }`, n)
}

func TestInputBetweenTheTasksOfTheStartIsKept(t *testing.T) {
	t.Parallel()
	site := Serve(t)
	host := site.Page("/host.html", `<script>window.replies = []; onmessage = (e) => replies.push(e.data)</script>
		<iframe width="640" height="360" src="/#embed&s=dirty-and-processing"></iframe>`)
	for gap := 1; gap <= startGaps; gap++ {
		during := func(t *testing.T, url string, act func(*Page)) *Page {
			p := Open(t, url, Options{Before: pauseInGap(gap)})
			p.Wait("!!window.resumeStart")
			act(p)
			Eval[bool](p, "resumeStart()")
			return p
		}
		t.Run(fmt.Sprint("link and key ", gap), func(t *testing.T) {
			p := during(t, site.URL+"/#s=dirty-and-processing&theme=dark", func(p *Page) {
				p.Wait("!informerscope.running && document.documentElement.dataset.theme === 'dark'")
				Eval[bool](p, "(location.hash = 's=three-adds-one-job', true)")
				p.Move(300, 300)
				p.Emulate(Options{Width: 1100, Height: 700, DPR: 1})
				p.Key("?")
			}).Ready()
			p.Wait("document.title.startsWith('Three adds') && !!document.querySelector('dialog[open]')")
		})
		t.Run(fmt.Sprint("preview ", gap), func(t *testing.T) {
			p := during(t, site.URL+"/#s=dirty-and-processing", func(p *Page) {
				p.Wait("!!document.getElementById('boot-next')")
				Eval[bool](p, "(document.getElementById('boot-next').click(), true)")
			}).Ready()
			p.Wait("document.querySelector('.scrub input').value === '1'")
		})
		t.Run(fmt.Sprint("host page ", gap), func(t *testing.T) {
			p := during(t, host, func(p *Page) {
				Eval[bool](p, `new Promise((done) => {
					frames[0].addEventListener("message", (e) => e.data.type === "seek" && done(true));
					for (const m of [{type: "ping", id: 0}, {type: "seek", step: 2}]) frames[0].postMessage({protocol: "informerscope/1", ...m}, "*") })`)
			})
			p.Wait("replies.some((m) => m.type === 'ready') && replies.some((m) => m.type === 'step' && m.index === 2)")
		})
	}
}
