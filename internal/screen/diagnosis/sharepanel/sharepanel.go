// Package sharepanel is the Share dialog of recordings and watches. It has the elements and the styles of
// the lessons' dialog.
package sharepanel

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/findingview"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// The actions of the buttons that save a file. The dialog's host carries them out.
const (
	SaveImage  = "save-image"
	SaveCut    = "save-cut"
	SaveReport = "save-report"
	SavePost   = "save-html"
)

// The names of the saved files.
const (
	ImageName  = "finding.svg"
	CutName    = "finding.jsonl.gz"
	ReportName = "report.html"
	PostName   = "finding.html"
)

// examplePlace stands for the URL of a file that has not been uploaded.
const examplePlace = "https://example.com/" + CutName

// The formats. Each is named by the message "viewer.share.FORMAT".
const (
	linkFormat     = "link"
	markdownFormat = "markdown"
	frameFormat    = "iframe"
	elementFormat  = "element"
	commandFormat  = "commands"
)

// State is what the user has done in the dialog. The zero State is closed.
type State struct {
	Open       bool
	WithSource bool   // saved files include source lines
	Copied     string // names the text that was copied last

	format    string
	publishAt string   // where the user will upload the cut
	said      []string // the key of a message about the last action, and its arguments
}

// Say reports the result of an action with a message.
func (s *State) Say(key string, args ...string) { s.said = append([]string{key}, args...) }

// Update handles a message from web/viewer/dom.js. It returns false if the message is not about sharing.
func (s *State) Update(action, value string) bool {
	switch action {
	case "share", "share-close":
		s.Open, s.said = action == "share", nil
	case "share-format":
		s.format, s.said = value, nil
	case "share-source":
		s.WithSource = !s.WithSource
	case "publish-at":
		s.publishAt = value
	case "copied":
		s.Copied = value
		s.Say("share.copied")
	case "not-copied":
		if !s.Open {
			s.Open, s.format = true, markdownFormat
		}
		s.Say("viewer.share.select")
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
	Live        bool   // the commands need a file that does not exist yet
	IsGraph     bool   // it is the Graph tab, rather than a finding or a reconcile
	CanRender   bool   // render takes Arguments
	CanCut      bool   // the browser can make the cut
	HasSource   bool   // the browser has source lines for the cut
}

// Dialog draws a State.
type Dialog struct {
	*State
	Lang      string
	CanReport bool // the browser can write HTML files
	// Snippets returns the snippets for a link. The title names what it shows.
	Snippets func(to link.Link, title string) link.Snippets
}

func (d Dialog) t(key string, args ...string) string { return text.In(d.Lang, key, args...) }

func button(in *dom.Node, label, action string) *dom.Node {
	return in.Add("button", label).Set("type", "button").Set("data-act", action)
}

// Show adds the dialog. The subject is nil if there is nothing to share, or the dialog is closed.
func (d Dialog) Show(in *dom.Node, s *Subject) {
	dialog := in.Add("dialog.share", "").Set("aria-labelledby", "share-title").Set("data-close", "share-close").Flag("data-open", s != nil)
	if s == nil {
		return
	}
	inner, title := dialog.Add("div.inner", ""), "viewer.share.finding"
	if s.IsGraph {
		title = "viewer.share.graph"
	} else if s.Markdown == "" {
		title = "viewer.share.reconcile"
	}
	button(inner.Add("h2", d.t(title)).Set("id", "share-title"), "×", "share-close").Set("class", "close").Set("aria-label", d.t("page.close"))
	inner.Add("p.quiet", s.Title)
	if s.Markdown != "" && d.CanReport {
		post := d.field(inner.Add("div.post", ""), "share-post", "post", d.t("standalone.offer"), standalone.Snippet(PostName, s.Title, "600px"), d.t("standalone.note"))
		button(post, d.t("standalone.save", "file", PostName), SavePost)
	}
	d.snippet(inner.Add("div", ""), s)
	d.files(inner.Add("div", ""), s)
	inner.Add("p.quiet private", d.t("viewer.share.private"))
	if said := dialog.Add("p.said", "").Set("role", "status"); d.said != nil {
		said.Text(d.t(d.said[0], d.said[1:]...))
	}
}

// snippet adds the choice of a format, and the text to copy.
func (d Dialog) snippet(in *dom.Node, s *Subject) {
	formats, published := []string{linkFormat, markdownFormat, frameFormat, elementFormat, commandFormat}, link.IsPublished(s.Link.Source)
	if s.Markdown == "" {
		formats = slices.Delete(formats, 1, 2)
	}
	format := d.format
	if !slices.Contains(formats, format) {
		if format = linkFormat; !published && s.Markdown != "" {
			format = markdownFormat // it needs no upload
		}
	}
	choice := in.Add("div.copy", "")
	choice.Add("label", d.t("share.where")).Set("for", "share-way")
	menu := choice.Add("select", "").Set("id", "share-way").Set("data-input", "share-format").Set("data-shows", format)
	for _, name := range formats {
		menu.Add("option", d.t("viewer.share."+name)).Set("value", name)
	}

	upload, to, content, note := in.Add("div", ""), s.Link, s.Markdown, ""
	switch format {
	case markdownFormat:
	case commandFormat:
		content = s.command("export", CutName) + "\n" + s.command("export", ReportName)
		if s.CanRender {
			content += "\n" + s.command("render", ImageName)
		}
		if s.Live {
			note = d.t("viewer.share.live")
		}
	default:
		if !published {
			to = d.upload(upload.Add("div.copy", ""), s)
		}
		snippets := d.Snippets(to, s.Title)
		content = map[string]string{linkFormat: snippets.Link, frameFormat: snippets.Frame, elementFormat: snippets.Element}[format]
		if snippets.Local {
			note = d.t("share.local")
		}
	}
	d.field(in, "share-snippet", format, d.t("viewer.share."+format), content, note)
}

// field adds a text to copy.
func (d Dialog) field(in *dom.Node, id, format, label, content, note string) *dom.Node {
	field := in.Add("div.copy", "")
	field.Add("label", label).Set("for", id)
	field.Add("textarea", "").Set("id", id).Set("readonly", "").Set("rows", "3").Set("data-shows", content).Flag("spellcheck", false)
	field.Add("button", d.t("share.copy")).Set("type", "button").Set("data-copy", content).Set("data-value", format).Set("aria-label", d.t("share.copy")+d.t("join.colon")+label)
	if note != "" {
		field.Add("small", note)
	}
	return field
}

func (s *Subject) command(name, output string) string {
	return "informerscope " + name + " " + s.Arguments + " -o " + output
}

// upload asks where the user will upload the cut, and returns the link to the subject there.
func (d Dialog) upload(in *dom.Node, s *Subject) link.Link {
	in.Add("label", d.t("viewer.share.place")).Set("for", "share-place")
	in.Add("input", "").Set("id", "share-place").Set("type", "url").Set("data-input", "publish-at").Set("data-shows", d.publishAt).Set("placeholder", examplePlace)
	if s.CanCut {
		in.Add("small", d.t("viewer.share.upload"))
	} else {
		in.Add("small", d.t("viewer.share.upload.export"))
	}
	l := s.InCut
	if l.Source = strings.TrimSpace(d.publishAt); !link.IsURL(l.Source) {
		l.Source = examplePlace
	}
	return l
}

// files adds the buttons that save a file.
func (d Dialog) files(in *dom.Node, s *Subject) {
	if !s.CanCut && s.Markdown == "" {
		return
	}
	tools := in.Add("div.tools", "").Set("role", "group").Set("aria-label", d.t("share.files"))
	tools.Add("span.lab", d.t("share.files"))
	if s.CanCut && d.CanReport {
		button(tools, d.t("viewer.share.save.report"), SaveReport)
	}
	if s.CanCut {
		button(tools, d.t("viewer.share.save.cut"), SaveCut)
	}
	if s.Markdown != "" {
		button(tools, "SVG", SaveImage)
	}
	if s.CanCut && s.HasSource {
		label := in.Add("label.check", "")
		label.Add("input", "").Set("type", "checkbox").Set("data-act", "share-source").Flag("data-checked", d.WithSource)
		label.Add("", d.t("viewer.share.source"))
	}
}

// Image returns a finding as an SVG file.
func Image(v *findingview.View) string {
	picture := v.Picture()
	return svgwriter.SVG(picture.Shapes, svgwriter.Options{W: picture.W, H: picture.H, Title: v.Finding.Headline, Desc: v.Finding.Detail, Bg: true})
}

// Quote returns a word for a POSIX shell.
func Quote(s string) string { return "'" + strings.ReplaceAll(text.Visible(s), "'", `'\''`) + "'" }
