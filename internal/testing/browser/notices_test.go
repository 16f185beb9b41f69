//go:build browser

package browser

import "testing"

func TestTheNoticeOfAStoppedAppIsInFront(t *testing.T) {
	t.Parallel()
	for name, cover := range map[string]func(*Page){
		"dialog": func(p *Page) {
			p.Click("share")
			p.Wait(`document.getElementById("share").open`)
		},
		"blank full screen": func(p *Page) {
			p.Key("p")
			p.Wait(`!!document.fullscreenElement`)
			p.Key("b")
			p.Wait(`!document.querySelector(".blank").hidden`)
		},
		"scrolled page": func(p *Page) {
			p.Follow("#p=language")
			p.Wait(`scrollTo(0, 2000), scrollY > 1000`)
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := Open(t, Serve(t).URL+"#s=dirty-and-processing", Options{Allow: []string{"exit code", "already exited", "panic"}}).Ready()
			cover(p)
			Eval[bool](p, `informerscope.complete(), true`) // the editor's callback panics without its arguments
			has(p, "#boot-error", "The app has stopped.")
			p.Wait(`(() => {
				const button = document.querySelector("#boot-error button"), box = button.getBoundingClientRect();
				return document.elementFromPoint(box.x + 5, box.y + 5) === button;
			})()`)
			p.Shot("stopped-" + name)
		})
	}
}

func TestSharesStatusLineCoversNothing(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"#s=dirty-and-processing&step=3", Options{Width: 1366, Height: 600}).Ready()
	p.Click("share")
	p.Click("copy-post")
	p.Wait(`(() => {
		const [content, status] = [".inner", ".said"].map((part) => document.querySelector("#share " + part).getBoundingClientRect());
		return status.height > 0 && content.bottom <= status.top && status.bottom <= innerHeight;
	})()`)
	p.Shot("share-status")
}
