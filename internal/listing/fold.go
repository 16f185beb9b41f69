package listing

import (
	"slices"
	"strings"
)

// markContext gives the later lines of a statement its state, and marks the blocks around the lines that run.
// gofmt has formatted the source, so indentation shows the blocks.
func markContext(rows []Row, lines []Line) {
	var open []int // the latest line of each depth
	for i := range rows {
		row := &rows[i]
		switch lines[i].Kind {
		case Comment:
			continue
		case Signature:
			row.State = Context
		case Continuation:
			row.State = rows[open[len(open)-1]].State
			continue
		}
		for len(open) > 0 && rows[open[len(open)-1]].Indent >= row.Indent {
			opener := rows[open[len(open)-1]]
			closesShown := opener.Indent == row.Indent && opener.State != Skipped && strings.HasPrefix(row.Text, "}")
			if closesShown && lines[i].Kind == Brace {
				row.State = Context
			}
			open = open[:len(open)-1]
		}
		open = append(open, i)
		for _, outer := range open {
			if row.State != Skipped && rows[outer].State == Skipped {
				rows[outer].State = Context
			}
		}
	}
	if last := &rows[len(rows)-1]; last.State == Skipped {
		last.State = Context
	}
}

// fold leaves out comments and telemetry, and replaces each long stretch that did not run by a fold.
func fold(rows []Row, lines []Line) (folded []Row) {
	const shortestFold = 4
	var skipped []Row
	for i, row := range rows {
		isAside := lines[i].Kind == Comment || lines[i].Kind == Telemetry
		isParameter := lines[i].Kind == Signature && row.Indent > 0
		isWanted := row.Author != "" || row.Position > 0
		switch {
		case isAside && !isWanted:
		case (row.State == Skipped || isParameter) && !isWanted:
			skipped = append(skipped, row)
		default:
			if len(skipped) >= shortestFold {
				skipped = []Row{foldAt(skipped[0])}
			}
			folded = append(append(folded, skipped...), row)
			skipped = nil
		}
	}
	return folded
}

func foldAt(first Row) Row { return Row{Number: first.Number, Indent: first.Indent, State: Fold} }

// shorten folds rows until at most limit remain. It keeps the signature, the highlighted line and the author's
// notes. Other rows go by their distance from the highlighted line, those that ran or have a note later.
func shorten(rows []Row, limit int) []Row {
	const noteBonus = 3
	current := rows[slices.IndexFunc(rows, func(r Row) bool { return r.State == Current })].Number
	for len(rows) > limit {
		worst, farthest := 0, 0
		for i := 1; i < len(rows); i++ {
			row := rows[i]
			distance := max(row.Number-current, current-row.Number)
			if row.Note == "" || row.Note == "false" {
				distance *= noteBonus
			}
			if row.Position == 0 {
				distance *= 2
			}
			if row.State != Fold && row.Author == "" && distance > farthest {
				worst, farthest = i, distance
			}
		}
		if worst == 0 {
			break
		}
		rows[worst] = foldAt(rows[worst])
		rows = slices.CompactFunc(rows, func(a, b Row) bool { return a.State == Fold && b.State == Fold })
	}
	return rows
}
