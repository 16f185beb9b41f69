//go:build browser

package browser

import (
	"fmt"
	"strconv"
	"testing"
)

func TestAPhoneHasOneHeaderOnEveryScreen(t *testing.T) {
	t.Parallel()
	// Share is left out, because a screen may have nothing to share.
	const header = `(top => top.offsetHeight + " px: " + [...top.querySelectorAll("a, button:not([data-act=share])")].
		filter(e => e.checkVisibility()).map(e => e.textContent + (e.getBoundingClientRect().right > innerWidth ? " (cut)" : "")).join(", "))(
		[...document.querySelectorAll("header.top")].find(e => e.checkVisibility()))`
	for _, c := range []struct {
		width, height int64
		want          string
	}{
		{320, 640, "36 px: informerscope, Search, Glossary, 中文, More"},
		{390, 844, "36 px: informerscope, Search, Glossary, 中文, More"},
		{640, 360, "28 px: informerscope, Search, Glossary, Lessons, Playground, Live, 中文, More"},
	} {
		t.Run(fmt.Sprint(c.width), func(t *testing.T) {
			p := Open(t, Serve(t).URL+"/#s=first-light&lang=en", Options{Width: c.width, Height: c.height, ReducedMotion: true}).Ready()
			for _, screen := range [][2]string{
				{"p=home", ".front-head"}, {"p=tour", ".tour"}, {"p=start", ".start"}, {"p=course", ".course"}, {"s=first-light", ".player"},
				{"p=load", ".load-screen"}, {"p=play", ".modes"}, {"p=edit", ".editor"}, {"p=controller&rec=sample&tab=graph", ".g-player"},
			} {
				Eval[string](p, `location.hash = `+strconv.Quote(screen[0]+"&lang=en"))
				p.Wait(`document.querySelector("` + screen[1] + `")?.checkVisibility()`)
				if got := Eval[string](p, header); got != c.want {
					t.Errorf("%s: got %q, want %q", screen[0], got, c.want)
				}
			}
		})
	}
}
