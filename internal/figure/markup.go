package figure

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"

	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/figure/standalone"
)

// noteSentence keeps the caption of step n, which a post shows below the still image of that step.
func (d *drafter) noteSentence(n int) {
	hasOwnText := d.isExercise || d.Options.IsAnimation()
	if d.Purpose != InPost || hasOwnText {
		return
	}
	if d.out.Sentence == "" { // all layouts and themes show the same step
		d.out.Sentence = strings.Join(strings.Fields(film.Plain(d.film.Beat(n, d.Options.Lang))), " ")
	}
}

// sentenceMarkup returns the HTML that follows the picture. Feeds, GitHub and a strict policy drop the styles, and the
// line break then keeps the sentence below the image. The sizes are those for which the figure reserves its height.
func (f *Figure) sentenceMarkup() string {
	if f.Sentence == "" {
		return ""
	}
	return `<br style="display:none"><span style="display:block;margin-top:8px;font-size:16px;line-height:22px">` + escapeProse(f.Sentence) + "</span>"
}

// media returns the condition under which a browser shows the image. See addImages for why it has only one term.
func (i Image) media() string {
	if i.Phone {
		return "(max-width: 560px)"
	}
	return "(prefers-color-scheme: dark)"
}

// Markup returns the line that shows the figure. folder is the URL of its files, and ends in a slash. The sentence of a
// plain image is a second line.
func (f *Figure) Markup(folder string) string {
	folder = escape(folder, ` "'<>()&{}\,`+"`", "%%%02X")
	alt := escapeText(strings.Join(strings.Fields(f.Alt), " "))
	last := len(f.Images) - 1
	usual := f.Images[last]
	if f.Plain {
		image := "![" + alt + "](" + folder + usual.Name + ")"
		if f.Sentence == "" {
			return image
		}
		return image + "  \n" + escapeProse(f.Sentence) // two spaces are a line break in every dialect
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
	picture.WriteString(f.sentenceMarkup())
	if f.Script == "" {
		return "<p>" + f.anchors() + picture.String() + "</p>"
	}
	element := standalone.Element{Script: folder + f.Script, App: f.App, Fonts: f.Fonts, Height: f.Height}
	_, element.HasNarrow = f.Sizes[standalone.NarrowFile(f.Script)]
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
	// The texts and the URLs have no angle brackets.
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

// markdownInProse matches text that ends in a character to escape: the marker of a heading or a list, a run of dashes
// or dots, and the parts of a URL.
var markdownInProse = regexp.MustCompile(`^[#+=-]|^\d+[.)]|--|\.\.|\w\.\b|:/`)

// escapeProse is like escapeText, for visible text. It leaves ordinary punctuation, because some themes copy the start
// of a post into its description without decoding it.
func escapeProse(text string) string {
	return markdownInProse.ReplaceAllStringFunc(escapeText(text), func(found string) string {
		last := len(found) - 1
		return fmt.Sprintf("%s&#%d;", found[:last], found[last])
	})
}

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
