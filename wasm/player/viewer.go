package player

import "github.com/informerscope/informerscope/internal/ui/link"

type viewerLink = link.Link

// parseViewerLink returns the parameters of a diagnosis page. Other pages have none.
func parseViewerLink(page string, values map[string]string) viewerLink {
	if !link.IsDiagnosis(page) {
		return viewerLink{}
	}
	return link.From(func(name string) string { return values[name] })
}

// viewerParams describes the parameters of link.Link, in order.
func viewerParams() []Param {
	return []Param{
		{"rec", nil, "With `p=controller`, the recording or watch to open: its URL (with the same rules as `src`), `sample`, `case-1` to `case-3`, `server` (served by `informerscope open` or `run`) or `file` (asks for the file). With `p=changes`, a URL, `sample` or `file`."},
		{"process", nil, "The process to show if a recording has several. By default, the newest."},
		{"ctrl", nil, "The selected controller of a recording."},
		{"item", nil, "The selected key of that controller. In a watch, the object, as `KIND/NAMESPACE/NAME`."},
		{"reconcile", nil, "The selected reconcile of that key, given as its start time in seconds."},
		{"finding", nil, "The selected finding: its number from 1, or its kind, such as `hot-loop`."},
		{"tab", nil, "The view of a recording: `evidence`, `story`, `loop`, `pipeline` or `overview`. By default, a finding's evidence, or the timeline for a key. A watch takes `evidence` or `graph`."},
		{"cache", nil, "The number of the informer that the pipeline diagram of a recording shows."},
		{"time", nil, "The playhead in a recording, in seconds."},
		{"range", nil, "The visible part of a recording's timeline in seconds, such as `1.5-2`."},
		{"occurrence", nil, "The occurrence of the selected finding, or the change in a watch, from 1."},
		{"test", nil, "The recorded test whose objects the story lists."},
		{"object", nil, "The object of the story, such as `deployments.apps/shop/web` or `web`."},
	}
}

// ViewerSnippets returns the ways to put a selection of the recording viewer, or of "Who changes what", into another page.
func (p *Player) ViewerSnippets(to link.Link, title string) link.Snippets {
	place := link.Place{Page: link.Page, Link: to, Lang: p.Hash.Lang, Theme: p.Hash.Theme}
	if p.Hash.Page == changesPage {
		place.Page = changesPage
	}
	return place.Snippets(p.env.Base, p.env.Web, title)
}
