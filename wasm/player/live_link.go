package player

import "github.com/informerscope/informerscope/internal/ui/link"

// keptLive names the last link to the Live view in the tab's storage. web/diagnosis.js reads it too.
const keptLive = "informerscope.live"

// watched returns the link to the Live view with only the objects and indexes of h.
func (h Hash) watched() Hash {
	return Hash{Page: link.LivePage, Resource: h.Resource, Namespace: h.Namespace, Selector: h.Selector, Index: h.Index}
}

// rememberLive notes what the Live view watches, so that links from other pages return to it.
func rememberLive(p *Player) {
	if p.Live == nil || p.Hash.watched() == p.lastLive {
		return
	}
	p.lastLive = p.Hash.watched()
	if !p.Hash.Embed { // an iframe shares the tab's storage
		p.emit(Keep{Name: keptLive, Text: p.lastLive.String(), Tab: true})
	}
}
