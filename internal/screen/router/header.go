package router

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/search"
	"github.com/informerscope/informerscope/internal/ui/browser"
	"github.com/informerscope/informerscope/internal/ui/control"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// NoticeBar returns the notice with its buttons.
func (r *Router) NoticeBar() *dom.Node {
	class := "notice"
	if r.Bad {
		class += " bad"
	}
	var chooser *dom.Node
	failed := r.Bad && r.Notice() != ""
	if failed && r.Files.LacksLinkedFile() {
		chooser = r.Files.Chooser()
	}
	return dom.Div().Class(class).Hidden(r.Notice() == "").Role("alert").Body(
		dom.Span().Text(r.Notice()),
		dom.Span().Hidden(!r.Reference).Body(r.LanguageLink()),
		chooser,
		screen.Press("agree", r.T("file.agree"), files.Agree{}).Hidden(r.Files.Foreign() == ""),
		dom.Button().Type("button").Text(r.T("page.close")).OnClick(dom.Send(CloseNotice{})),
	)
}

func (r *Router) languageButton() *dom.Node {
	next, other := "zh", "中文"
	if r.Lang() == "zh" {
		next, other = "en", "English"
	}
	return screen.Press("lang", other, Language{To: next}).Lang(next)
}

func (r *Router) themeButton() *dom.Node {
	return screen.Press("theme", r.T("page.theme"), NextTheme{}).Title(r.T("page.theme." + screen.OrAuto(r.Hash.Theme)))
}

// ClassBar returns the bar of a class. On an attendee's phone it also stands in for the header.
func (r *Router) ClassBar(v screen.View) *dom.Node {
	if !r.AttendsOnPhone() {
		return r.Class.ClassScreen().Bar()
	}
	return r.Class.ClassScreen().PhoneBar(v, r.languageButton(), r.themeButton())
}

// MenuID is the id of the header's menu.
const MenuID = "more"

// moreMenu holds the header's rarely used controls, and the links that a narrow row has no room for.
// The browser opens and closes it.
func (r *Router) moreMenu(pages *dom.Node) *dom.Node {
	present := screen.Press("present", r.T("page.present"), TogglePresent{}).Hidden(!r.Hash.Presentable()).Title(r.T("present.title"))
	help := screen.Press("help", r.T("page.help"), Help{}).Title(r.T("keys.title")+" (?)").Aria("haspopup", "dialog")
	return dom.Span().Body(dom.Button().Type("button").DataSet("act", "more").Attr("popovertarget", MenuID).Text(r.T("lesson.more")),
		dom.Div().Attr("popover", "auto").ID(MenuID).Body(pages, r.themeButton(), present, help))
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

// Header returns the top of the page. where is the screen's own line, which a place on a path replaces.
func (r *Router) Header(where string) *dom.Node {
	if r.AttendsOnPhone() || r.Hash.Page == route.SpeakerPage {
		return dom.Header().Class("top").Hidden(true)
	}
	isPathPage := corepath.Stop{Page: r.Hash.Page}.Position() > 0
	if r.Course.PlanPlace().Plan != nil || isPathPage {
		where = r.Course.OnPath()
	}
	where = cmp.Or(where, r.T("page.tagline"))
	current := r.Hash.Page
	if r.Shows(r.Load) {
		current = "play"
	}
	row, menu := control.PageLinks(r.T, current, r.PageLink)
	return dom.Header().Class("top").Body(
		dom.A().Class("brand").Href(r.Href(route.Hash{Page: "home"})).Text("informerscope"),
		r.whereLine(where),
		dom.Div().Class("lookups").Body(r.Search.LookupButton(search.SearchPanel), r.Search.LookupButton(search.GlossaryPanel)),
		dom.Nav().Aria("label", r.T("page.nav")).Body(row...).Append(
			r.ShareButton().Hidden(!r.Share.IsOffered()),
			r.languageButton(),
			r.moreMenu(menu),
		),
	)
}

// whereLine leads to the plan's next stop if the screen has no button for that, such as the home page.
func (r *Router) whereLine(where string) *dom.Node {
	line := dom.Span().Class("where")
	if _, leadsOn := r.Current().(screen.Paced); leadsOn || r.Course.PlanPlace().Plan == nil {
		return line.Text(where)
	}
	link, title := r.Course.Onward()
	return line.Body(dom.A().DataSet("act", "next-stop").Href(link).Title(where).Text(r.T("speaker.stop", "name", title)))
}
