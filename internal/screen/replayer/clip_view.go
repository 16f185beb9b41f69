package replayer

import (
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/figure/clipfile"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/ui/browser"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

const formID = "replayer-clip"

// ClipButton returns the button that opens the clip's form. It is hidden where a page cannot save files.
func ClipButton(app *screen.Context, isOpen bool) *dom.Node {
	return screen.Press("clip", app.T("replay.save"), ToggleClip{}).Aria("expanded", isOpen).Hidden(app.Env.Boxed || app.Layout() == "embed")
}

func (c *Controls) clipView() *dom.Node {
	f, t := &c.clip, c.app.T
	if !f.isOpen {
		return nil
	}
	isBusy := f.job != nil
	field := func(edge int, name string) *dom.Node {
		input := dom.Input().Type("text").DataSet("act", "clip-"+name).Value(f.typed[edge]).Spellcheck(false).Disabled(isBusy)
		input.OnInput(screen.Typed(func(text string) screen.Msg { return typeEdge{edge, text} }))
		return dom.Label().Body(dom.Text(t("replayer."+name)), input)
	}
	box := func(act, label string, on bool, m screen.Msg) *dom.Node {
		input := dom.Input().Type("checkbox").DataSet("act", act).Attr("checked", on).Disabled(isBusy).OnChange(dom.Send(m))
		return dom.Label().Body(input, dom.Text(t(label)))
	}
	if !f.wasRendered { // on a phone, the form is below the fold
		f.wasRendered = true
		c.app.Shell.Later(func() { browser.Element(formID).Call("scrollIntoView", map[string]any{"block": "nearest"}) })
	}
	return dom.Div().ID(formID).TabIndex(-1).Role("group").Aria("label", t("replay.save")).Body(
		field(0, "from"), field(1, "to"),
		box("anonymise", "live.save.anonymise", c.Anonymise, toggleNames{}),
		box("clip-sentence", "clip.sentence", !f.noSentence, toggleSentence{}),
		dom.Div().Class("tools").Body(c.saveButtons()...),
		dom.P().DataSet("role", "saved").Role("status").Text(c.clipStatus()))
}

func (c *Controls) saveButtons() (all []*dom.Node) {
	t := c.app.T
	if job := c.clip.job; job != nil {
		progress := dom.Elem("progress").Max(100).Value(job.Percent()).Aria("label", job.File)
		return []*dom.Node{screen.Press("clip-stop", t("film.stop"), cancel{}), progress}
	}
	for _, format := range clipfile.Formats {
		all = append(all, screen.Press("clip-"+format, clipfile.FormatName(format, c.app.Lang()), save{format}))
	}
	return append(all, screen.Press("clip-close", t("replayer.close"), ToggleClip{}))
}

func (c *Controls) clipStatus() string {
	switch f := &c.clip; {
	case f.job != nil:
		return c.app.T("film.making", "file", f.job.File)
	case f.result != nil:
		return c.app.Tell(f.result)
	default:
		return c.app.T("replayer.select", "selected", replay.SelectionText(max(f.to-f.from, 0), c.app.Lang()))
	}
}
