package standalone

import (
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/wasm/draw"
)

// SourceRoom is the height that a post gives the panel of a Source, px.
const SourceRoom = 220

// Source is the panel with the source of client-go or controller-runtime. Package sourcepane makes it, and
// web/standalone-source.js fills it.
type Source struct {
	Data        string // JSON without the character <
	Name, Other string // the labels of this panel and of the steps' own code
	Opens       bool   // the file starts with this panel
	Notice      string // the copyright and the licence
	Copyright   string // its short form
	HasComments bool
}

// SourceSampler returns a function that writes only what the current Source and Marks add to the file, apart from
// the assets. It draws each figure at most once.
func (d *Doc) SourceSampler() func() string {
	drawn := map[*Figure][]*draw.Shape{}
	return func() string {
		main, all := dom.New("main"), tables{marks: markTable{spareOf: map[string]int{}}}
		for i := range d.Steps {
			for _, f := range []*Figure{&d.Steps[i].Wide, &d.Steps[i].Narrow} {
				if drawn[f] == nil && f.Marks != nil {
					_, drawn[f] = f.tree(f.animation(), "")
				}
				all.marks.add(f.Marks, drawn[f])
			}
		}
		d.source(main)
		all.marks.write(main, &all.paints)
		return all.paints.css() + shortened(main.HTML()) + d.Source.Data
	}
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
	footer.Add("div.omitted", d.t("standalone.omits.lines"))
	if !s.HasComments {
		footer.Add("div.comments", d.t("standalone.omits.comments"))
	}
}
