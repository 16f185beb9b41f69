package page

import (
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/editor/preview"
	"github.com/informerscope/informerscope/internal/screen/export"
	"github.com/informerscope/informerscope/internal/screen/underload"
	"github.com/informerscope/informerscope/internal/text/ondemand"
	"github.com/informerscope/informerscope/internal/ui/app"
	"github.com/informerscope/informerscope/internal/ui/browser"
)

// This file has the editor's figure drawn by web/app/drawer.js, and played by web/editor/preview.js.

// FigureHost returns what the editor's figures need from the app.
func FigureHost() figure.Host {
	return figure.Host{Record: export.Record, Screen: export.Screen, LoadPreview: underload.Preview}
}

// drawer returns the object of that name in web/app/programs.js.
func drawer() app.Value { return browser.Window().Get("informerscope").Get("programs").Get("drawer") }

// offerTexts lets the worker have the texts that the page has downloaded.
func (p *Page) offerTexts(scope app.Value) {
	scope.Set("packedText", app.FuncOf(func(_ app.Value, args []app.Value) any {
		if args[0].String() == "listings" {
			return p.Source.Panel.Packed
		}
		return ondemand.Translations.Packed()
	}))
}

// drawFigure draws a block in a Web Worker, or on this thread if the browser allows no worker.
func (p *Page) drawFigure(e editor.DrawFigure) {
	request := asJSON(e.Request)
	answer := func(result string, interactive any) {
		p.say(editor.Drawn{Request: e.Request, Result: preview.ReadResult(result), Figure: interactive})
	}
	browser.Settled(drawer().Call("draw", "preview", request), func(outcome app.Value) {
		switch outcome.Get("kind").String() {
		case "drawn":
			answer(outcome.Get("result").String(), outcome.Get("figure"))
		case "crashed":
			answer("", nil)
		case "no-worker":
			var result string
			var interactive any
			app.Guard(func() { result, interactive = p.Editor.Drawer().Answer(request) })
			answer(result, interactive)
		}
	}, func(app.Value) { answer("", nil) })
}

// showFigure gives an interactive figure to web/editor/preview.js, now or once that is there.
func (p *Page) showFigure(e editor.ShowFigure) {
	if area := browser.Element(editor.TextID); area.Truthy() {
		area.Set("figure", e.Figure)
		area.Set("player", p.Editor.PlayerJSON())
		browser.TellArea(area, "figure", "")
	}
}
