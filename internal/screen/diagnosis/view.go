package diagnosis

import (
	"cmp"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/frame"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/sharepanel"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/viewer"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/control"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// newPlayground ends the link to a playground with client-go's rate limiter, as route.PlaygroundHash does.
const newPlayground = "&set=limiter%3Abucket"

func (a *App) t(key string, args ...string) string { return text.In(a.lang(), key, args...) }

// View returns the whole page. Its root tells the host the document's title and the keys that the page takes.
func (a *App) View() *dom.Node {
	layout := "wide"
	if a.place.Embed {
		layout = "embed"
	} else if a.page.Phone {
		layout = "phone"
	} else if a.isSlide() {
		layout = "wide slide"
	}
	var screen *dom.Node
	title, keys := a.t("viewer.title"), []string{"t", "T", "?"}
	if objects := a.shownObjects(); objects != nil {
		screen, title = a.objectsView(objects), a.t("state.view.title")
	} else if c := &a.changes; a.showsChanges() && c.model != nil {
		screen, title, keys = c.model.View(a.changesEnv()), a.t("changes.view.title"), append(keys, c.model.Shortcuts()...)
	} else {
		href := func(l link.Link) string { return a.href(link.Page, l) }
		screen = a.viewer.View(viewer.Env{Lang: a.lang(), Palette: a.palette(), Embed: a.place.Embed, Copied: a.share.Copied == frame.Issue,
			Href: href, Share: a.snippets, Lesson: a.lessonLink})
		keys = append(keys, a.viewer.Shortcuts()...)
	}
	if !a.place.Embed {
		keys = append(keys, "/")
	}
	keys = append(keys, a.presentKeys()...)
	root := dom.New("div.app "+layout).Set("data-page", a.place.Page).Set("data-title", title+" – Informerscope").Set("data-shortcuts", strings.Join(keys, " "))
	a.header(root.Set("data-lang", map[string]string{"en": "en", "zh": "zh-Hans"}[a.lang()]))
	if notice := root.Add("div", "").Set("role", "alert"); a.lang() != a.chosenLang() {
		notice.Add("p.notice bad", a.t("translations.failed", "why", a.page.Untranslated))
	}
	main := root.Add("main.viewer", "").Set("tabindex", "-1")
	main.Append(screen)
	a.helpDialog(root)
	sharepanel.Dialog{State: &a.share, Lang: a.lang(), CanReport: !a.page.Report, Snippets: a.snippets}.Show(root, a.subject())
	if g := a.viewer.Graph(); g != nil && !a.viewer.Hidden {
		g.Dialog(root, a.lang())
	}
	if a.isSlide() {
		root.Append(a.overlays())
	}
	return root
}

// status describes the source in one line.
func (a *App) status() string {
	switch c := &a.changes; {
	case !a.showsChanges() || c.model == nil:
		return a.viewer.Status(a.lang())
	case c.source == link.Sample:
		return a.t("changes.view.sample.name")
	default:
		return text.Visible(c.model.Origin().Name)
	}
}

func (a *App) href(page string, l link.Link) string { return a.place.To(page, l).String() }

func (a *App) snippets(to link.Link, title string) link.Snippets {
	page := link.Page
	if a.showsChanges() {
		page = link.ChangesPage
	}
	return a.place.To(page, to).Snippets(a.page.Base, a.page.Web, title)
}

// lessonLink returns the title of a lesson and a link to it. An HTML report has no lessons.
func (a *App) lessonLink(id string) (title, href string) {
	if title = lessonTitle(id, a.lang()); title == "" || a.page.Report {
		return "", ""
	}
	to := a.place.To("lesson", link.Link{})
	to.Lesson = id
	return title, to.String()
}

func (a *App) palette() draw.Palette {
	switch p, theme := &a.page, a.place.Theme; {
	case p.Fg != p.Bg:
		return draw.TwoColours(p.Fg, p.Bg)
	case theme == "hc", theme == "" && p.Contrast:
		return draw.HighContrast(p.Dark)
	case theme == "dark", theme == "" && p.Dark:
		return draw.Dark()
	}
	return draw.Light()
}

func button(in *dom.Node, label, action string) *dom.Node {
	return in.Add("button", label).Set("type", "button").Set("data-act", action)
}

// header has the elements and the styles of the header of lessons.
func (a *App) header(root *dom.Node) {
	if skip := root.Add("button.skip", a.t("lesson.skip")).Set("type", "button").Set("data-focus", "main"); a.place.Embed {
		skip.Set("hidden", "")
	}
	top := root.Add("header.top", "")
	brand := top.Add("a.brand", "informerscope")
	top.Add("span.where", a.status())
	lookups, nav := top.Add("div.lookups", ""), top.Add("nav", "").Set("aria-label", a.t("page.nav"))
	var pages *dom.Node
	if !a.page.Report {
		brand.Set("href", a.href("home", link.Link{}))
		for _, panel := range []string{"search", "glossary"} {
			button(lookups, a.t("lookup."+panel), panel+"-lessons").Set("aria-haspopup", "dialog")
		}
		var row []*dom.Node
		row, pages = control.PageLinks(a.t, a.section(), func(page string) string {
			if page == "play" {
				return a.href(page, link.Link{}) + newPlayground
			}
			return a.href(page, link.Link{})
		})
		nav.Append(row...)
	}
	if share := button(nav, a.t("share.open"), "share").Set("aria-haspopup", "dialog"); !a.canShare() {
		share.Set("hidden", "")
	}
	if a.lang() == "zh" {
		button(nav, "English", "lang").Set("data-value", "en").Set("lang", "en")
	} else {
		button(nav, "中文", "lang").Set("data-value", "zh").Set("lang", "zh")
	}
	more := nav.Add("span", "")
	button(more, a.t("lesson.more"), "more").Set("popovertarget", "more")
	menu := more.Add("div", "").Set("popover", "auto").Set("id", "more").Append(pages)
	button(menu, a.t("page.theme"), "theme").Set("title", a.t("page.theme."+cmp.Or(a.place.Theme, "auto")))
	button(menu, a.t("page.present"), "present").Set("title", a.t("present.title")).Hidden(!a.canPresent())
	button(menu, a.t("page.help"), "help").Set("title", a.t("keys.title")+" (?)").Set("aria-haspopup", "dialog")
}

// section returns the page of the header's link that the screen belongs to.
func (a *App) section() string {
	if c := &a.changes; a.showsChanges() && c.model != nil && len(c.model.Origin().Resources) > 0 {
		return "live"
	}
	return link.Page
}

// updateHeader handles the controls and keys that every screen has. It returns false for other messages.
func (a *App) updateHeader(m Msg) bool {
	action, to := m.Action, a.place
	if action == "press" {
		action = map[string]string{"t": "theme", "T": "theme", "?": "help", "/": "search-lessons"}[m.Value]
	}
	switch action {
	case "lang":
		to.Set("lang", m.Value)
		a.emit(Effect{Type: langEffect, Value: to.Lang})
		a.visit(to)
	case "theme":
		to.Theme = nextTheme(to.Theme, a.page.Dark)
		a.visit(to)
	case "search-lessons", "glossary-lessons":
		if !a.page.Report {
			a.emit(Effect{Type: lookupEffect, Value: strings.TrimSuffix(action, "-lessons")})
		}
	case "help", "help-close":
		a.help = action == "help"
		a.redraw()
	default:
		return false
	}
	return true
}

// visit changes the URL, and has the host open it.
func (a *App) visit(to link.Place) {
	a.emit(Effect{Type: linkEffect, Value: to.String(), How: "visit"})
}

// nextTheme cycles through the system's theme, the opposite one and high contrast.
func nextTheme(theme string, dark bool) string {
	switch {
	case theme == "hc":
		return ""
	case theme != "":
		return "hc"
	case dark:
		return "light"
	}
	return "dark"
}
