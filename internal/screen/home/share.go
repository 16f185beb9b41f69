package home

import (
	"errors"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// draft is the embed that the user prepares in the Share dialog. It does not affect the running graph.
type draft struct {
	link    demo.Link
	typed   string // in the field for names
	problem error  // of typed
}

// BeginShare starts a draft with the sliders' current values. It keeps the names and sliders of an earlier draft.
func (m *Model) BeginShare() {
	if m.draft.link == (demo.Link{}) {
		m.draft = draft{link: m.link, typed: strings.ReplaceAll(m.link.Names, ",", ", ")}
	}
	m.draft.link.SetSettings(m.demo.Settings())
}

// Shared returns the link of the draft.
func (m *Model) Shared() demo.Link { return m.draft.link }

// SharedPicture returns the draft's first frame as an SVG file, and its size.
func (m *Model) SharedPicture(lang string, t Text, theme string) (svg string, w, h float64) {
	size := demo.Medium
	shapes := New(m.draft.link).Frame(Env{Lang: lang, Text: t, Size: size}).Shapes
	o := svgwriter.Options{W: size.W, H: size.H, Title: t("front.title"), Desc: t("front.alt"), Theme: theme, Bg: true}
	return svgwriter.SVG(shapes, o), size.W, size.H
}

// ShareFields returns the fields that edit the draft.
func (m *Model) ShareFields(t Text) *dom.Node {
	d := &m.draft
	note := t("front.share.names.about", "max", strconv.Itoa(demo.MaxNames))
	if bad, ok := errors.AsType[*demo.NameError](d.problem); ok {
		note = t(bad.ID, bad.Args...)
	}
	names := dom.Input().ID("share-names").Type("text").Value(d.typed).Placeholder("api, blog, cart, db").Spellcheck(false)
	names.Attr("autocapitalize", "off").Aria("describedby", "share-names-note").Aria("invalid", d.problem != nil)
	names.OnInput(dom.Typed(func(list string) dom.Msg {
		d.typed = list
		d.problem = d.link.SetNames(list)
		return dom.Redraw{}
	}))
	choice := dom.Elem("fieldset").Body(dom.Elem("legend").Text(t("front.share.sliders")))
	for i := range demo.Sliders {
		choice.Append(d.sliderField(i, t))
	}
	return dom.Div().Class("front-share").Body(
		dom.Div().Class("copy").Body(
			dom.Label().For("share-names").Text(t("front.share.names")),
			names,
			dom.Small().ID("share-names-note").Role("status").Text(note),
		),
		choice,
	)
}

// sliderField sets a slider's initial value, and whether the embed shows the slider.
func (d *draft) sliderField(i int, t Text) *dom.Node {
	s := demo.Sliders[i]
	shown := dom.Input().Type("checkbox").DataSet("act", "show-"+s.Name).Attr("checked", !d.link.Hidden[i])
	shown.Aria("label", t("front.share.show", "name", sliderLabel(s, t)))
	shown.OnChange(func(dom.Event) dom.Msg {
		d.link.Hidden[i] = !d.link.Hidden[i]
		return dom.Redraw{}
	})
	slide := dom.Typed(func(value string) dom.Msg {
		settings := d.link.Settings()
		s.Read(&settings, value)
		d.link.SetSettings(settings)
		return dom.Redraw{}
	})
	return dom.Div().Body(shown, sliderInput(s, d.link.Settings(), t, slide))
}
