package main

import (
	"syscall/js"

	"github.com/informerscope/informerscope/internal/figure/tryit"
	"github.com/informerscope/informerscope/internal/text/ondemand"
)

func main() {
	scope := js.Global().Get("informerscope") // boot.js
	if packed := scope.Get("bundles").Get(ondemand.Translations.File); packed.Type() == js.TypeString {
		_ = ondemand.Translations.Load(packed.String()) // without them, the texts are in English
	}
	scope.Set("continueFigure", js.FuncOf(func(_ js.Value, args []js.Value) any { return tryit.Continue(args[0].String()) }))
	scope.Call("mounted")
	select {}
}
