package page

import (
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/speaker"
	"github.com/informerscope/informerscope/internal/ui/app"
	"github.com/informerscope/informerscope/internal/ui/browser"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// listenToTabs connects the app to its other tabs in this browser, one of which can be a speaker view.
func (p *Page) listenToTabs() {
	kind := browser.Window().Get("BroadcastChannel")
	if p.framed || !kind.Truthy() {
		return
	}
	app.Try(func() { p.tabs = kind.New("informerscope") }) // a sandbox can refuse it
	if p.tabs == nil {
		return
	}
	p.tabs.Call("addEventListener", "message", app.FuncOf(func(_ app.Value, args []app.Value) any {
		if text := args[0].Get("data"); text.IsString() {
			p.afterStart(func() { p.say(speaker.Heard{Text: text.String()}) })
		}
		return nil
	}))
	p.broadcast(speaker.Moved)
	p.listen("pagehide", func(dom.Event) { p.broadcast(speaker.Moved) })
}

// listenToStorage reports what other tabs store. A page hears nothing while it is in the back/forward cache.
func (p *Page) listenToStorage() {
	changed := func(dom.Event) { p.say(screen.StorageChanged{}) }
	p.listen("storage", changed)
	p.listen("pageshow", changed)
}

func (p *Page) broadcast(text string) {
	if p.tabs != nil {
		p.tabs.Call("postMessage", text)
	}
}

// showStop scrolls the speaker view for a stop that has just opened.
func showStop() {
	doc := browser.Window().Get("document")
	for _, scrolled := range []string{".speaker-middle", ".speaker-contents"} {
		if el := doc.Call("querySelector", scrolled); el.Truthy() {
			el.Set("scrollTop", 0)
		}
	}
	// Only a list that scrolls by itself may move: on a phone it is below the notes.
	if list, stop := doc.Call("querySelector", ".speaker-stops"), doc.Call("querySelector", ".speaker-stops [aria-current]"); stop.Truthy() {
		list.Set("scrollTop", stop.Get("offsetTop").Float()-list.Get("clientHeight").Float()/2)
	}
}
