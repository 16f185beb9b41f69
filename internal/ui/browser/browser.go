// Package browser has the few calls to the browser that the views and the shell share.
package browser

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/ui/app"
)

// Window returns the browser's window. Tests replace it with a fake that records the calls.
var Window = app.Window

func Element(id string) app.Value {
	return Window().Get("document").Call("getElementById", id)
}

func FocusOn(el app.Value) {
	if el.Truthy() && el.Get("isConnected").Bool() {
		el.Call("focus", map[string]any{"preventScroll": true})
	}
}

// Once returns a callback that is released after its first call.
func Once(f func(args []app.Value)) app.Func {
	var fn app.Func
	fn = app.FuncOf(func(_ app.Value, args []app.Value) any {
		fn.Release()
		f(args)
		return nil
	})
	return fn
}

// Soon calls f once, after ms milliseconds.
func Soon(f func(), ms int) { Window().Call("setTimeout", Once(func([]app.Value) { f() }), ms) }

// Yield ends the browser's current task, and returns in a later one. Do not call it from a JavaScript callback,
// which cannot block. It uses a message, because browsers delay the timers of a hidden tab.
func Yield() {
	if !app.InBrowser {
		return
	}
	resumed := make(chan struct{})
	channel := Window().Get("MessageChannel").New()
	channel.Get("port1").Set("onmessage", Once(func([]app.Value) { close(resumed) }))
	channel.Get("port2").Call("postMessage", nil)
	<-resumed
	channel.Get("port1").Call("close")
}

// Settled calls good with the promise's value, or bad with its error.
func Settled(promise app.Value, good, bad func(app.Value)) {
	var yes, no app.Func
	end := func(f func(app.Value)) func(app.Value, []app.Value) any {
		return func(_ app.Value, args []app.Value) any {
			yes.Release()
			no.Release()
			if len(args) > 0 {
				f(args[0])
			} else {
				f(app.Undefined())
			}
			return nil
		}
	}
	yes, no = app.FuncOf(end(good)), app.FuncOf(end(bad))
	promise.Call("then", yes, no)
}

// NextFrame calls f when the browser is about to paint.
func NextFrame(f func()) { Window().Call("requestAnimationFrame", Once(func([]app.Value) { f() })) }

func Px(v float64) string { return strconv.FormatFloat(v, 'f', 1, 64) + "px" }
