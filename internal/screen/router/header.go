package router

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/search"
	"github.com/informerscope/informerscope/internal/ui/browser"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

func (r *Router) NoticeBar() *dom.Node {
	class := "notice"
	if r.Bad {
		class += " bad"
	}
	var chooser *dom.Node
	if failed := r.Bad && r.Notice() != ""; failed && r.Files.LacksLinkedFile() {
		chooser = r.Files.Chooser()
	}
	return dom.Div().Class(class).Hidden(r.Notice() == "").Role("alert").Body(
		dom.Span().Text(r.Notice()),
		dom.Span().Hidden(!r.Reference).Body(r.LanguageLink()),
		chooser,
		dom.Button().Type("button").DataSet("act", "agree").Hidden(r.Files.Foreign() == "").Text(r.T("file.agree")).OnClick(dom.Send(files.Agree{})),
		dom.Button().Type("button").Text(r.T("page.close")).OnClick(dom.Send(CloseNotice{})),
	)
}

const MenuID = "more"

// moreMenu holds the header's rarely used controls. The browser opens and closes it.
func (r *Router) moreMenu() *dom.Node {
	theme := dom.Button().Type("button").DataSet("act", "theme").Title(r.T("page.theme." + screen.OrAuto(r.Hash.Theme))).Text(r.T("page.theme")).OnClick(dom.Send(NextTheme{}))
	return dom.Span().Body(dom.Button().Type("button").DataSet("act", "more").Attr("popovertarget", MenuID).Text(r.T("lesson.more")),
		dom.Div().Attr("popover", "auto").ID(MenuID).Body(theme, r.presentButton(), r.helpButton()))
}

// SkipLink lets a keyboard user skip the header. It is a button, because the fragment holds the app's state.
func (r *Router) SkipLink() *dom.Node {
	return dom.Button().Type("button").Class("skip").DataSet("act", "skip").Text(r.T("lesson.skip")).Attr("hidden", r.Layout() == "embed").
		OnClick(func(dom.Event) dom.Msg {
			content := browser.Window().Get("document").Call("querySelector", "main:not([hidden])")
			content.Call("setAttribute", "tabindex", "-1")
			content.Call("focus")
			return nil
		})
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
			dom.Button().Type("button").DataSet("act", "help-close").Text(r.T("page.close")).OnClick(dom.Send(Help{})),
		),
	)
}

// helpButton opens the overlay.
func (r *Router) helpButton() *dom.Node {
	return dom.Button().Type("button").DataSet("act", "help").Title(r.T("keys.title")+" (?)").
		Aria("haspopup", "dialog").Text(r.T("page.help")).OnClick(dom.Send(Help{}))
}

// The help overlay is the keyboard map, printed. It is a dialog of the browser's own: focus
// stays inside, Escape closes it, and the page behind is inert.

// HelpDialog is the overlay with the keyboard map.
func (r *Router) HelpDialog() *dom.Node {
	return dom.Lazy(dom.Part{Name: "help", Key: r.Lang(), Render: r.helpSheet})
}

// Header returns the top of the page. where is the screen's own line, which a place on a path replaces.
func (r *Router) Header(where string) *dom.Node {
	plan, _ := r.Course.PlanStop()
	isPathPage := corepath.Stop{Page: r.Hash.Page}.Position() > 0
	if plan != nil || isPathPage {
		where = r.Course.OnPath()
	}
	where = cmp.Or(where, r.T("page.tagline"))
	nav := func(page, label string) *dom.Node {
		a := dom.A().Href(r.PageLink(page)).Text(label)
		if r.Hash.Page == page {
			a = a.Aria("current", "page")
		}
		return a
	}
	next, other := "zh", "中文"
	if r.Lang() == "zh" {
		next, other = "en", "English"
	}
	return dom.Header().Class("top").Body(
		dom.A().Class("brand").Href(r.Href(route.Hash{Page: "home"})).Text("informerscope"),
		dom.Span().Class("where").Text(where),
		dom.Div().Class("lookups").Body(r.Search.LookupButton(search.SearchPanel), r.Search.LookupButton(search.GlossaryPanel)),
		dom.Nav().Aria("label", r.T("page.nav")).Body(
			dom.Span().Class("far").Body(nav("course", r.T("page.lessons"))),
			dom.Span().Class("far").Body(nav("gallery", r.T("gallery.title"))),
			dom.Span().Class("far").Body(nav("play", r.T("page.playground"))),
			dom.Span().Class("far").Body(nav("live", r.T("page.live"))),
			dom.Span().Class("far").Body(nav("controller", r.T("viewer.title"))),
			r.ShareButton().Hidden(!r.Share.IsOffered()),
			dom.Button().Type("button").DataSet("act", "lang").Lang(next).Text(other).OnClick(dom.Send(Language{To: next})),
			r.moreMenu(),
		),
	)
}
