// Package route reads and writes the links of the web app, and lists its pages.
package route

import (
	"cmp"
	"net/url"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/ui/link"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// Hash is all the state that a link carries. The zero value is the home page in the user's language and theme. Only
// this package parses and formats the URL's fragment.
type Hash struct {
	Page      string // p: the name of a Page
	Lesson    string // s
	Step      int    // 0 is before the first, Newest the last there is
	Part      int    // of the step, from 1; 0 is the whole step
	View      string // "", one of viewname.All, or viewname.Graph
	Lanes     string // the parties that the sequence shows, in order
	Engine    string
	Queue     string // "client-go", "priority"
	Compare   string // engines or queues side by side: "all", "classic,atomic", or "client-go,priority"
	Lang      string
	Theme     string // "", "light", "dark", "hc" (high contrast)
	Embed     bool
	Resource  string // res: "pods", "apps/v1/deployments"
	Namespace string // ns
	Selector  string // selector: the label selector in live mode
	Index     string // index: the user's indexes in live mode; see LiveIndex
	Workload  string // workload: the only row that live mode shows, such as "shop/web"
	Inline    string // z: commands of a playground, "Add a; W1 Get"
	File      bool   // the lesson or trace is a file: src=file is the reader's own, which a link cannot carry
	Src       string // src: the file's URL, such as "../mine.iq"
	Packed    string // iq: the file's compressed text; see files.Unpack
	Prose     string // md: the compressed translation of that text
	Exercise  string // ex: the goal of a playground
	Of        string // of: the class plan, or a quiz's question set
	Stop      int    // stop: the number of a plan's stop, from 1; without Of, of the teacher's own plan
	Seed      int    // seed: the order of a quiz; 0 is random
	Set       string // settings of a playground, "workers:3,limiter:bucket"
	If        string // if: one branch per line, such as "5:W2 Get; Add b"; see Future
	Token     string // key: the key whose history is open, and whose rows the sequence keeps
	Zone      string // the zone whose explanation is open: "dirty", of several side by side "fifo|classic"
	Code      string // the code pane's tab; "0" closes the pane, and "" opens it if there is room
	Side      string // "metrics" unfolds the metrics of the work queue
	Speed     string // "2" plays twice as fast; one of Speeds
	Predict   string // "0": questions are shown, not asked; "1": they are asked in a small frame, too
	Present   bool   // present=1: for a projector
	Frame     Frame  // the options of an embed

	// StepID, FromID and ToID are step ids that take the place of Step, Frame.From and Frame.To.
	// Parse sets them only for a scenario file; it resolves the ids of a built-in lesson itself.
	StepID, FromID, ToID string

	// Informer opens one pipeline of a control loop, and Controller selects one of its controllers.
	Informer, Controller string
	// Program holds the controllers of a control loop playground or exercise.
	Program string
	// Turn is the action of a lesson's "Your turn" whose result is shown.
	Turn string
	// Line is a line of client-go within the step, such as "Typed.Add:245". Func is the function to show first.
	Line, Func string

	Viewer link.Link // the recording viewer's selection
	Home   demo.Link // the names and sliders of the home page
	Own    string    // the parameters that only this page has, encoded
}

// GraphPlan returns the part of the graph that the link names, or "".
func (h *Hash) GraphPlan() string { return viewname.GraphPart(h.View) }

// Replays reports whether the link has playground commands.
func (h Hash) Replays() bool { return h.isPlayground() && (h.Inline != "" || h.If != "") }

// IsFresh reports whether the link opens a playground and says nothing about its contents. Such a playground
// gets two objects. Any other link must open the simulation that it always has.
func (h Hash) IsFresh() bool {
	hasContents := h.Lesson+h.Exercise+h.Program+h.Inline+h.If != "" || h.File
	hasSettings := h.Set != "" && h.Set != PlaygroundHash().Set || h.View+h.Engine+h.Compare != ""
	return h.isPlayground() && !hasContents && !hasSettings
}

// Elsewhere returns the user's and the author's display settings, which carry over to other pages. The playback range
// does not, because it belongs to one run.
func (h Hash) Elsewhere() Hash {
	f := h.Frame
	f.From, f.To = 0, 0
	f.Loop = false
	f.Autoplay = false
	f.At = ""
	return Hash{Lang: h.Lang, Theme: h.Theme, Embed: h.Embed, Code: h.Code, Side: h.Side, Speed: h.Speed, Predict: h.Predict, Present: h.Present, Frame: f}
}

// Instead returns the link to the start of a lesson that replaces an unknown one, without its step, view and engine.
func (h Hash) Instead(lesson string) Hash {
	h = h.Elsewhere()
	h.Page, h.Lesson = "lesson", lesson
	return h
}

// String prints the hash with its #, defaults left out. Parse(h.String()) is h.
func (h Hash) String() string {
	var parts []string
	var last string
	put := func(name, value string) {
		if value != "" {
			parts = append(parts, name+"="+url.QueryEscape(value))
			last = value
		}
	}
	if h.Embed {
		parts = append(parts, "embed")
	}
	put("p", h.Page)
	put("s", h.Lesson)
	startsLater := h.Frame.From > 0 || h.FromID != "" || h.IsFigure()
	needsZero := h.Replays() || startsLater
	namesStep := h.Step > 0 || h.Step == 0 && h.Embed // an embed without one opens Page.StepZero
	if h.StepID != "" {
		put("step", h.StepID)
	} else if ids := PageOf(h.Page).Steps; namesStep && h.Step < len(ids) {
		put("step", ids[h.Step])
	} else if h.Step > 0 || h.Step == 0 && needsZero {
		put("step", strconv.Itoa(h.Step))
	}
	if h.Part > 0 {
		put("part", strconv.Itoa(h.Part))
	}
	put("view", h.View)
	put("lanes", h.Lanes)
	put("informer", h.Informer)
	put("controller", h.Controller)
	put("engine", h.Engine)
	put("queue", h.Queue)
	put("compare", h.Compare)
	put("res", h.Resource)
	put("ns", h.Namespace)
	put("selector", h.Selector)
	put("index", h.Index)
	put("workload", h.Workload)
	put("ex", h.Exercise)
	put("of", h.Of)
	if h.Stop > 0 {
		put("stop", strconv.Itoa(h.Stop))
	}
	if h.Seed > 0 {
		put("seed", strconv.Itoa(h.Seed))
	}
	put("set", h.Set)
	put("program", h.Program)
	put("z", packedIfLong(h.Inline))
	put("if", packedIfLong(h.If))
	put("turn", h.Turn)
	if h.Src == "" && h.Packed == "" && h.File {
		put("src", "file")
	}
	put("src", h.Src)
	put("iq", h.Packed)
	put("md", h.Prose)
	put("key", h.Token)
	put("zone", h.Zone)
	put("code", h.Code)
	put("func", h.Func)
	put("line", h.Line)
	put("side", h.Side)
	put("speed", h.Speed)
	put("predict", h.Predict)
	if h.Present {
		put("present", "1")
	}
	ids := map[string]string{"from": h.FromID, "to": h.ToID}
	for _, k := range frameKeys {
		put(k.name, cmp.Or(ids[k.name], k.say(h.Frame)))
	}
	h.Home.Each(put)
	put("lang", h.Lang)
	put("theme", h.Theme)
	h.Viewer.Each(put)
	for _, name := range PageOf(h.Page).Params {
		put(h.Page+"."+name, Own(h, name))
	}
	if link.EndsLikeSentence(last) {
		parts = append(parts, "")
	}
	return "#" + strings.Join(parts, "&")
}

// Watched returns the link to the Live view with only the objects and indexes of h.
func (h Hash) Watched() Hash {
	return Hash{Page: link.LivePage, Resource: h.Resource, Namespace: h.Namespace, Selector: h.Selector, Index: h.Index}
}

// IsSandbox reports whether the link opens a playground without a lesson or a goal.
func (h Hash) IsSandbox() bool { return h.isPlayground() && h.Lesson+h.Exercise == "" && !h.File }

// FromLink reports whether the link contains a file or its URL.
func (h Hash) FromLink() bool { return h.Src != "" || h.Packed != "" }

// Source identifies the link's file, or is "" if there is none.
func (h Hash) Source() string {
	if h.Prose != "" {
		return h.Src + h.Packed + " " + h.Prose
	}
	return h.Src + h.Packed
}
