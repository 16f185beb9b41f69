package standalone

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/ui/dom"
)

// This file divides a figure of a post into scripts, so that a reader loads only what the page shows.
// web/player/parts.js joins them.

// The classes of a step's two diagrams.
const wideLayout, narrowLayout = "wide", "narrow"

// NarrowFile returns the name of the script with a figure's narrow layout. script is the name of its first script.
func NarrowFile(script string) string { return strings.TrimSuffix(script, ".js") + "-narrow.js" }

// Files returns the scripts of a figure, which belong in one folder. The first is name.js. A narrow column starts with
// [NarrowFile] instead, if there is one. The others load when the reader opens the calls or the code.
func (d *Doc) Files(name string) []File {
	c := d.content("div")
	c.main.Set("role", "group").Set("aria-label", d.Title)
	script := func(name, markup string) File {
		return markupFile(name, `<div lang="`+d.t("standalone.lang")+`" data-theme="`+d.theme()+`"><style>`+c.style+"</style>"+markup+"</div>")
	}
	if c.code != "" && !d.CodeFirst {
		c.code += takeListings(c.main)
	}

	var files []File
	first := name + ".js"
	if d.CodeFirst {
		// The open panel draws into both layouts.
		files = []File{script(first, c.main.HTML()+d.clips(wideLayout)+d.clips(narrowLayout)+c.code)}
	} else {
		files = []File{
			script(first, d.inLayout(c.main, wideLayout)+d.clips(wideLayout)),
			script(NarrowFile(first), d.inLayout(c.main, narrowLayout)+d.clips(narrowLayout)),
		}
	}
	if c.calls != "" {
		files = append(files, markupFile(name+"-calls.js", c.calls))
	}
	if c.code != "" && !d.CodeFirst {
		files = append(files, markupFile(name+"-code.js", c.code))
	}
	return files
}

// takeListings empties the panels of code, and returns their content as templates.
func takeListings(main *dom.Node) string {
	var templates strings.Builder
	isCode := func(n *dom.Node) bool { return n.Tag() == "section" && n.Get("class") == "code" }
	for i, panel := range findAll(main, isCode) {
		templates.WriteString(dom.New("template").Set("data-fills", strconv.Itoa(i)).Append(panel.Children()...).HTML())
		panel.Body().Set("data-body", strconv.Itoa(i))
	}
	return templates.String()
}

// inLayout returns the HTML of a figure without the diagrams of the other layout.
func (d *Doc) inLayout(main *dom.Node, layout string) string {
	for i, figure := range findAll(main, func(n *dom.Node) bool { return n.Tag() == "figure" }) {
		step := &d.Steps[i]
		if step.Card != nil { // it has both layouts in one
			continue
		}
		other := step.Narrow.printed.svg
		if layout == narrowLayout {
			other = step.Wide.printed.svg
		}
		both := figure.Children()
		figure.Body(slices.DeleteFunc(slices.Clone(both), func(n *dom.Node) bool { return n == other })...)
		defer figure.Body(both...)
	}
	return main.HTML()
}

// findAll returns the outermost elements that match.
func findAll(in *dom.Node, matches func(*dom.Node) bool) (found []*dom.Node) {
	for _, child := range in.Children() {
		if matches(child) {
			found = append(found, child)
		} else {
			found = append(found, findAll(child, matches)...)
		}
	}
	return found
}
