// Package underload is the playground's mode "Under load", which answers whether a controller keeps up.
package underload

import (
	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Page is the screen.
type Page struct {
	// Copied is the result of copying the Go code.
	Copied tell.Saying

	app   *screen.Context
	modes func() *dom.Node

	form          form
	others        map[string]form // each question as the user left it
	showsSettings bool

	study   *load.Study // nil while the form has a problem
	fix     string      // the name of the chosen trial, or ""
	rerun   *load.Run   // the chosen trial's run, while it is computed
	percent int         // of the study, as it is shown
	player  player
	renders int
}

// New returns the screen. modes returns the switch between the playground's modes.
func New(app *screen.Context, modes func() *dom.Node) *Page {
	return &Page{app: app, modes: modes, form: form{settings: load.Questions[0].Settings()}, others: map[string]form{}, player: player{app: app}}
}

type (
	setField struct {
		field *load.Field
		value string
	}
	chooseFix      struct{ name string }
	toggleSettings struct{}
)

// Update implements [screen.Screen].
func (p *Page) Update(msg screen.Msg) bool {
	switch m := msg.(type) {
	case screen.Open:
		p.open()
	case screen.Leave:
		p.others[p.form.settings.Question] = p.form
		p.app.StopTimer(computeTimer)
	case setField:
		p.form.set(m.field, m.value)
		p.player.startAt = load.Auto
		p.startStudy()
	case chooseFix:
		p.fix = m.name
		p.player.startAt = load.Auto
		p.showRuns()
		p.compute(0)
	case toggleSettings:
		p.showsSettings = !p.showsSettings
	default:
		return p.player.update(msg)
	}
	return true
}

func (p *Page) open() {
	h := p.app.Hash
	form, problems := readForm(h)
	p.form = form
	p.fix = route.Own(h, route.LoadTry)
	p.app.ReportLink(append(problems, p.player.open(h)...))
	p.showsSettings = p.showsSettings || p.form.hidesProblem()
	p.startStudy()
}

// Link implements [screen.Screen].
func (p *Page) Link(h *route.Hash) {
	h.Own = p.form.link().Own
	route.SetOwn(h, route.LoadTry, p.fix)
	p.player.link(h)
}

// Href returns the link that returns to the user's work.
func (p *Page) Href() string { return p.href(&p.form) }

func (p *Page) href(f *form) string { return p.app.Href(f.link()) }

// Key implements [screen.Keyed]. Outside an embed, the space bar scrolls the page.
func (p *Page) Key(name string) screen.Msg {
	if name == "k" || name == " " && p.app.Hash.Embed {
		return stage.Toggle{}
	}
	return nil
}
