package start

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

// maxStates limits the idle states of a step in which a standalone file's buttons work.
const maxStates = 8

// Standalone returns a range of steps, counted from 0, as the content of one HTML file. If app is the URL of
// the web app, each step links to it.
func Standalone(from, to int, lang, app string) *standalone.Doc {
	doc := Outline(from, to, lang)
	for i := range doc.Steps {
		step := &doc.Steps[i]
		step.Card = recordCard(step.Number, Env{Lang: lang, Text: text.For(lang).Text})
		if app != "" {
			step.Link = app + "#p=" + PageName + "&step=" + strconv.Itoa(step.Number) + "&lang=" + lang
		}
	}
	return doc
}

// The sizes of a card in a figure, with the button below its picture, px.
var wideCard, narrowCard = standalone.Figure{W: 616, H: 294}, standalone.Figure{W: 324, H: 476}

// Outline returns the captions and sizes of [Standalone], which cost much less than its pictures.
func Outline(from, to int, lang string) *standalone.Doc {
	say := text.For(lang).Text
	doc := &standalone.Doc{Lang: lang, Title: say("start.title"), Last: len(steps) - 1}
	for n := from; n <= to; n++ {
		id := steps[n].id
		lead, more := text.Plain(say("start."+id)), say("start."+id+".more")
		caption := append([]text.Span{{Text: lead + "\n", Bold: true}}, standalone.Spans(more)...)
		doc.Steps = append(doc.Steps, standalone.Step{Number: n, ID: id, Caption: caption, Dwell: scenarios.Reading(lead + more), Wide: wideCard, Narrow: narrowCard})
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
	var looks []string
	shapes := shapeTable{all: dom.SVG("svg"), numbers: map[string]int{}}
	record := func(m *Model) int {
		v := view{m, env}
		look := v.look()
		if i := slices.Index(looks, look); i >= 0 {
			return i
		}
		toggles := v.controls()
		isOther := func(c *dom.Node) bool { return c.Get("class") != "start-toggle" }
		toggles.Body(slices.DeleteFunc(slices.Clone(toggles.Children()), isOther)...)
		picture := node("div", "", "", v.picture(), toggles).Flag("data-busy", m.Busy())
		if m.acted { // the first picture needs no script
			shapes.share(picture)
		}
		pictures, looks = append(pictures, picture), append(looks, look)
		return len(pictures) - 1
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
	card := node("div", "start about-"+steps[n].subject, "", pictures[0])
	for _, picture := range pictures {
		for _, button := range enabledButtons(picture) {
			if button.Get("data-then") == "" {
				button.Set("aria-disabled", "true")
			}
		}
		card.Append(node("template", "", "", picture))
	}
	return card.Append(node("template", "", "", shapes.all))
}

// look returns a text that is equal for equal pictures, and costs much less than drawing one.
func (v view) look() string {
	rec := v.world.Recorder()
	look := fmt.Sprint(v.description().TextContent(), v.result(v.earlier), v.Busy(), v.values("q"))
	for _, cached := range v.values("cache." + podKind) {
		name, _, _ := strings.Cut(cached, "@")
		look += name
	}
	for seq := v.moment.From + 1; seq <= rec.Len(); seq++ {
		e := rec.Event(seq)
		look += e.Op.String() + rec.Text(e.Key)
	}
	return look
}

// shapeTable holds each distinct element of a step's drawings once, because the drawings differ little.
type shapeTable struct {
	all     *dom.Node
	numbers map[string]int // by markup
}

// share replaces the content of each drawing and group with its numbers in the table.
func (t shapeTable) share(n *dom.Node) {
	for _, child := range n.Children() {
		t.share(child)
	}
	if n.Tag() != "svg" && n.Tag() != "g" {
		return
	}
	var list []string
	for _, child := range n.Children() {
		markup := child.HTML()
		if _, known := t.numbers[markup]; !known {
			t.numbers[markup] = len(t.numbers)
			t.all.Append(child)
		}
		list = append(list, strconv.Itoa(t.numbers[markup]))
	}
	n.Body().Set("data-shapes", strings.Join(list, " "))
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
