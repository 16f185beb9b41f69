package start

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/standalone"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/text"
)

// maxStates limits the idle states of a step in which a standalone file's buttons work.
const maxStates = 8

// Standalone returns a range of steps, counted from 0, as the content of one HTML file. If app is the URL of
// the web app, each step links to it.
func Standalone(from, to int, lang, app string) *standalone.Doc {
	env := Env{Text: text.For(lang).Text}
	doc := &standalone.Doc{Lang: lang, Title: env.Text("start.title"), Last: len(steps) - 1}
	for n := from; n <= to; n++ {
		id := steps[n].id
		lead, more := text.Plain(env.Text("start."+id)), env.Text("start."+id+".more")
		caption := append([]text.Span{{Text: lead + "\n", Bold: true}}, standalone.Spans(more)...)
		step := standalone.Step{Number: n, ID: id, Caption: caption, Dwell: scenarios.Reading(lead + more), Card: recordCard(n, env)}
		if app != "" {
			step.Link = app + "#p=" + Page + "&step=" + strconv.Itoa(n) + "&lang=" + lang
		}
		doc.Steps = append(doc.Steps, step)
	}
	return doc
}

// recordCard simulates the buttons of step n. The card has a template for each picture that can follow,
// and each button lists in data-then the pictures that it leads to.
func recordCard(n int, env Env) *dom.Node {
	type state struct {
		picture int
		actions []string // that lead to it
	}
	var pictures []*dom.Node
	var markups []string
	record := func(m *Model) int {
		v := view{m, env}
		toggles := v.controls()
		isOther := func(c *dom.Node) bool { return c.Get("class") != "start-toggle" }
		toggles.Body(slices.DeleteFunc(slices.Clone(toggles.Children()), isOther)...)
		picture := node("div", "", "", v.picture(), toggles).Flag("data-busy", m.Busy())
		markup := picture.HTML()
		if !slices.Contains(markups, markup) {
			pictures, markups = append(pictures, picture), append(markups, markup)
		}
		return slices.Index(markups, markup)
	}
	states := []state{{picture: record(Open(n))}}
	for i := 0; i < min(len(states), maxStates); i++ {
		for _, button := range enabledButtons(pictures[states[i].picture]) {
			m, actions := Open(n), append(slices.Clone(states[i].actions), button.Get(ActionAttr))
			var then []string
			for _, action := range actions[:len(actions)-1] {
				for m.Do(action); m.Busy(); {
					m.Tick()
				}
			}
			for m.Do(button.Get(ActionAttr)); m.Busy(); m.Tick() {
				then = append(then, strconv.Itoa(record(m)))
			}
			idle := record(m)
			button.Set("data-then", strings.Join(append(then, strconv.Itoa(idle)), " "))
			if !slices.ContainsFunc(states, func(s state) bool { return s.picture == idle }) {
				states = append(states, state{idle, actions})
			}
		}
	}
	card := node("div", "start about-"+steps[n].subject, "", pictures[0]).Set("data-pace", strconv.Itoa(int(Pace.Milliseconds())))
	for _, picture := range pictures {
		for _, button := range enabledButtons(picture) {
			if button.Get("data-then") == "" {
				button.Set("aria-disabled", "true")
			}
		}
		card.Append(node("template", "", "", picture))
	}
	return card
}

func enabledButtons(in *dom.Node) (buttons []*dom.Node) {
	if in.Get(ActionAttr) != "" && in.Get("aria-disabled") == "" {
		return []*dom.Node{in}
	}
	for _, child := range in.Children() {
		buttons = append(buttons, enabledButtons(child)...)
	}
	return buttons
}
