// Package standalone writes pre-rendered steps as a figure that needs no WebAssembly or server: as one HTML file
// (file.go), or as the scripts of a post (post.go). A figure is a list of steps, which web/player/player.js shows one
// at a time.
package standalone

import (
	"slices"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/story/keycolour"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// MaxSteps limits the steps of a file.
const MaxSteps = 200

// Doc is the content of a file.
type Doc struct {
	Lang, Title string
	Theme       string        // "light", "dark" or "hc"; otherwise the figure follows the host page, or the reader's system
	Last        int           // the number of the last step of the whole lesson
	Opening     int           // the index of the step that a reader starts with
	CodeFirst   bool          // the code starts open
	IsProgram   bool          // the steps' code is a recorded program, which each step opens with
	Each        time.Duration // how long Play takes for each step; 0 lets the step decide
	Steps       []Step
	Rest        *Rest   // nil in a lesson's file, which opens at Opening
	Source      *Source // optional
	Play        *Play   // optional
	Screen      *Screen // optional
	Post        *Post   // nil in one HTML file

	all        *tables // see Doc.tables
	heldShapes int     // see Doc.Add
}

// Step is one step. Everything but Caption is optional.
type Step struct {
	Number      int
	ID          string // for the URL parameter step
	Caption     []text.Span
	Tone        draw.Ink      // the colour of the caption's bold text
	Dwell       time.Duration // how long it takes to read
	Action      string        // see pace.Step
	IsCaptioned bool          // its caption is written, not generated
	Link        string        // to the web app
	AppLink     string        // of a Screen: the fragment that opens the app in this state

	Wide, Narrow Figure
	Card         *dom.Node // takes the place of the figures in "Start here", which then give only its size
	Code         Code
	Question     *Question // asked before the next step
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

// content is the markup of a figure.
type content struct {
	main, controls *dom.Node
	style          string // of its diagrams
	calls, code    string // the data of the panels, or ""
}

// content returns the figure in an element with the given tag.
func (d *Doc) content(tag string) (c content) {
	c.main = dom.New(tag+".main").Set("tabindex", "-1").Set("style", roomFor(d.Steps...).css())
	c.main.Set("data-opening", strconv.Itoa(d.Opening)).Flag("data-code-first", d.CodeFirst)
	if d.IsProgram {
		c.main.Set("data-program", "")
	}
	if d.Rest != nil {
		c.main.Set("data-rest", strconv.Itoa(d.Rest.Step)).Flag("data-autoplay", d.playsItself())
	}
	list := c.main.Add("ol", "").Set("start", strconv.Itoa(d.Steps[0].Number))
	all, keys, times := d.tables(), keysOf(d.Steps...), d.timing()
	for i := range d.Steps {
		item := d.step(&d.Steps[i], keys)
		times.set(item, d, i)
		list.Append(item)
	}
	if d.Screen != nil {
		d.Screen.inputs(c.main)
	}
	c.controls = d.controls(c.main)
	if d.Play != nil {
		d.calls(c.main)
	}
	if d.Source != nil {
		d.source(c.main)
		c.code = all.marks.template(d.Steps, all.paints).HTML() + `<script type="application/json" id="listings">` + d.Source.Data + "</script>"
	}
	c.style = all.paints.css(0)
	// The results come last, so that the steps are the same without them, and their own styles load with them.
	if d.Play != nil {
		ofSteps := len(all.paints.declarations)
		d.Play.finish()
		c.calls = "<style>" + all.paints.css(ofSteps) + `</style><script type="application/json" id="results">` + d.Play.data(d.Post) + "</script>"
	}
	return c
}

// theme returns the name of the figure's colours in Assets.
func (d *Doc) theme() string {
	if slices.Contains(themes, d.Theme) {
		return d.Theme
	}
	return "auto"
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

func (d *Doc) step(s *Step, keys keycolour.Keys) *dom.Node {
	number := strconv.Itoa(s.Number)
	item := dom.New("li").Set("data-step", number).Set("data-name", s.ID)
	item.Set("data-position", d.t("bio.step", "n", number, "m", strconv.Itoa(d.Last)))
	if s.AppLink != "" {
		item.Set("data-app-link", s.AppLink)
	}
	s.print(number, d.tables())
	s.picture(item, keys)
	if len(s.Code.Lines) > 0 {
		d.code(item, &s.Code)
	}
	if s.Question != nil {
		d.question(item, s.Question, number)
	}
	if s.Link != "" {
		item.Add("a.full", d.t("viewer.full")).Set("href", s.Link).Set("target", "_blank").Set("rel", "noopener")
	}
	return item
}

// picture adds the caption and the printed figures.
func (s *Step) picture(item *dom.Node, keys keycolour.Keys) {
	figure := item.Add("figure", "")
	addCaption(item.Add("p.caption"+map[draw.Ink]string{draw.Proc: " proc", draw.Err: " err"}[s.Tone], ""), keys.Split(s.Caption))
	if s.Wide.IsSequence {
		figure.Set("class", "sequence")
	}
	if s.Card != nil {
		figure.Append(s.Card)
	} else {
		figure.Append(s.Wide.printed.rows, s.Wide.printed.svg, s.Narrow.printed.svg)
	}
}

// question adds a question whose options open to show the verdict, which works without scripts.
func (d *Doc) question(in *dom.Node, q *Question, step string) {
	box := in.Add("section.ask", "").Set("role", "group").Set("aria-label", d.t("ask.title")).Set("tabindex", "-1")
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
	box.Add("button", d.t("ask.skip.button")).Set("type", "button")
}
