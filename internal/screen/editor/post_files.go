package editor

import (
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/editor/preview"
	"github.com/informerscope/informerscope/internal/text/ondemand"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// This file downloads what the figure of a post needs.

// PlayerWhat names the request for the player of posts.
const PlayerWhat = "post-player"

// downloads is the state of those downloads.
type downloads struct {
	isRequested, hasAnswer bool
	player                 *preview.Player // nil after a failure, which leaves the figure's image
}

// hasTexts implements [Figures.HasTexts].
func (p *Page) hasTexts(lang string) bool {
	p.Source.WantListings()
	if !p.downloads.isRequested {
		p.downloads.isRequested = true
		p.Emit(effect.Get{What: PlayerWhat, URL: p.Env.Web + standalone.AssetsFile})
	}
	// The router downloads the translations whenever the editor is open.
	hasLang := lang != screen.Translation || ondemand.Translations.Available()
	return hasLang && p.downloads.hasAnswer && p.Source.Panel.Library != nil
}

// GotPlayer takes the response to the request [PlayerWhat].
func (p *Page) GotPlayer(m effect.Got) {
	p.downloads.hasAnswer = true
	p.downloads.player, _ = preview.ReadPlayer(string(m.Body), p.Env.Web) // without a player, the preview says that it shows the image
	p.Notify(Downloaded{})
}
