package editor

import (
	"github.com/informerscope/informerscope/internal/screen/editor/preview"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// FigureID is the element in which web/editor/preview.js plays an interactive figure.
const FigureID = "edit-figure"

// phoneWidth is the width of a window up to which a post shows the image for phones, px.
const phoneWidth = 560

// previewChoice returns the buttons that select a preview.
func (s Screen) previewChoice() *dom.Node {
	say := s.Teller.Say
	steps := button("preview-steps", say("edit.steps"), choosePreview{false}).Aria("pressed", !s.InPost())
	if !s.OffersSteps() {
		steps.Attr("disabled", true).Title(say("edit.steps.not"))
	}
	return dom.Span().Class("engines previews").Role("group").Aria("label", say("edit.preview")).Body(
		button("preview-post", say("edit.post"), choosePreview{true}).Aria("pressed", s.InPost()), steps)
}

// postPreview returns the figure. As in a post, its image shows until the player has started. The element has its own
// tag, so that the patcher never takes it for another.
func (s Screen) postPreview(isPhone, isDark bool) *dom.Node {
	p, say := s.post, s.Teller.Say
	note := ""
	switch {
	case p.isDue:
		note = say("edit.post.loading")
	case p.limit != "":
		note = say(string(p.limit))
	case p.isStale && p.picture != nil:
		note = say("edit.post.stale")
	case p.isStale:
		note = say("edit.post.none")
	}
	return dom.Elem("edit-post").DataSet("stale", p.isStale).Aria("busy", p.pending != nil || s.runner.current != nil).Body(
		dom.P().Class("limit").Role("status").Body(
			dom.Text(note),
			button("draw-slowly", say("edit.post.draw"), drawSlowly{}).Hidden(!p.isUndrawn())),
		dom.Elem("edit-figure").ID(FigureID),
		dom.P().Class("quiet").Hidden(p.picture == nil || !p.picture.IsInteractive).Text(say("edit.post.image")),
		image(p.picture, isPhone, isDark))
}

// drawingProgress shows that a figure is being drawn. The style sheet delays it, so that a short wait shows nothing.
func (s Screen) drawingProgress() *dom.Node {
	say := s.Teller.Say
	return dom.Span().Class("drawing").Hidden(s.post.pending == nil).Body(
		dom.Elem("progress").Aria("label", say("edit.post.drawing")).Title(say("edit.post.drawing")),
		button("stop-drawing", say("edit.stop"), Stop{}))
}

func image(p *preview.Picture, isPhone, isDark bool) *dom.Node {
	if p == nil {
		return nil
	}
	shown := p.ImageFor(isPhone, isDark)
	return dom.Img().Attr("alt", p.Alt).Attr("width", shown.W).Attr("height", shown.H).Attr("src", shown.URL)
}
