// Package standalone writes pre-rendered steps as one HTML file for a blog post. The file needs no
// WebAssembly, server or network. It is a list of steps, which web/standalone.js shows one at a time.
package standalone

import (
	"html"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/keycolour"
	"github.com/informerscope/informerscope/internal/ui/link"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/text"
)

// MaxSteps limits the steps of a file.
const MaxSteps = 200

// Doc is the content of a file.
type Doc struct {
	Lang, Title string
	Theme       string // "light", "dark" or "hc"; otherwise the file follows the reader's system
	Last        int    // the number of the last step of the whole lesson
	Opening     int    // the index of the step that the file shows first
	CodeFirst   bool   // the code starts open even if the diagram then has to scroll
	Steps       []Step
	Source      *Source // optional
	Play        *Play   // optional
}

// Step is one step. Everything but Caption is optional.
type Step struct {
	Number  int
	ID      string // for the URL parameter step
	Caption []text.Span
	Tone    draw.Ink      // the colour of the caption's bold text
	Dwell   time.Duration // how long Play stays
	Link    string        // to the web app

	Wide, Narrow Figure
	Tall         Figure    // takes the place of Wide while the code is closed, if Wide would leave that room empty
	Card         *dom.Node // takes the place of the figures in "Start here"
	Code         Code
	Question     *Question // asked before the next step
}

// Code is the listing beside a step.
type Code struct {
	Title string
	Lines []Line
}

// Line is a line of code.
type Line struct {
	Gutter string
	Class  string // any of "current", "faulty", "added", "removed", and "focus" for the line to scroll to
	Spans  []text.Span
	Note   string
	Check  []Line // the lines that replace a folded line when the reader opens it
}

// Question is a multiple-choice question. Its texts have the markup of captions.
type Question struct {
	Text    string
	Options []Option
}

// Option is an answer with its explanation.
type Option struct {
	Text, Why string
	Right     bool
}

// Spans parses the markup of a caption, and removes characters that hide or reorder text.
func Spans(caption string) []text.Span { return text.Spans(text.Isolated(caption)) }

// Tallest returns the height of the tallest diagram, with the source below it, px.
func (d *Doc) Tallest() (h float64) {
	for _, step := range d.Steps {
		h = max(h, step.Wide.H, step.Narrow.H)
	}
	if d.Source != nil && d.Source.Opens {
		h += SourceRoom
	}
	return h
}

// Snippet returns the HTML that shows a file in a post. The iframe is higher than usual if the tallest
// diagram, in px, would have to scroll. In a short window it gives up the room for the source, so that
// the caption and the buttons are in view together.
func Snippet(file, title string, tallest float64, playable bool) string {
	const usual, tallDiagram, aroundDiagram = 600, 560, 150
	height := usual
	if tallest > tallDiagram {
		height = int(tallest) + aroundDiagram
	}
	least := max(usual, height-SourceRoom)
	if playable {
		height += callsRoom
		least += callsRoom
	}
	style := "border:0"
	if least < height {
		style += ";max-height:max(88vh," + strconv.Itoa(least) + "px)"
	}
	return `<iframe src="` + link.Attribute.Replace(file) + `" title="` + link.Attribute.Replace(title) +
		`" width="100%" height="` + strconv.Itoa(height) + `" sandbox="allow-scripts allow-popups allow-popups-to-escape-sandbox" style="` + style + `"></iframe>`
}

// policy lets the file make no request.
const policy = "default-src 'none'; script-src 'unsafe-inline'; style-src 'unsafe-inline'; font-src data:; img-src data:; base-uri 'none'"

// tables is what the steps of a file share.
type tables struct {
	keys   keycolour.Keys
	paints paints
	marks  markTable
}

// HTML returns the file. The fonts come last, so that they do not delay the first step.
func (d *Doc) HTML(a Assets) string {
	d.Play.Compute(math.MaxInt)
	style := colours(d.Theme) + a.style
	if d.Steps[0].Card != nil {
		style += a.startStyle
	}
	main := dom.New("main").Set("data-opening", strconv.Itoa(d.Opening)).Flag("data-coding", d.followsCode()).Flag("data-code-first", d.CodeFirst)
	main.Add("h1", d.Title)
	list := main.Add("ol", "").Set("start", strconv.Itoa(d.Steps[0].Number))
	all := &tables{keys: keysOf(d.Steps...), marks: markTable{spareOf: map[string]int{}}}
	if d.Play != nil {
		all.paints = slices.Clone(d.Play.paints)
	}
	for i := range d.Steps {
		d.step(list, &d.Steps[i], all)
	}
	listings := ""
	if d.Play != nil {
		d.calls(main, list)
		a.script = a.callsScript + a.script
		listings = "\n" + `<script type="application/json" id="results">` + d.Play.data() + "</script>"
	}
	if d.Source != nil {
		d.source(main)
		all.marks.write(main, &all.paints)
		style += a.sourceStyle
		a.script = a.sourceScript + a.script
		listings += "\n" + `<script type="application/json" id="listings">` + d.Source.Data + "</script>"
	}
	if d.Play != nil {
		style += a.callsStyle
	}
	d.controls(main)
	return `<!doctype html>
<html lang="` + html.EscapeString(d.t("standalone.lang")) + `">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="` + policy + `">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="generator" content="Informerscope">
<link rel="icon" href="data:,">
<title>` + html.EscapeString(d.Title) + `</title>
<style>` + style + all.paints.css() + `</style>
<script>document.documentElement.className = "loading"</script>
` + main.HTML() + listings + "\n<script>\n" + a.script + "</script>\n<style>" + a.fonts + "</style>\n</html>\n"
}

// followsCode reports whether several steps mark a line, and at least three in four. Otherwise the code starts
// closed. The choice holds for the whole file, so that the diagram keeps its size from step to step.
func (d *Doc) followsCode() bool {
	steps, marked := d.Steps[d.Opening:], 0
	for _, s := range steps {
		if slices.ContainsFunc(s.Code.Lines, func(l Line) bool { return l.Class != "" }) {
			marked++
		}
	}
	return marked > 1 && 4*marked >= 3*len(steps)
}

func (d *Doc) t(key string, args ...string) string { return text.In(d.Lang, key, args...) }

func addSpans(in *dom.Node, spans []text.Span) {
	for _, s := range spans {
		element := in
		if s.Bold {
			element = element.Add("b", "")
		} else if s.Italic {
			element = element.Add("em", "")
		}
		if s.Code {
			element = element.Add("code", "")
		}
		element.Add("", s.Text)
	}
}

func (d *Doc) step(list *dom.Node, s *Step, all *tables) {
	number := strconv.Itoa(s.Number)
	item := list.Add("li", "").Set("data-step", number).Set("data-name", s.ID).Set("data-dwell", strconv.Itoa(int(s.Dwell.Milliseconds())))
	item.Set("data-position", d.t("bio.step", "n", number, "m", strconv.Itoa(d.Last)))
	s.picture(item, number, all)
	if len(s.Code.Lines) > 0 {
		d.code(item, &s.Code)
	}
	if s.Question != nil {
		d.question(item, s.Question, number)
	}
	if s.Link != "" {
		item.Add("a.full", d.t("viewer.full")).Set("href", s.Link).Set("target", "_blank").Set("rel", "noopener")
	}
}

// picture adds the caption and the figures. The number keeps their ids apart from those of other steps.
func (s *Step) picture(item *dom.Node, number string, all *tables) {
	addCaption(item.Add("p.caption"+map[draw.Ink]string{draw.Proc: " proc", draw.Err: " err"}[s.Tone], ""), all.keys.Split(s.Caption))
	figure := item.Add("figure", "")
	if s.Card != nil {
		figure.Append(s.Card)
	} else {
		if s.Tall.Shapes != nil {
			s.Tall.add(figure, "tall", "t"+number, &all.paints)
		}
		all.marks.add(s.Wide.Marks, s.Wide.add(figure, "wide", "w"+number, &all.paints))
		all.marks.add(s.Narrow.Marks, s.Narrow.add(figure, "narrow", "n"+number, &all.paints))
	}
}

func (d *Doc) code(in *dom.Node, c *Code) {
	box := in.Add("section.code", "").Set("role", "group").Set("aria-label", d.t("loop.tab.code"))
	box.Add("h2", c.Title)
	lines := box.Add("div.lines", "").Set("tabindex", "0").Set("role", "group").Set("aria-label", c.Title).Set("translate", "no")
	d.lines(lines, c.Lines)
}

func (d *Doc) lines(in *dom.Node, lines []Line) {
	for _, line := range lines {
		row := in.Add("p", "")
		if line.Class != "" {
			row.Set("class", strings.TrimSpace(line.Class))
		}
		if strings.Contains(line.Class, "current") {
			row.Set("aria-current", "step")
		}
		row.Add("i", line.Gutter)
		code := row.Add("code", "")
		addSpans(code, line.Spans)
		if line.Check != nil {
			code.Add("button", "…").Set("aria-label", d.t("loop.code.check.show"))
			d.lines(row.Add("template", ""), line.Check)
		}
		if line.Note != "" {
			row.Add("small", line.Note)
		}
	}
}

// question adds a question whose options open to show the verdict, which works without scripts.
func (d *Doc) question(in *dom.Node, q *Question, step string) {
	box := in.Add("section.ask", "").Set("role", "group").Set("aria-label", d.t("ask.title"))
	addSpans(box.Add("h2", ""), Spans(q.Text))
	for _, o := range q.Options {
		spec, verdict := "details.wrong", "lesson.wrong"
		if o.Right {
			spec, verdict = "details.right", "ask.right"
		}
		option := box.Add(spec, "").Set("name", "ask"+step)
		addSpans(option.Add("summary", ""), Spans(o.Text))
		why := option.Add("p", "")
		why.Add("b", d.t(verdict)+d.t("play.between"))
		addSpans(why, Spans(o.Why))
	}
}

func (d *Doc) controls(in *dom.Node) {
	bar := in.Add("div.controls", "")
	button := func(id, label string) *dom.Node { return bar.Add("button", label).Set("type", "button").Set("id", id) }
	button("back", "‹").Set("aria-label", d.t("page.back"))
	button("next", d.t("page.step"))
	if slices.ContainsFunc(d.Steps, func(s Step) bool { return diagram.Stops(s.Wide.Moves) != nil }) {
		button("swap", d.t("closeup.heap.next"))
	}
	button("play", d.t("page.play.start")).Set("data-pause", d.t("page.pause"))
	button("code", d.t("loop.tab.code"))
	bar.Add("span", "").Set("id", "position")
	in.Add("p", "").Set("id", "tip").Set("translate", "no")
	in.Add("p.sr", "").Set("id", "said").Set("role", "status")
}
