package editor

import (
	"net/url"
	"slices"

	"github.com/informerscope/informerscope/internal/figure"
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
	case p.isStale && p.drawing != nil:
		note = say("edit.post.stale")
	case p.isStale:
		note = say("edit.post.none")
	}
	return dom.Elem("edit-post").DataSet("stale", p.isStale).Body(
		dom.P().Class("limit").Role("status").Body(
			dom.Text(note),
			button("draw-slowly", say("edit.post.draw"), drawSlowly{}).Hidden(p.limit != preview.Slow)),
		dom.Elem("edit-figure").ID(FigureID),
		dom.P().Class("quiet").Hidden(p.drawing == nil || p.drawing.Script == "").Text(say("edit.post.image")),
		image(p.drawing, isPhone, isDark))
}

// image returns the image that a reader of the post would get.
func image(d *figure.Drawing, isPhone, isDark bool) *dom.Node {
	if d == nil {
		return nil
	}
	shown := d.Images[slices.IndexFunc(d.Images, func(i figure.Image) bool {
		fitsWidth, fitsTheme := isPhone || !i.Phone, isDark || !i.Dark
		return fitsWidth && fitsTheme
	})]
	svg := d.Files[slices.IndexFunc(d.Files, func(f figure.File) bool { return f.Name == shown.Name })].Data
	return dom.Img().Attr("alt", d.Alt).Attr("width", shown.W).Attr("height", shown.H).Attr("src", "data:image/svg+xml,"+url.PathEscape(string(svg)))
}
