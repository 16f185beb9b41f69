package player

import (
	"slices"

	"github.com/informerscope/informerscope/internal/screen/stage/sourcepanel"
	"github.com/informerscope/informerscope/internal/ui/codefigure"
	"github.com/informerscope/informerscope/internal/upstream"
	"github.com/informerscope/informerscope/wasm/tell"
)

// sourceFrame is the default size of an embed with a listing, for which 16:9 has no room, px.
var sourceFrame = [2]int{700, 720}

// SharedSource returns where Share puts the listing in images, animations and embeds, and whether it offers that
// choice. Forward a codefigure.Place to choose. The type is internal to this module, and its API can change.
func SharedSource(p *Player) (place codefigure.Place, isOffered bool) {
	if !p.Share.Open || sourcePlaceOf(p).line == nil {
		return codefigure.Nowhere, false
	}
	return p.Share.source, true
}

func sharesSource(p *Player) bool {
	place, _ := SharedSource(p)
	return place != codefigure.Nowhere
}

// forwardShare handles the choice of a place, and reports whether msg is one.
func forwardShare(p *Player, msg any) bool {
	place, ok := msg.(codefigure.Place)
	if ok {
		p.Share.source = place
		wantListings(p)
	}
	return ok
}

// awaitListings reports whether a download has to wait for the listings. resumeShare then repeats its message.
func awaitListings(p *Player, download Msg) bool {
	if p.Head == nil || p.sourcePanel.Library != nil {
		return false
	}
	p.Share.Said, p.Share.pending = tell.Message("standalone.preparing"), download
	wantListings(p)
	return true
}

func resumeShare(p *Player) {
	pending := p.Share.pending
	p.Share.pending = nil
	if pending != nil && p.Share.Open {
		p.send(pending)
	}
}

// exportedSource returns the listings for a file, or nil if they have not been downloaded.
func exportedSource(p *Player) *codefigure.Options {
	if p.sourcePanel.Library == nil {
		return nil
	}
	author := func(step int, _ string) upstream.Author { return authorOf(p, step) }
	return &codefigure.Options{Library: p.sourcePanel.Library, Author: author, Func: p.Hash.Func, Beside: p.Share.source == codefigure.Beside}
}

// withSharedSource returns an image with the listing that Share asks for, and its text alternative.
func withSharedSource(p *Player, pic Picture) (Picture, string) {
	if !sharesSource(p) || sourceStep(p) == nil {
		return pic, p.About()
	}
	place := codefigure.NewLayout(pic.W, pic.H, p.Share.source == codefigure.Beside)
	shapes, desc := place.Still(sourceStep(p), p.sourcePanel.Position, p.Lang())
	return Picture{Shapes: append(slices.Clip(pic.Shapes), shapes...), W: place.W, H: place.H}, p.About() + desc
}

// sharedHash returns the link of a snippet. An embed has the panel only if the user chose it.
func sharedHash(p *Player, embed bool) Hash {
	h := p.shownHash(embed)
	switch {
	case sharesSource(p):
		h.Code = sourcepanel.Tab
	case embed && h.Code == sourcepanel.Tab:
		h.Code, h.Line, h.Func = "", "", ""
	}
	return h
}
