package router

import (
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// Help opens the keyboard map, or closes it.
type Help struct{}

// HelpID is the id of the dialog.
const HelpID = "help"

func (Help) do(r *Router) { r.Emit(effect.Dialog{ID: HelpID, Open: true}) }

// HelpDialog lists the shortcuts. It is a native dialog, so it keeps the focus, closes on Escape and makes the page
// behind it inert.
func (r *Router) HelpDialog() *dom.Node {
	return dom.Lazy(dom.Part{Name: "help", Key: r.Lang(), Render: r.helpSheet})
}

// helpSheet is rendered when the language changes, and not with every step.
func (r *Router) helpSheet() *dom.Node {
	var groups []*dom.Node
	for i := 0; i < len(Keyboard); {
		group := Keyboard[i].Group
		var rows []*dom.Node
		for ; i < len(Keyboard) && Keyboard[i].Group == group; i++ {
			s := Keyboard[i]
			var keys []*dom.Node
			for _, k := range s.Keys {
				keys = append(keys, dom.Kbd().Text(r.KeyLabel(k)))
			}
			rows = append(rows, dom.Div().Body(dom.Dt().Body(keys...), dom.Dd().Text(r.T("keys."+group+"."+s.Name))))
		}
		groups = append(groups, dom.Section().Body(dom.H3().Text(r.T("keys."+group)), dom.Dl().Body(rows...)))
	}
	return dom.Elem("dialog").ID(HelpID).Attr("class", "help").Attr("aria-labelledby", "help-title").
		On("click", func(e dom.Event) dom.Msg {
			onBackdrop := e.Get("target").Equal(e.Source)
			return dom.When(onBackdrop, Help{})
		}).Body(
		dom.Div().Class("sheet").Body(
			dom.H2().ID("help-title").Text(r.T("keys.title")),
			dom.Div().Class("groups").Body(groups...),
			dom.P().Class("quiet").Text(r.T("keys.touch")),
			screen.Press("help-close", r.T("page.close"), Help{}),
		),
	)
}
