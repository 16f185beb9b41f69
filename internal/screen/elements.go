package screen

import (
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/text/quantity"
	"github.com/informerscope/informerscope/internal/ui/app"
	"github.com/informerscope/informerscope/internal/ui/browser"
	"github.com/informerscope/informerscope/internal/ui/control"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// Press returns a button that sends m.
func Press(act, label string, m Msg) *dom.Node {
	return dom.Button().Type("button").DataSet("act", act).Text(label).OnClick(dom.Send(m))
}

// ButtonLink returns a link that looks like a button.
func (c *Context) ButtonLink(act, label string, h route.Hash) *dom.Node {
	return dom.A().Class("plain").DataSet("act", act).Href(c.Href(h)).Text(label)
}

// List returns a heading and a list, or nil if there are no rows.
func List(level, title, class string, rows []*dom.Node) []*dom.Node {
	if len(rows) == 0 {
		return nil
	}
	return []*dom.Node{dom.Elem(level).Text(title), dom.Ul().Class(class).Body(rows...)}
}

// Icon is [control.Icon].
func Icon(name string) *dom.Node { return control.Icon(name) }

// ExternalLink returns a link that opens in a new tab, with no referrer or opener.
func ExternalLink(url, words string) *dom.Node {
	return dom.A().Href(url).Target("_blank").Rel("noopener noreferrer").Text(words)
}

// Typed is the handler of a field. says turns the field's value into a message, or nil for none.
func Typed(says func(value string) Msg) dom.Handler {
	return dom.Typed(func(value string) dom.Msg { return says(value) })
}

// Number is the handler of a numeric field. It ignores invalid numbers.
func Number(says func(v float64) Msg) dom.Handler {
	return Typed(func(value string) Msg {
		v, err := quantity.Decimal(value)
		if err != nil {
			return nil
		}
		return says(v)
	})
}

// LanguageLink opens the language reference in a new tab, so that the session is not lost.
func (c *Context) LanguageLink() *dom.Node {
	return dom.A().DataSet("act", "language").Href(c.Href(route.Hash{Page: "language"})).Target("_blank").Rel("noopener").Text(c.T("lang.open"))
}

// SpeakerLink opens the speaker view in a new tab, so that this one goes on presenting.
func (c *Context) SpeakerLink() *dom.Node {
	h := route.Hash{Page: route.SpeakerPage, Lang: c.Hash.Lang, Theme: c.Hash.Theme}
	return dom.A().DataSet("act", "speaker").Href(h.String()).Target("_blank").Rel("noopener").Text(c.T("speaker.title"))
}

// DrawInto shows the shapes in el, and changes only what differs from the last drawing with this prefix.
// The prefix keeps the drawing's ids apart from those of other drawings.
func (c *Context) DrawInto(el app.Value, shapes []draw.Shape, w, h float64, prefix string) {
	if c.drawings == nil {
		c.drawings = map[string]*app.Slot{}
	}
	if c.drawings[prefix] == nil {
		c.drawings[prefix] = app.NewSlot(browser.Window().Get("document"))
	}
	c.drawings[prefix].Show(el, browser.Picture(svgwriter.Options{W: w, H: h, Prefix: prefix}, shapes, c.Palette()))
}

// VerbGroups orders the groups of scenario verbs. The calls that a controller makes come first.
var VerbGroups = []sim.Group{sim.AtQueue, sim.AtWorker, sim.AtServer, sim.AtWatch, sim.AtHandlers, sim.AtInformer, sim.AtReflector, sim.InTime}

// ShareButton opens the Share dialog.
func (c *Context) ShareButton() *dom.Node { return Press("share", c.T("share.open"), OpenShare{}) }

// WithFrames returns e with next as the source of its frames. drawn returns the number of finished steps.
func WithFrames(e effect.Shoot, theme string, next func() ([]draw.Shape, time.Duration, bool), drawn func() int) effect.Shoot {
	e.Next = func() (string, time.Duration, int, bool) {
		shapes, stays, ok := next()
		if !ok {
			return "", 0, drawn(), false
		}
		return svgwriter.SVG(shapes, svgwriter.Options{W: e.W, H: e.H, Theme: theme, Bg: true}), stays, drawn(), true
	}
	return e
}

// AfterVote returns the text that stands in for a tool with which an attendee could find the answer to the open vote,
// or nil if there is no such vote.
func (c *Context) AfterVote() *dom.Node {
	if c.InVote == nil || !c.InVote() {
		return nil
	}
	return dom.P().Role("status").Text(c.T("attendee.afterVote"))
}
