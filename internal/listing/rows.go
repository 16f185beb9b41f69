package listing

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/text"
)

// rows returns a row for each line of a position's function. A loop shows one iteration, so that its notes agree:
// the one with the highlighted line, or else the one nearest to it. Lines of other iterations are Context.
func (s *Step) rows(position int, f *upstream.Func, lines []Line, lang string) []Row {
	current := s.index(position)
	rows := make([]Row, len(lines))
	for i, line := range lines {
		code := strings.TrimLeft(line.Text, "\t")
		rows[i] = Row{Number: f.First + i, Indent: len(line.Text) - len(code), Text: code, State: Skipped}
		rows[i].Author = s.authorsNote(f, f.First+i, lang)
	}
	repeated := 0 // the indentation of a loop's body while it is in a later iteration
	for i, stop := range s.Walk.Stops {
		if stop.Call != s.Walk.Stops[current].Call {
			continue
		}
		at := stop.Line + stop.Shift - f.First
		row := &rows[at]
		hasRun := i <= current || position == 0 && stop.Moment.Seq <= s.end.Seq
		if hasRun {
			row.Times++
		}
		isMarked := row.State != Skipped && row.State != Context
		startsIteration := isMarked && !strings.HasPrefix(row.Text, "for ")
		if row.Indent < repeated {
			repeated = 0
		}
		if startsIteration && i <= current {
			forgetIteration(rows[at:])
		} else if startsIteration && repeated == 0 {
			repeated = row.Indent
		}
		hasLeftLoop := i < current && stop.Variant == "end" // the header keeps the note that suits its body
		if isMarked && (i > current || hasLeftLoop) {
			continue
		}
		if before, isVisited := slices.BinarySearch(s.visited, i); isVisited {
			row.Position = before + 1
		}
		switch {
		case repeated > 0:
			row.State = Context
		case i == current:
			row.State, row.Note = Current, s.lib.Note(lang, f, stop)
		case hasRun:
			row.State, row.Note = Ran, s.lib.Note(lang, f, stop)
		default:
			row.State = Ahead
		}
	}
	markOtherIterations(rows, text.In(lang, "listing.iteration"))
	markContext(rows, lines)
	return rows
}

func forgetIteration(rows []Row) {
	for i := range rows {
		if rows[i].State == Ran {
			rows[i].State, rows[i].Note = Context, ""
		}
	}
}

// markOtherIterations puts a note on the first line of each stretch that has run only in other iterations.
func markOtherIterations(rows []Row, note string) {
	previous := Ran
	for i := range rows {
		if row := &rows[i]; row.Position > 0 && row.Times > 0 {
			if row.State == Context && previous != Context {
				row.Note = note
			}
			previous = row.State
		}
	}
}

// markUnreached puts a note on the first statement after an early return.
func markUnreached(rows []Row, lines []Line, note string) {
	last := len(rows) - 1
	for last > 0 && rows[last].Position == 0 {
		last--
	}
	if !strings.HasPrefix(rows[last].Text, "return") {
		return
	}
	for i := last + 1; i < len(rows); i++ {
		if rows[i].State == Fold || rows[i].State == Skipped && lines[rows[i].Number-rows[0].Number].Kind == Statement {
			rows[i].Note = note
			return
		}
	}
}
