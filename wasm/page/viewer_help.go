package page

import (
	"strings"

	"github.com/maxence-charriere/go-app/v10/pkg/app"
)

// viewerKeys lists the recording viewer's shortcuts by group. A row is a message and its keys.
var viewerKeys = []struct {
	group string
	rows  []string
}{
	{"evidence", []string{"occurrence ← →", "finding ↑ ↓", "why W"}},
	{"timeline", []string{"reconcile ← →", "key ↑ ↓", "cause W", "zoom + - 0", "pan Shift+← Shift+→"}},
	{"page", []string{"search /", "match Enter Shift+Enter", "theme T"}},
}

// viewerHelp returns the groups of the help overlay for the recording viewer.
func (p *Page) viewerHelp() (groups []app.UI) {
	for _, g := range viewerKeys {
		var rows []app.UI
		for _, row := range g.rows {
			words := strings.Fields(row)
			var keys []app.UI
			for _, key := range words[1:] {
				keys = append(keys, app.Kbd().Text(key))
			}
			rows = append(rows, app.Div().Body(app.Dt().Body(keys...), app.Dd().Text(p.T("viewer.help."+words[0]))))
		}
		groups = append(groups, app.Section().Body(app.H3().Text(p.T("viewer.help."+g.group)), app.Dl().Body(rows...)))
	}
	return groups
}
