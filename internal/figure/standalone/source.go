package standalone

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/ui/dom"
)

// MaxLines limits the lines that a reader can step through in one step, and so the time that an export takes. Each
// line can need two drawings, and a step with thousands of objects runs the same functions for each object.
const MaxLines = 1000

// Source is the panel with the source of client-go or controller-runtime. Package sourcepane makes it, and
// web/player/source.js fills it.
type Source struct {
	Data        string // JSON without the character <
	Name, Other string // the labels of this panel and of the steps' own code
	Opens       bool   // the code opens with this panel
	Notice      string // the copyright and the licence
	Copyright   string // its short form
	Listings    []Code // what each step shows first, for Doc.Height
}

func (d *Doc) source(main *dom.Node) {
	s := d.Source
	main.Flag("data-source", s.Opens)
	box := main.Add("section.code", "").Set("id", "source").Set("role", "group").Set("aria-label", s.Name)
	bar := box.Add("div.bar", "")
	bar.Add("button", "↑").Set("aria-label", d.t("keys.time.unline")).Set("title", "Shift N")
	bar.Add("button", d.t("listing.next")+" ↓").Set("id", "next-line").Set("title", "N")
	bar.Add("span", "").Add("a", "").Set("title", d.t("standalone.line"))
	bar.Add("button", d.t("listing.unfold"))
	bar.Add("button", s.Other)
	box.Add("h2", "")
	lines := box.Add("div.lines", "").Set("tabindex", "0").Set("role", "group").Set("aria-label", s.Name).Set("translate", "no")
	link := func(in *dom.Node, label string) { in.Add("a", label).Set("target", "_blank").Set("rel", "noopener") }
	remark := box.Add("p", "")
	remark.Add("span.remark", "")
	link(remark, " "+d.t("listing.older.link"))
	footer := lines.Add("div.footer", "")
	credit := footer.Add("div", "").Set("title", s.Notice)
	link(credit, "")
	credit.Add("", " "+s.Copyright)
	footer.Add("div.omitted", d.t("standalone.omits.lines", "n", strconv.Itoa(MaxLines)))
}
