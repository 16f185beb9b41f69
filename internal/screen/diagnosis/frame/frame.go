// Package frame is the layout that recordings, watches and the cases share: a left column of things to
// ask about, a headline, tabs and panes. web/viewer/viewer.css styles it.
package frame

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// maxFindings limits the findings that the left column lists.
const maxFindings = 200

// Frame holds the parts of a screen. They keep their places, so that the browser can reuse their elements.
type Frame struct {
	// Source, Cases, Found and Search are at the top of Left. A screen adds its own sections below them.
	Left, Source, Cases, Found, Search *dom.Node
	Headline, Above, Notices           *dom.Node
	// Tabs, Steps and Tools share the bar above Panes.
	Tabs, Steps, Tools, Panes *dom.Node

	lang string
}

// New adds an empty frame to root. Tab names the current tab.
func New(root *dom.Node, lang, tab string) *Frame {
	columns := root.Add("div.v-columns", "").Set("data-tab", tab)
	f := &Frame{Left: columns.Add("div.v-left", ""), lang: lang}
	f.Source, f.Cases = f.Left.Add("section", ""), f.Left.Add("div.v-cases", "")
	f.Found, f.Search = f.Left.Add("section.v-found", ""), f.Left.Add("section.v-search", "")
	main := columns.Add("div.v-main", "")
	f.Headline, f.Above, f.Notices = main.Add("h1", ""), main.Add("div", ""), main.Add("div", "")
	bar := main.Add("div.v-bar v-tabs", "")
	f.Tabs, f.Steps, f.Tools = bar.Add("div.v-tab-list", ""), bar.Add("div.v-bar v-occurrences", ""), bar.Add("div.v-bar v-sharing", "")
	f.Panes = main.Add("div.v-panes", "")
	return f
}

func (f *Frame) t(key string, args ...string) string { return text.In(f.lang, "viewer."+key, args...) }

// Tab adds a tab that sends the message "tab".
func (f *Frame) Tab(label, tab string, current bool) {
	f.Tabs.Add("button.v-tab", label).Set("data-act", "tab").Set("data-value", tab).Flag("aria-pressed", current)
}

// SearchBox adds the field that sends the message "search". About says what it finds.
func (f *Frame) SearchBox(query, placeholder, about string) {
	f.Search.Add("input", "").Set("type", "search").Set("data-input", "search").Set("data-shows", query).
		Set("placeholder", placeholder).Set("aria-label", about).Set("title", about).Flag("spellcheck", false)
}

// CopyForIssue adds the button that copies a finding as Markdown.
func (f *Frame) CopyForIssue(markdown string, copied bool) {
	label := f.t("issue")
	if copied {
		label = f.t("copied")
	}
	f.Tools.Add("button.v-button", label).Set("data-copy", markdown).Set("data-value", Issue).Set("aria-live", "polite")
}

// Issue is the value of the message "copied" for the button of CopyForIssue.
const Issue = "issue"

// List is a screen's findings, with the warnings first.
type List struct {
	Total, Warnings int
	Current         int    // or -1
	NotesOpen       bool   // the user has sent the message "notes"
	None            string // says that there are no findings
	// Card returns a finding in words, and the value of the message "finding" that selects it.
	Card func(i int) (said evidence.Finding, value string)
}

// Findings lists the warnings. Notes follow on request, or if there are no warnings.
func (f *Frame) Findings(l List) {
	f.Found.Add("h2", f.t("findings"))
	cards, listed := f.Found.Add("div.v-findings", ""), l.Total
	folded := l.Warnings > 0 && l.Warnings < l.Total && l.Current < l.Warnings && !l.NotesOpen
	if folded {
		listed = l.Warnings
	}
	for i := range min(maxFindings, listed) {
		said, value := l.Card(i)
		card := cards.Add("button.v-finding "+string(said.Severity), "").Set("data-act", "finding").Set("data-value", value).Flag("aria-current", i == l.Current)
		breakable(card.Add("b", ""), said.Title)
		card.Add("small", f.t(string(said.Severity)))
		card.Add("span", said.Brief)
	}
	if folded {
		cards.Add("button.v-small v-notes", f.t("notes", "n", draw.Number(l.Total-l.Warnings))).Set("data-act", "notes")
	}
	if listed > maxFindings {
		f.Found.Add("p.v-small", f.t("more", "n", draw.Number(listed-maxFindings)))
	}
	if l.Total == 0 {
		f.Found.Add("p.v-small", l.None)
	}
}

// breakable adds text with a field's path. Browsers would otherwise break a long path in the middle of a word.
func breakable(in *dom.Node, s string) {
	from := 0
	for i := 1; i < len(s); i++ {
		if s[i] == '[' || s[i-1] == '/' {
			in.Add("", s[from:i])
			in.Add("wbr", "")
			from = i
		}
	}
	in.Add("", s[from:])
}

// Tool adds a button that shows a symbol, has a name for screen readers, and sends an action with a number.
func Tool(in *dom.Node, symbol, name, action string, value int, enabled bool) {
	in.Add("button.v-tool", symbol).Set("data-act", action).Set("data-value", strconv.Itoa(value)).
		Set("title", name).Set("aria-label", name).Flag("aria-disabled", !enabled)
}

// Markup adds a message's bold and code spans.
func Markup(in *dom.Node, message string) {
	for _, span := range text.Spans(message) {
		element := ""
		if span.Code {
			element = "code.inline"
		} else if span.Bold {
			element = "b"
		}
		in.Add(element, span.Text)
	}
}
