package page

import (
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/ui/app"
	"github.com/informerscope/informerscope/internal/ui/browser"
)

// printDelay is how long the browser has to start printing, in ms.
const printDelay = 1000

// print opens the print dialog. A sandboxed iframe ignores the call, and so does a tab that it has opened.
func (p *Page) print() {
	started := false
	listener := app.FuncOf(func(app.Value, []app.Value) any {
		started = true
		return nil
	})
	browser.Window().Call("addEventListener", "beforeprint", listener)
	app.Try(func() { browser.Window().Call("print") })
	browser.Soon(func() {
		browser.Window().Call("removeEventListener", "beforeprint", listener)
		listener.Release()
		if !started {
			p.say(router.PrintIgnored{})
		}
	}, printDelay)
}
