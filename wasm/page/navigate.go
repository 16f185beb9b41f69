package page

import "github.com/maxence-charriere/go-app/v10/pkg/app"

// skipLink lets a keyboard user skip the header. It is a button, because the fragment holds the app's state.
func (p *Page) skipLink() app.UI {
	return plain("button", "type=button|class=skip|data-act=skip", p.T("lesson.skip")).Attr("hidden", p.Layout() == "embed").
		OnClick(func(app.Context, app.Event) {
			content := window().Get("document").Call("querySelector", "main:not([hidden])")
			content.Call("setAttribute", "tabindex", "-1")
			content.Call("focus")
		})
}

// rewindSide scrolls the side column to its top when it shows another lesson, exercise or page.
func (p *Page) rewindSide() {
	shown := p.Hash.Page + " " + p.Hash.Lesson + " " + p.Hash.Exercise
	if shown == p.sideOf {
		return
	}
	p.sideOf = shown
	panes := window().Get("document").Call("querySelectorAll", ".side, .side > .rest")
	for i := range panes.Length() {
		panes.Index(i).Set("scrollTop", 0)
	}
}
