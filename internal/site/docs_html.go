package site

import (
	"fmt"
	"html"
	"html/template"
	"path"
	"regexp"
	"strings"
	"unicode"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	htmlrenderer "github.com/yuin/goldmark/renderer/html"

	"github.com/informerscope/informerscope/scenarios"
)

// sourceBrowser is where links lead if their target is not part of the site.
const sourceBrowser = "https://github.com/informerscope/informerscope/blob/main/"

// stackedTable opens a table whose cells appear below each other on a phone.
const stackedTable = `<table class="rows" tabindex="0">`

// markdown renders the manual. It allows raw HTML, so it must not be used for users' text.
var markdown = goldmark.New(
	goldmark.WithExtensions(extension.Table),
	goldmark.WithParserOptions(parser.WithAutoHeadingID()),
	goldmark.WithRendererOptions(htmlrenderer.WithUnsafe()),
)

var (
	docHref = regexp.MustCompile(`<a href="([^"]*)"`)
	// appFragment matches a code span such as `#p=edit`, which the site turns into a link to the app.
	appFragment  = regexp.MustCompile(`<code>#((?:p|s|ex)=[\w=&;:.-]+)</code>`)
	markdownLink = regexp.MustCompile(`\[([^\]]*)\]\([^)]*\)`)
	twoColumns   = regexp.MustCompile(`<table>(\n<thead>\n<tr>\n(?:<th>.*\n){2}</tr>)`)
	// focusable lets keyboard users scroll wide blocks. An empty cell is not a column header.
	focusable = strings.NewReplacer("<pre>", `<pre tabindex="0">`, "<table>", `<table tabindex="0">`, "<th></th>", "<td></td>")
)

// renderMarkdown returns text as HTML, with the same heading ids as in a repository view.
func renderMarkdown(text string) (string, error) {
	var b strings.Builder
	err := markdown.Convert([]byte(text), &b, parser.WithContext(parser.NewContext(parser.WithIDs(headingIDs{}))))
	return b.String(), err
}

// docHTML renders a page of the manual and points its links at the site.
func docHTML(p page, d docPage, text string) (template.HTML, error) {
	body, err := renderMarkdown(text)
	if err != nil {
		return "", err
	}
	body = docHref.ReplaceAllStringFunc(body, func(tag string) string {
		href := html.UnescapeString(docHref.FindStringSubmatch(tag)[1])
		return `<a href="` + html.EscapeString(siteHref(p, d, href)) + `"`
	})
	body = appFragment.ReplaceAllStringFunc(body, func(code string) string {
		fragment := html.UnescapeString(appFragment.FindStringSubmatch(code)[1])
		return `<a href="` + html.EscapeString(p.App(fragment)) + `">` + code + "</a>"
	})
	body = generatedSection.ReplaceAllStringFunc(body, func(section string) string {
		return strings.ReplaceAll(section, "<table>", stackedTable)
	})
	body = withSitePictures(body)
	body = twoColumns.ReplaceAllString(body, stackedTable+"$1")
	return template.HTML(focusable.Replace(body)), nil
}

// siteHref converts a link between files of the repository into a link between pages of the site.
func siteHref(p page, from docPage, href string) string {
	if strings.HasPrefix(href, localApp+"#p=") {
		return p.Program + strings.TrimPrefix(href, localApp)
	}
	file, _, _ := strings.Cut(href, "#")
	if file == "" || strings.Contains(file, ":") {
		return href
	}
	fragment := href[len(file):]
	file = path.Join(path.Dir(from.source(p.Lang)), file)
	for _, lang := range scenarios.Languages {
		for _, d := range docPages {
			if d.source(lang) == file {
				return p.Root + d.url(lang) + fragment
			}
		}
	}
	dir, name := path.Split(file)
	id, isScenario := strings.CutSuffix(name, ".iq")
	switch {
	case isScenario && dir == "scenarios/lessons/":
		return p.Home + "s/" + id + "/"
	case isScenario && dir == "scenarios/exercises/":
		return p.App("ex=" + id)
	case file == serveFolder+labFile:
		return p.Root + file
	case dir == "internal/site/assets/examples/":
		return p.Root + examplesFolder + name
	}
	return sourceBrowser + file + fragment
}

// headingIDs counts the ids used on a page. Unlike goldmark's default, it keeps Chinese characters.
type headingIDs map[string]int

func (used headingIDs) Put(id []byte) { used[string(id)]++ }

func (used headingIDs) Generate(heading []byte, _ ast.NodeKind) []byte {
	id := strings.Map(func(r rune) rune {
		switch {
		case r == ' ':
			return '-'
		case r == '-' || r == '_' || unicode.IsLetter(r) || unicode.IsDigit(r):
			return unicode.ToLower(r)
		}
		return -1
	}, string(heading))
	used[id]++
	if n := used[id]; n > 1 {
		return fmt.Appendf(nil, "%s-%d", id, n-1)
	}
	return []byte(id)
}

// docTitle returns the heading on the first line of a page.
func docTitle(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return strings.TrimSpace(strings.TrimLeft(line, "#"))
}

// docSummary returns the first paragraph of a page as plain text.
func docSummary(text string) string {
	_, rest, _ := strings.Cut(text, "\n\n")
	first, _, _ := strings.Cut(rest, "\n\n")
	return strings.NewReplacer("\n", " ", "`", "", "**", "").Replace(markdownLink.ReplaceAllString(first, "$1"))
}
