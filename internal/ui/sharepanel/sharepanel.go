// Package sharepanel is "Copy for an issue" and the Share panel, for recordings and for watches. Its
// elements are styled by web/viewer.css.
package sharepanel

import (
	"strings"

	"github.com/informerscope/informerscope/internal/ui/findingview"
	"github.com/informerscope/informerscope/internal/ui/viewer/dom"
	"github.com/informerscope/informerscope/internal/ui/viewer/link"
	"github.com/informerscope/informerscope/wasm/still"
	"github.com/informerscope/informerscope/wasm/text"
)

// The actions of the buttons that save a file. The screen's host carries them out.
const (
	SaveImage = "save-image"
	SaveCut   = "save-cut"
)

// The names of the saved files.
const (
	ImageName = "finding.svg"
	CutName   = "finding.jsonl.gz"
)

// examplePlace stands for the URL of a file that has not been uploaded.
const examplePlace = "https://example.com/" + CutName

// State is what the user has done in the panel. The zero State is closed.
type State struct {
	Open   bool
	Copied string // the name of the text that was copied last

	publishAt string // where the user will upload the cut
}

// Update handles a message from web/viewer-dom.js. It returns false if the message is not about sharing.
func (s *State) Update(action, value string) bool {
	switch action {
	case "share":
		s.Open = !s.Open
	case "publish-at":
		s.publishAt = value
	case "copied":
		s.Copied = value
	case "not-copied": // the panel has the text to select
		s.Open, s.Copied = true, ""
	default:
		return false
	}
	return true
}

// Subject is the finding, or else the reconcile, to share.
type Subject struct {
	Title    string
	Markdown string // "" for a reconcile
	// Link selects the subject in the open file, and InCut in a cut. The source of InCut is ignored.
	Link, InCut link.Link
	Arguments   string // of export and render, which select the subject
	CanRender   bool   // render takes Arguments
	CanCut      bool   // the browser can make the cut
}

// Panel draws a State.
type Panel struct {
	*State
	Lang string
	// Snippets returns the snippets for a link. The title names what it shows.
	Snippets func(to link.Link, title string) link.Snippets
}

func (p Panel) t(key string) string { return text.In(p.Lang, "viewer."+key) }

// Buttons adds the button that opens the panel, and one that copies the Markdown if there is any.
func (p Panel) Buttons(in *dom.Node, markdown string) {
	if markdown != "" {
		p.copyButton(in, p.t("issue"), "issue", markdown)
	}
	in.Add("button.v-button", p.t("share")).Set("data-act", "share").Flag("aria-expanded", p.Open)
}

// copyButton adds a button that copies a text. The key names the text.
func (p Panel) copyButton(in *dom.Node, label, key, content string) {
	if p.Copied == key {
		label = p.t("copied")
	}
	in.Add("button.v-button", label).Set("data-copy", content).Set("data-value", key).Set("aria-live", "polite")
}

func (p Panel) snippet(in *dom.Node, key, content string) {
	row := in.Add("div.v-snippet", "")
	row.Add("label", p.t("share."+key)).Add("textarea", "").Set("readonly", "").Set("rows", "2").Set("data-shows", content)
	p.copyButton(row, p.t("copy"), "share."+key, content)
}

// Show adds the ways to pass on a subject.
func (p Panel) Show(in *dom.Node, s Subject) {
	command := func(name, output string) string { return "informerscope " + name + " " + s.Arguments + " -o " + output }
	saving := in.Add("div.v-bar v-saving", "")
	if s.CanCut {
		saving.Add("button.v-button", p.t("share.save.cut")).Set("data-act", SaveCut)
	}
	if s.Markdown != "" {
		saving.Add("button.v-button", p.t("share.save.image")).Set("data-act", SaveImage)
		p.snippet(in, "markdown", s.Markdown)
	}
	saving.Add("span.v-small v-grow", p.t("share.private"))
	p.snippet(in, "html", command("export", "report.html"))
	if s.CanRender {
		p.snippet(in, "image", command("render", ImageName))
	}
	l := s.Link
	if !link.IsPublished(l.Source) {
		p.snippet(in, "upload", command("export", CutName))
		in.Add("label", p.t("share.place")).Add("input", "").Set("type", "url").Set("data-input", "publish-at").Set("data-shows", p.publishAt).Set("placeholder", examplePlace)
		l = s.InCut
		if l.Source = strings.TrimSpace(p.publishAt); !link.IsURL(l.Source) {
			l.Source = examplePlace
		}
	}
	snippets := p.Snippets(l, s.Title)
	p.snippet(in, "link", snippets.Link)
	p.snippet(in, "iframe", snippets.Frame)
	p.snippet(in, "element", snippets.Element)
	if snippets.Local {
		in.Add("p.v-notice", text.In(p.Lang, "share.local"))
	}
}

// Image returns a finding as an SVG file.
func Image(v *findingview.View) string {
	picture := v.Picture()
	return still.SVG(picture.Shapes, still.Options{W: picture.W, H: picture.H, Title: v.Finding.Headline, Desc: v.Finding.Detail, Bg: true})
}

// Quote returns a word for a POSIX shell.
func Quote(s string) string { return "'" + strings.ReplaceAll(text.Visible(s), "'", `'\''`) + "'" }
