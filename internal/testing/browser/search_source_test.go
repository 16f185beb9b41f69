//go:build browser

package browser

import "testing"

func TestSearchOpensAFunctionInAFigureOrALesson(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#s=three-adds-one-job&lang=en", Options{Width: 1366, Height: 768, ReducedMotion: true}).Ready()
	for _, name := range []string{"DeltaFIFO.Replace", "RealFIFO.Pop", "Controller.reconcileHandler"} {
		p.Click("search")
		p.Wait("document.activeElement.id === 'search'")
		p.Key(name)
		p.Wait("document.querySelector('#lookup .hits a')?.dataset.func === '" + name + "'")
		p.Shortcut('\r')
		p.Wait("document.querySelector('.source-lines')?.ariaLabel === '" + name + "'")
		p.Shot("search-" + name)
	}
}
