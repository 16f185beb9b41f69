package share

import (
	"cmp"
	"net/url"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/ui/link"
	"github.com/informerscope/informerscope/scenarios"
)

// Way is a way to put a moment into another page: what to write there, and for some tools the file
// that a site needs once.
type Way struct {
	Name  string // "hugo"; the message "share.hugo" says what it is
	Text  string // a template; see Excerpt.Fill
	File  string // what the site needs once, "" for nothing
	Once  string // what stands in it, a template too
	Sized bool   // the size of the frame counts
	Runs  bool   // the element is in it, which shows lessons only
}

// element is the element as HTML, in a block of its own, so that Markdown leaves it alone.
const element = link.Column + `<informer-scope{html.parameters} style="{room}">
  ` + picture + `
</informer-scope></div>
<script type="module" src="{html.element}"></script>`

// picture leads to the moment, and fits the room that the element reserves, whatever a theme says of pictures. Not
// Markdown: Hugo leaves escapes in an alt. pictureJSX is the same for JSX.
const (
	onPhones   = `<picture><source media="(max-width:599px)" `
	fitted     = `style="width:100%;height:100%;margin:0;object-fit:contain"></picture></a>`
	image      = `<img src="{html.picture}" alt="{html.alt}" `
	picture    = `<a href="{html.link}">` + onPhones + `srcset="{html.phonepicture}">` + image + fitted
	pictureJSX = `<a href="{html.link}">` + onPhones + `srcSet="{html.phonepicture}" />` + image +
		`style={{ width: "100%", height: "100%", objectFit: "contain" }} /></picture></a>`
)

// Ways are all ways, in the order in which they are offered.
var Ways = []Way{
	{Name: "link", Text: `{link}`},
	{Name: "markdown", Text: `[![{md.alt}]({phonepicture})]({link})`},
	{Name: "embed", Sized: true, Text: link.Column + `<iframe src="{html.frame}" title="{html.title}" width="{w}" height="{h}" loading="lazy" ` + link.Sandbox + ` allow="fullscreen; clipboard-write" style="{style}"></iframe></div>`},
	{Name: "element", Runs: true, Text: element},
	{Name: "hugo", Runs: true, Text: "{{< informer-scope{q.parameters} style=\"{room}\" >}}\n" + picture + "\n{{< /informer-scope >}}",
		File: "layouts/shortcodes/informer-scope.html", Once: link.Column + `<informer-scope{{ range $name, $value := .Params }} {{ printf ` + "`%s=\"%s\"`" + ` $name (htmlEscape $value) | safeHTMLAttr }}{{ end }}>
{{ .Inner | safeHTML }}
</informer-scope></div>
<script type="module" src="{html.element}"></script>`},
	{Name: "docusaurus", Runs: true, Text: `<InformerScope{jsx.parameters} style={{ display: "block", height: "{height}" }}>` + "\n  " + pictureJSX + "\n</InformerScope>",
		File: "src/theme/MDXComponents.js", Once: `import React, { useEffect } from "react";
import MDXComponents from "@theme-original/MDXComponents";

function InformerScope({ children, ...parameters }) {
  useEffect(() => {
    const script = document.createElement("script");
    script.type = "module";
    script.src = "{element}";
    document.head.append(script);
  }, []);
  return <div style={{ containerType: "inline-size" }}><informer-scope {...parameters}>{children}</informer-scope></div>;
}

export default { ...MDXComponents, InformerScope };`},
	{Name: "mdbook", Runs: true, Text: element},
	{Name: "mkdocs", Runs: true, Text: element},
	{Name: "jekyll", Runs: true, Text: `{% include informer-scope.html{q.parameters} link="{q.link}" picture="{q.picture}" phone="{q.phonepicture}" style="{room}" alt="{q.alt}" %}`,
		File: "_includes/informer-scope.html", Once: link.Column + `<informer-scope{% for p in include %}{% if p[0] != "link" and p[0] != "picture" and p[0] != "phone" and p[0] != "alt" %} {{ p[0] }}="{{ p[1] | escape }}"{% endif %}{% endfor %}>
  <a href="{{ include.link | escape }}">` + onPhones + `srcset="{{ include.phone | default: include.picture | escape }}"><img src="{{ include.picture | escape }}" alt="{{ include.alt | escape }}" ` + fitted + `
</informer-scope></div>
<script type="module" src="{html.element}"></script>`},
	{Name: "reveal", Text: `<section>
  <iframe data-src="{html.present}" title="{html.title}" ` + link.Sandbox + ` allow="fullscreen" class="r-stretch" style="width:100%;border:0"></iframe>
</section>`},
	{Name: "slidev", Text: "---\nlayout: iframe\nurl: \"{present}\"\n---"},
}

// Excerpt is what a snippet says of what is shown.
type Excerpt struct {
	Link    string // to the page
	Frame   string // to the page as it stands in a frame
	Present string // the same, for a projector
	Picture string // address, or the name of the file that can be downloaded
	Element string // address of embed.js
	Title   string
	Alt     string // what the picture shows
	W, H    int    // of the frame, px; 0 fills the column
	// Parameters are the attributes of the element: scenario, step, and so on.
	Parameters [][2]string

	PhonePicture string      // Picture in the layout of a phone, if there is one
	Height       link.Height // that the embed needs; "" is the default
}

var (
	attribute = link.Attribute
	prose     = strings.NewReplacer("&", "&amp;", "<", "&lt;", `\`, `\\`, "[", `\[`, "]", `\]`, "{", `\{`, "*", `\*`, "_", `\_`, "`", "\\`", "\n", " ")
	quoted    = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", " ")
)

// Fill fills a template: {title} is the title as it is, {html.title} as it stands in an attribute
// of HTML, {md.title} in Markdown, {q.title} between quotes of a shortcode; {jsx.parameters} are attributes in JSX.
func (m Excerpt) Fill(template string) string {
	height := cmp.Or(m.Height, link.DefaultHeight())
	w, h, style := 640, 360, height.FrameStyle()
	if m.W > 0 { // the chosen size applies wherever the column has room for it
		w, h = m.W, m.H
		style = link.Pixels(h).Below(min(w, link.NarrowBelow), height).FrameStyle() + ";max-width:" + strconv.Itoa(w) + "px"
	}
	pairs := []string{"{w}", strconv.Itoa(w), "{h}", strconv.Itoa(h), "{style}", style, "{height}", string(height), "{room}", height.ElementStyle()}
	for _, f := range [][2]string{{"link", m.Link}, {"frame", m.Frame}, {"present", m.Present}, {"picture", m.Picture},
		{"phonepicture", cmp.Or(m.PhonePicture, m.Picture)}, {"element", m.Element}, {"title", m.Title}, {"alt", m.Alt}} {
		pairs = append(pairs, "{"+f[0]+"}", f[1], "{html."+f[0]+"}", attribute.Replace(f[1]), "{md."+f[0]+"}", prose.Replace(f[1]), "{q."+f[0]+"}", quoted.Replace(f[1]))
	}
	html, jsx, quotes := "", "", ""
	for _, a := range m.Parameters {
		one := " " + a[0] + `="` + attribute.Replace(a[1]) + `"`
		html += one
		if a[0] == "key" { // a name that React keeps for itself
			one = " data-" + one[1:]
		}
		jsx += one
		quotes += " " + a[0] + `="` + quoted.Replace(a[1]) + `"`
	}
	return strings.NewReplacer(append(pairs, "{html.parameters}", html, "{jsx.parameters}", jsx, "{q.parameters}", quotes)...).Replace(template)
}

// Excerpt is what a snippet says of what is shown now.
func (dl *Dialog) Excerpt() Excerpt {
	size := Frames[dl.State.Size]
	m := Excerpt{Link: dl.shareURL(false), Frame: dl.shareURL(true), Picture: cmp.Or(dl.publishedImage(), dl.fileName(".svg")), Element: dl.appFolder() + "embed.js",
		Title: dl.Title(), Alt: dl.about(), W: size[0], H: size[1], PhonePicture: dl.publishedPhoneImage(), Height: dl.embedHeight()}
	m.Parameters = parameters(m.Frame)
	if dl.Home.Model != nil || dl.Shows(dl.Tour) {
		m.Parameters = append([][2]string{{"p", dl.Hash.Page}}, m.Parameters...)
	}
	if m.Present = m.Frame; !dl.Hash.Present {
		m.Present += "&present=1"
	}
	if dl.Env.Web == screen.Web { // a site has it beside the page, too, and pictures beside the lesson, under names that stay
		m.Element = dl.appFolder() + screen.Web + "embed.js"
	}
	if m.Alt == "" {
		m.Alt = m.Title
	}
	return m
}

// unknown are the keys of a link that the element does not have; s is its scenario.
var unknown = map[string]bool{"p": true, "of": true, "embed": true}

// parameters are those of an address as the attributes of the element.
func parameters(address string) (all [][2]string) {
	_, hash, _ := strings.Cut(address, "#")
	for part := range strings.SplitSeq(hash, "&") {
		name, value, _ := strings.Cut(part, "=")
		if value, err := url.QueryUnescape(value); err == nil && name != "" && !unknown[name] {
			if name == "s" {
				name = "scenario"
			}
			all = append(all, [2]string{name, value})
		}
	}
	return all
}

// Leads reports whether a way leads to what is shown: the element has the home page, the tour and lessons, of ours or fetched from where a link says.
func (dl *Dialog) Leads(w Way) bool {
	isLesson := dl.Has().Guided && dl.LessonShown() != nil
	hasURL := !dl.Hash.File || dl.Hash.Src != ""
	fitsElement := isLesson && hasURL || dl.Home.Model != nil
	return !w.Runs || fitsElement || dl.Shows(dl.Tour)
}

// Way is the one that is chosen.
func (dl *Dialog) Way() Way {
	w := Ways[dl.State.Way]
	if !dl.Leads(w) {
		return Ways[0]
	}
	return w
}

// appFolder returns the URL of the directory that contains the app, with a trailing slash.
func (dl *Dialog) appFolder() string {
	base, _, _ := strings.Cut(dl.Env.Base, "?")
	return base[:strings.LastIndex(base, "/")+1]
}

// publishedImage returns the URL of the current step's image, or "" if no server has one.
func (dl *Dialog) publishedImage() string {
	l := dl.LessonShown()
	if l == nil || !dl.Has().Guided || dl.sharesSource() {
		return ""
	}
	if dl.Hash.IsFigure() {
		return ""
	}
	// Images are published only for a lesson's first queue and newest engine.
	h := &dl.Hash
	otherQueue := h.Queue != "" && h.Queue != l.Queues[0]
	otherEngine := h.Engine != "" && h.Engine != l.Engines[len(l.Engines)-1]
	if h.Compare != "" || otherQueue || otherEngine {
		return ""
	}
	image := l.ID + "/" + strconv.Itoa(dl.Head().Step) + ".svg"
	root, onSite := strings.CutSuffix(dl.appFolder(), "v1/")
	if !onSite || dl.Env.Web == screen.Web {
		if dl.Hash.File {
			return ""
		}
		return dl.appFolder() + dl.Env.Web + "dist/stills/" + image
	}
	if dl.Hash.File {
		// "site --scenarios" writes the images next to [LANG/]s/ID/ID.iq.
		_, src, err := dl.Files.SrcAddress()
		if err != nil {
			return ""
		}
		folder, ok := strings.CutSuffix(src.String(), "s/"+l.ID+"/"+l.ID+".iq")
		if !ok || folder != root && folder != root+screen.Translation+"/" {
			return ""
		}
		return folder + "s/" + image
	}
	if lang := dl.Lang(); lang != scenarios.Languages[0] {
		root += lang + "/"
	}
	return root + "s/" + image
}

// publishedPhoneImage is publishedImage for the layout of a phone.
func (dl *Dialog) publishedPhoneImage() string {
	stem, ok := strings.CutSuffix(dl.publishedImage(), ".svg")
	if !ok {
		return ""
	}
	// The app's own files have only the wide layout, but its server renders the images of a site.
	return strings.Replace(stem, dl.Env.Web+"dist/stills/", "s/", 1) + "-phone.svg"
}

// ShareWarnings returns what the user must do before the selected snippet works for other people.
func (dl *Dialog) ShareWarnings() (warnings []string) {
	if link.IsLocal(dl.Env.Base) {
		warnings = append(warnings, dl.T("share.local"))
	}
	if strings.Contains(dl.Way().Text, "picture}") && dl.publishedImage() == "" {
		warnings = append(warnings, dl.T("share.saveImage", "file", dl.fileName(".svg")))
	}
	return warnings
}
