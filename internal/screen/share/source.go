package share

import (
	"slices"

	"github.com/informerscope/informerscope/internal/figure/codefigure"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/sourcepanel"
	"github.com/informerscope/informerscope/internal/story/tell"
)

// sharedSource returns where images, animations and embeds show the listing, and whether the dialog offers that choice.
func (dl *Dialog) sharedSource() (place codefigure.Place, isOffered bool) {
	if !dl.State.Open || dl.Source.SourcePlaceOf().Line == nil {
		return codefigure.Nowhere, false
	}
	return dl.State.source, true
}

func (dl *Dialog) sharesSource() bool {
	place, _ := dl.sharedSource()
	return place != codefigure.Nowhere
}

// awaitListings reports whether a download has to wait for the listings. ResumeShare then repeats its message.
func (dl *Dialog) awaitListings(download screen.Msg) bool {
	if dl.Head() == nil || dl.Source.Panel.Library != nil {
		return false
	}
	dl.State.Said = tell.Message("standalone.preparing")
	dl.State.pending = download
	dl.Source.WantListings()
	return true
}

// ResumeShare repeats the download that waited for the listings.
func (dl *Dialog) ResumeShare() {
	pending := dl.State.pending
	dl.State.pending = nil
	if pending != nil && dl.State.Open {
		dl.Send(pending)
	}
}

// exportedSource returns the listings for a file, or nil if they have not been downloaded.
func (dl *Dialog) exportedSource() *codefigure.Options {
	if dl.Source.Panel.Library == nil {
		return nil
	}
	author := func(step int, _ string) upstream.Author { return dl.Source.AuthorOf(step) }
	return &codefigure.Options{Library: dl.Source.Panel.Library, Author: author, Func: dl.Hash.Func, Beside: dl.State.source == codefigure.Beside}
}

// withSharedSource returns an image with the listing that Share asks for, and its text alternative.
func (dl *Dialog) withSharedSource(pic stage.Picture) (stage.Picture, string) {
	if !dl.sharesSource() || dl.Source.SourceStep() == nil {
		return pic, dl.Mode().About()
	}
	place := codefigure.NewLayout(pic.W, pic.H, dl.State.source == codefigure.Beside)
	shapes, desc := place.Still(dl.Source.SourceStep(), dl.Source.Panel.Position, dl.Lang())
	return stage.Picture{Shapes: append(slices.Clip(pic.Shapes), shapes...), W: place.W, H: place.H}, dl.Mode().About() + desc
}

// sharedHash returns the link of a snippet. An embed has the panel only if the user chose it.
func (dl *Dialog) sharedHash(embed bool) route.Hash {
	h := dl.ShownHash(embed)
	switch {
	case dl.sharesSource():
		h.Code = sourcepanel.Tab
	case embed && h.Code == sourcepanel.Tab:
		h.Code = ""
		h.Line = ""
		h.Func = ""
	}
	return h
}
