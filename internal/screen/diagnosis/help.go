package diagnosis

import (
	"strings"

	"github.com/informerscope/informerscope/internal/ui/dom"
)

// keyGroup lists some keys. A row is a message and its keys.
type keyGroup struct {
	group string
	rows  []string
}

var (
	recordingKeys = []keyGroup{
		{"graph", []string{"play Space", "step ← →", "start 0", "select [ ]", "follow F", "why W"}},
		{"evidence", []string{"occurrence ← →", "finding ↑ ↓", "why W", "answer 1…4"}},
		{"timeline", []string{"reconcile ← →", "key ↑ ↓", "cause W", "zoom + - 0", "pan Shift+← Shift+→"}},
		pageKeys,
	}
	watchKeys = []keyGroup{{"watch", []string{"change ← →", "item ↑ ↓"}}, pageKeys}
	pageKeys  = keyGroup{"page", []string{"search /", "match Enter Shift+Enter", "theme T", "present P"}}
)

// helpDialog adds the list of keys.
func (a *App) helpDialog(root *dom.Node) {
	dialog := root.Add("dialog.help", "").Set("aria-labelledby", "help-title").Set("data-close", "help-close").Flag("data-open", a.help)
	sheet := dialog.Add("div.sheet", "")
	sheet.Add("h2", a.t("keys.title")).Set("id", "help-title")
	groups := sheet.Add("div.groups", "")
	shortcuts := recordingKeys
	if a.showsChanges() {
		shortcuts = watchKeys
	}
	for _, g := range shortcuts {
		section := groups.Add("section", "")
		section.Add("h3", a.t("viewer.help."+g.group))
		list := section.Add("dl", "")
		for _, row := range g.rows {
			words, item := strings.Fields(row), list.Add("div", "")
			keys := item.Add("dt", "")
			for _, key := range words[1:] {
				keys.Add("kbd", key)
			}
			item.Add("dd", a.t("viewer.help."+words[0]))
		}
	}
	button(sheet, a.t("page.close"), "help-close")
}
