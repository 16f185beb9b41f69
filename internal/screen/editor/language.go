package editor

import (
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

// LanguageView is the view of the page that describes the scenario language.
func (p *Page) LanguageView() screen.View {
	return screen.View{Title: p.T("lang.title"), BodyClass: "language", Body: p.Language()}
}

// Language is the reference of the language of scenarios, made of its own tables.
func (p *Page) Language() []*dom.Node {
	row := func(form string, help string, example string) *dom.Node {
		return dom.Tr().Body(dom.Th().Scope("row").Body(dom.Code().Text(form)), dom.Td().Text(help), dom.Td().Body(dom.Pre().Hidden(example == "").Text(example)))
	}
	table := func(title string, rows []*dom.Node) *dom.Node {
		return dom.Table().Body(
			dom.Caption().Class("sr").Text(title),
			dom.THead().Class("sr").Body(dom.Tr().Body(dom.Th().Scope("col").Text(p.T("lang.form")), dom.Th().Scope("col").Text(p.T("lang.means")), dom.Th().Scope("col").Text(p.T("lang.example")))),
			dom.TBody().Body(rows...))
	}
	section := func(title, about string, body ...*dom.Node) *dom.Node {
		return dom.Section().Body(append([]*dom.Node{dom.H2().Text(title), dom.P().Class("quiet").Hidden(about == "").Text(about)}, body...)...)
	}
	var lines, keys, views, loop []*dom.Node
	for _, r := range scenarios.LoopHelp(p.Lang()) {
		loop = append(loop, row(r.Form, r.Help, strings.Trim(r.Examples, "\n")))
	}
	for _, r := range scenarios.Grammar(p.Lang()) {
		lines = append(lines, row(r.Form, r.Help, strings.Trim(r.Examples, "\n")))
	}
	for _, h := range scenarios.Headers() {
		keys = append(keys, row(h.Key+":", scenarios.HeaderHelp(p.Lang(), h), h.Key+": "+h.Example))
	}
	for _, v := range scenarios.Held(p.Lang()) {
		views = append(views, row(v.Name, v.Help, strings.TrimSuffix(v.Name+"="+v.Example, "=")))
	}
	var commands []*dom.Node
	all := sim.InGroups()
	for _, g := range screen.VerbGroups {
		var rows []*dom.Node
		for _, v := range all {
			if v.At == g {
				rows = append(rows, row(v.Form(), scenarios.VerbHelp(p.Lang(), v), scenarios.VerbExample(v)))
			}
		}
		commands = append(commands, dom.H3().Text(p.T("group."+g.Name())), table(p.T("group."+g.Name()), rows))
	}
	for _, structure := range sim.Structures() {
		var rows []*dom.Node
		for _, v := range sim.Methods(structure) {
			rows = append(rows, row(v.Form(), scenarios.VerbHelp(p.Lang(), v), scenarios.VerbExample(v)))
		}
		commands = append(commands, dom.H3().Text("structure: "+structure), table(structure, rows))
	}
	return []*dom.Node{
		dom.H1().Text(p.T("lang.title")),
		dom.P().Class("lead").Text(p.T("lang.lead")),
		section(p.T("tutorial.title"), "", p.Tutorial()),
		section(p.T("lang.whole"), p.T("lang.whole.about"), dom.Pre().Class("whole").TabIndex(0).Text(scenarios.Sample())),
		section(p.T("lang.lines"), p.T("lang.lines.about"), table(p.T("lang.lines"), lines)),
		section(p.T("lang.keys"), p.T("lang.keys.about"), table(p.T("lang.keys"), keys)),
		section(p.T("lang.commands"), p.T("lang.commands.about"), commands...),
		section(p.T("lang.views"), p.T("lang.views.about"), table(p.T("lang.views"), views)),
		section(p.T("loop.play"), p.T("loop.language"), dom.Pre().Class("whole").TabIndex(0).Text(scenarios.LoopSample()), table(p.T("loop.play"), loop)),
	}
}

// tutorialSteps are the parts of a small scenario. Together they form a valid file.
var tutorialSteps = []struct{ message, lines string }{
	{"tutorial.header", "id: my-scenario\nworkers: W1"},
	{"tutorial.commands", "Add web\nW1 Get\nAdd web"},
	{"tutorial.caption", "@changed `web` is dirty again."},
	{"tutorial.assert", "----\nd={web}  p={web:W1}"},
	{"tutorial.block", "step finish and repeat {\n  W1 Done web\n  W1 Get => web\n}"},
}

// Tutorial explains how to write a first scenario.
func (p *Page) Tutorial() *dom.Node {
	var steps []*dom.Node
	for _, s := range tutorialSteps {
		steps = append(steps, dom.Li().Body(dom.P().Body(dom.Markup(p.T(s.message))...), dom.Pre().Text(s.lines)))
	}
	return dom.Div().Class("tutorial").Body(dom.Ol().Body(steps...), dom.P().Body(dom.Markup(p.T("tutorial.next"))...))
}
