package findingview

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// maxRows limits a section of an overview.
const maxRows = 200

// Overview adds what was not checked, and then what was.
func Overview(in *dom.Node, o *evidence.Overview, lang string) {
	sections := in.Add("div.v-sections", "")
	first := []evidence.Section{o.NotChecked}
	if len(o.Faults.Rows) > 0 {
		first = append(first, o.Faults)
	}
	for _, s := range append(first, o.Sections...) {
		box := sections.Add("div", "")
		box.Add("h2.v-pair", s.Title).Add("span.v-small", s.Total)
		list := box.Add("ul", "")
		for _, row := range s.Rows[:min(len(s.Rows), maxRows)] {
			item := list.Add("li", "")
			item.Add("p.v-pair", row.Text).Add("span", row.Count)
			for _, detail := range row.Details {
				item.Add("p.v-small", detail)
			}
		}
		if n := len(s.Rows) - maxRows; n > 0 {
			box.Add("p.v-small", text.In(lang, "viewer.more", "n", strconv.Itoa(n)))
		}
	}
}
