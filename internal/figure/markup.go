package figure

import (
	"fmt"
	"strings"
	"unicode"

	"github.com/informerscope/informerscope/internal/figure/standalone"
)

// media returns the condition under which a browser shows the image. See addImages for why it has only one term.
func (i Image) media() string {
	if i.Phone {
		return "(max-width: 560px)"
	}
	return "(prefers-color-scheme: dark)"
}

// Markup returns the line that shows the figure. folder is the URL of its files, and ends in a slash.
func (f *Figure) Markup(folder string) string {
	folder = escape(folder, ` "'<>()&{}\,`+"`", "%%%02X")
	alt := escapeText(strings.Join(strings.Fields(f.Alt), " "))
	last := len(f.Images) - 1
	usual := f.Images[last]
	if f.Plain {
		return "![" + alt + "](" + folder + usual.Name + ")"
	}
	var picture strings.Builder
	if f.Lightbox {
		fmt.Fprintf(&picture, `<picture class="fancybox" data-src="%s">`, folder+usual.Name)
	} else {
		picture.WriteString("<picture>")
	}
	for _, i := range f.Images[:last] {
		fmt.Fprintf(&picture, `<source media="%s" srcset="%s" width="%d" height="%d">`, i.media(), folder+i.Name, i.W, i.H)
	}
	fmt.Fprintf(&picture, `<img src="%s" alt="%s" width="%d" height="%d" loading="lazy" style="max-width:100%%;height:auto"></picture>`,
		folder+usual.Name, alt, usual.W, usual.H)
	if f.Script == "" {
		return "<p>" + f.anchors() + picture.String() + "</p>"
	}
	element := standalone.Element{Script: folder + f.Script, App: f.App, Height: f.Height}
	if f.Player != "" {
		element.Player = folder + f.Player
	}
	element.Anchors, element.Fallback = f.anchors(), picture.String()
	return element.HTML()
}

// InlineMarkup is like Markup, but has no block elements. In a tight list, some generators read a figure as a part of
// the item's text, where they escape such elements.
func (f *Figure) InlineMarkup(folder string) string {
	const block = `<span style="display:block`
	// The alternative text and the URLs have no angle brackets.
	return strings.NewReplacer(`<div style="`, block+";", "<p>", block+`;margin:1em 0">`, "</div>", "</span>", "</p>", "</span>").Replace(f.Markup(folder))
}

// BareMarkup is like Markup, for a host that takes only HTML and runs no script in it. The host loads Player itself.
func (f Figure) BareMarkup(folder string) string {
	f.Plain, f.Player = false, ""
	return f.Markup(folder)
}

// ErrorMarkup returns the line that shows a message in the place of a figure. It has no block elements.
func ErrorMarkup(message string) string {
	const style = "display:block;margin:1em 0;padding:12px;border:2px solid #d1242f;border-radius:6px;" +
		"font:14px/1.5 monospace;text-align:left;white-space:pre-wrap;overflow-wrap:anywhere"
	var lines []string
	for line := range strings.SplitSeq(message, "\n") {
		// Markdown replaces runs of dots and dashes, and makes links of URLs.
		lines = append(lines, strings.NewReplacer(".", "&#46;", "-", "&#45;", ":", "&#58;").Replace(escapeText(line)))
	}
	return `<span class="informerscope-error" role="alert" style="` + style + `">` + strings.Join(lines, "<br>") + "</span>"
}

func escapeText(text string) string { return escape(text, `"'<>&{}%[]\*_~$|^`+"`", "&#%d;") }

// escape encodes the characters that HTML, Markdown or a generator's templates would interpret.
func escape(text, special, format string) string {
	var out strings.Builder
	for _, r := range text {
		switch {
		case strings.ContainsRune(special, r):
			fmt.Fprintf(&out, format, r)
		case !unicode.IsControl(r):
			out.WriteRune(r)
		}
	}
	return out.String()
}
