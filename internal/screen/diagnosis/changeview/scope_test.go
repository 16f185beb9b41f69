package changeview

import (
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
)

func TestAnEmptyNamespaceCountsTheWarningsOutside(t *testing.T) {
	c, m := fight(t)
	if scope := texts(m, "en", "c-scope"); scope != nil {
		t.Errorf("all namespaces have the line %q", scope)
	}
	m.Show(c.SummaryIn("bank", 0))
	wantText(t, m, "h1", "Namespace bank: Nothing changed.")
	wantText(t, m, "v-found", "Namespace bank: No problem was found.")
	wantText(t, m, "c-scope", "Showing only namespace bank.1 warning is outside it.Show all namespaces")
}

func TestAShorterWatchIsNeverAPlainZero(t *testing.T) {
	start := time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	m := &Model{}
	m.Show(&changes.Summary{
		Start: start.Add(-time.Hour), FirstWatch: start, Changes: 4,
		Watches: []changes.Watch{{Kind: "Pod", Since: start}, {Group: "apps", Kind: "ReplicaSet", Namespace: "shop", Since: start.Add(time.Minute)}},
		Rows: []changes.Row{
			{Object: changes.Ref{Kind: "Widget", Name: "web"}},
			{Object: changes.Ref{Group: "apps", Kind: "ReplicaSet", Namespace: "shop", Name: "web"}, Depth: 1},
			{Object: changes.Ref{Kind: "Pod", Namespace: "shop", Name: "web"}, Depth: 2, ID: 1, Changes: 4},
		},
	})
	wantText(t, m, "c-object", "Widget web? not watched|ReplicaSet web0 since 12:01:00|Pod web4")
	wantText(t, m, "v-lower", "since 12:00:00 UTCWatched only since 12:01:00 UTC: ReplicaSet in shop")
	wantText(t, m, "c-notices", "most recently at 12:01:00 UTC")
	if all := texts(m, "zh", "c-root")[0]; !strings.Contains(all, "0 自 12:01:00 起") || strings.Contains(all, "changes.view") {
		t.Errorf("the Chinese screen is %s", all)
	}
}
