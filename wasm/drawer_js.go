package main

import (
	"syscall/js"

	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/screen/editor/preview"
	"github.com/informerscope/informerscope/internal/screen/export"
	"github.com/informerscope/informerscope/internal/text/ondemand"
	"github.com/informerscope/informerscope/wasm/page"
)

// serveDrawings draws figures for web/app/drawer.js, through a Port of web/worker/diagnosis.js. It does not return.
func serveDrawings() {
	port := js.Global().Get("informerscopePort")
	drawer := preview.Drawer{Host: page.FigureHost()}
	port.Set("serve", js.FuncOf(func(_ js.Value, args []js.Value) any {
		request := args[0]
		value := request.Get("value").String()
		result, interactive := "", ""
		switch request.Get("action").String() {
		case "translations":
			_ = ondemand.Translations.Load(value) // the page has read the same text
		case "listings":
			drawer.Listings, _ = listing.Parse(value) // without them, a figure has no code
		case "preview": // for the editor
			result, interactive = drawer.Answer(value)
		case "block": // for the script tag
			interactive = export.DrawBlock(value, drawer.Listings)
		}
		reply := js.Global().Get("JSON").Call("stringify", map[string]any{"value": result})
		port.Call("reply", request.Get("id"), reply, interactive, js.Global().Get("Uint8Array").New(0))
		return nil
	}))
	select {}
}
