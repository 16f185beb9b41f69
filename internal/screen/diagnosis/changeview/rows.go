package changeview

import (
	"cmp"
	"math/bits"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
)

// busiestFirst returns the rows with the trees of warnings first, and then those with the most changes.
// The objects of lead, or if it is nil of the first warning, come before all others.
// A live summary compares only the magnitude of the counts, so that its rows rarely move.
func busiestFirst(s *changes.Summary, lead *changes.Finding) []changes.Row {
	if lead == nil && len(s.Findings) > 0 && isFault(&s.Findings[0]) {
		lead = &s.Findings[0]
	}
	type tree struct {
		rows             []changes.Row
		warning, changes int
	}
	var trees []tree
	for _, row := range s.Rows {
		if row.Depth == 0 || len(trees) == 0 {
			trees = append(trees, tree{})
		}
		t := &trees[len(trees)-1]
		t.rows, t.changes = append(t.rows, row), t.changes+row.Changes
		if slices.ContainsFunc(s.Findings, func(f changes.Finding) bool { return isFault(&f) && (f.ID() == row.Finding || f.ID() == row.EffectOf) }) {
			t.warning = max(t.warning, 1)
		}
		switch {
		case lead == nil:
		case row.Object == lead.Object:
			t.warning = 3
		case row.Finding == lead.ID() || row.EffectOf == lead.ID() || slices.Contains(lead.Objects, row.Object):
			t.warning = max(t.warning, 2)
		}
	}
	slices.SortStableFunc(trees, func(a, b tree) int {
		switch {
		case a.warning+b.warning > 0: // warnings of one rank keep the order of the summary
			return b.warning - a.warning
		case s.Origin.Live:
			return cmp.Compare(bits.Len(uint(b.changes)), bits.Len(uint(a.changes)))
		}
		return cmp.Compare(b.changes, a.changes)
	})
	rows := make([]changes.Row, 0, len(s.Rows))
	for _, t := range trees {
		rows = append(rows, t.rows...)
	}
	return rows
}

// matches reports whether the search finds a row by its object, a field or a writer.
func (m *Model) matches(row changes.Row) bool {
	names := []string{row.Object.String()}
	for _, c := range slices.Concat(row.Writers, row.Fields) {
		names = append(names, c.Name)
	}
	return strings.Contains(strings.ToLower(strings.Join(names, "\n")), strings.ToLower(strings.TrimSpace(m.query)))
}

// shownRows returns the rows that the search finds, and their owners.
func (m *Model) shownRows() (shown []changes.Row) {
	rows := m.summary.Rows
	keep := make([]bool, len(rows))
	for i, row := range rows {
		for up := i; up >= 0 && !keep[up] && m.matches(row); up = parentOf(rows, up) {
			keep[up] = true
		}
	}
	for i, row := range rows {
		if keep[i] {
			shown = append(shown, row)
		}
	}
	return shown
}
