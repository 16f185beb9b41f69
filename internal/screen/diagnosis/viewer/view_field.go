package viewer

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/origin"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/story"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/findingview"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// fieldMenu lists the fields that a reconcile changed, or else those of a failed test's last write.
func (v storyView) fieldMenu(in *dom.Node, r story.Reconcile) {
	writes := v.a.WritesOf(r.ID)
	if t := v.teller(); r.ID == 0 && t.failure != nil && t.test.Process == v.a {
		writes = append(writes, t.failure.Write)
	}
	fields := story.ChangedFields(v.a, writes...)
	if len(fields) == 0 {
		return
	}
	list := menu(in, "field", v.t("story.field"), v.told.field)
	list.Add("option", v.t("story.field")).Set("value", "")
	for _, field := range fields[:min(len(fields), maxMenu)] {
		list.Add("option", name(field)).Set("value", field)
	}
}

// field shows the statements that computed the selected field.
func (v storyView) field(in *dom.Node, path codepath.Path, r story.Reconcile) {
	field, limit := v.teller().Field(path, v.told.field, v.excerpt), story.MaxFieldLines
	v.teller().AddKinds(field, r)
	if v.told.allLines {
		limit = len(field.Lines)
	}
	in.Add("p", field.Title)
	for _, group := range field.Grouped(limit) {
		title := in.Add("p.v-pair", "").Set("translate", "no")
		title.Add("b", name(group[0].Func.Name))
		title.Add("code.v-position", excerpt.Position(story.Mark{Func: group[0].Func, Line: group[0].Number}.Frame()))
		box := in.Add("div.v-code", "").Set("translate", "no")
		for _, line := range group {
			row := box.Add("p", "").Flag("data-ran", line.Role != origin.Skipped)
			row.Add("i", strconv.Itoa(line.Number))
			findingview.Highlight(row.Add("code", ""), line.Text)
			switch line.Role {
			case origin.Sets:
				row.Set("data-mark", "write").Add("strong", v.tell("mark.sets"))
			case origin.Skipped:
				row.Add("strong", v.tell("mark.skipped"))
			}
		}
	}
	if hidden := len(field.Lines) - limit; hidden > 0 {
		button(in, "v-link", v.count("story.hidden", hidden), "all-lines", 0)
	}
	for _, notice := range field.Notices {
		in.Add("p.v-small", notice)
	}
}
