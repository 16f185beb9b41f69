package player

import "github.com/informerscope/informerscope/internal/ui/viewer/link"

// ViewerSnippets returns the ways to put a selection of the recording viewer, or of "Who changes what", into another page.
func (p *Player) ViewerSnippets(to link.Link, title string) link.Snippets {
	h := Hash{Page: link.Page, Viewer: to, Lang: p.Hash.Lang, Theme: p.Hash.Theme}
	if p.Hash.Page == changesPage {
		h.Page = changesPage
	}
	m := Excerpt{Link: p.env.Base + h.String(), Title: title, W: 640, H: 360, Element: p.appFolder() + "embed.js"}
	if p.env.Web == Web {
		m.Element = p.appFolder() + Web + "embed.js"
	}
	h.Embed = true
	m.Frame = p.env.Base + h.String()
	m.Parameters = parameters(m.Frame)
	if h.Page == changesPage && !link.IsURL(to.Source) { // otherwise rec=sample is the sample recording
		m.Parameters = append(m.Parameters, [2]string{"p", changesPage})
	}
	snippets := link.Snippets{Link: m.Link, Local: isLocal(p.env.Base), Element: m.Fill(`<div><informer-scope{html.parameters} loading="visible">
  <a href="{html.link}">{html.title}</a>
</informer-scope></div>
<script type="module" src="{html.element}"></script>`)}
	for _, way := range Ways {
		if way.Name == "embed" {
			snippets.Frame = m.Fill(way.Text)
		}
	}
	return snippets
}
