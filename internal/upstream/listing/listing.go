package listing

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/upstream"
	"github.com/informerscope/informerscope/wasm/text"
)

// Listing is one call at one position. All its texts are plain text.
type Listing struct {
	Func    *upstream.Func // nil if the step has no call; Remark then says why
	Callers []string       // the outermost first
	Credit  string         // the version, the file and the licence
	Older   string         // mentions the function's earlier names, if it has any
	URL     string         // of the highlighted line

	Remark    string
	RemarkURL string // of the older version to which the remark refers, if any

	Rows []Row // empty if the text is unavailable; Remark then says so
}

// State says whether a row ran.
type State uint8

const (
	Context State = iota // the signature, or a brace around lines that ran
	Ran
	Current
	Ahead   // it runs later in this call
	Skipped // it does not run in this step
	Fold    // it stands for lines that are not shown, and has no text
)

// Row is a line of source, or a fold.
type Row struct {
	Number int    // of a fold, its first line
	Indent int    // tabs
	Text   string // without the indentation
	State  State
	Note   string
	Author string // the author's note
	Times  int    // how often the line has run in this call
	// Position is where the line runs, or 0. In a loop, it is the visit that Note describes.
	Position int
}

// Options says how to show a listing.
type Options struct {
	Lang     string
	Unfolded bool // show every line
	MaxRows  int  // if not 0, further rows are folded, the least important first
}

// At returns the listing of a position.
func (s *Step) At(position int, o Options) Listing {
	if s.Main < 0 {
		return Listing{Remark: cmp.Or(s.lib.Remark(o.Lang, s.Walk.Reason), text.In(o.Lang, "listing.none"))}
	}
	stop := s.Stop(position)
	call := s.Walk.Calls[stop.Call]
	f, module := call.Func, call.Func.Module()
	l := Listing{Func: f, URL: f.URL(stop.Line), Remark: s.lib.Remark(o.Lang, call.Remark)}
	l.Credit = module.Name + " " + module.Version + " · " + f.File + " · " + upstream.Licence
	for at := call.Caller; at >= 0; at = s.Walk.Calls[at].Caller {
		l.Callers = slices.Insert(l.Callers, 0, s.Walk.Calls[at].Func.Name)
	}
	if len(f.Older) > 0 {
		l.Older = text.In(o.Lang, "listing.older", "names", strings.Join(f.Older, ", "))
	}
	if call.Version != "" {
		module.Version = call.Version
		l.RemarkURL = module.FileURL(f.File)
	}
	if s.Walk.IsCut {
		l.Remark = strings.TrimSpace(l.Remark + " " + text.In(o.Lang, "listing.cut"))
	}
	lines := s.lib.Lines(f)
	if lines == nil {
		l.Remark, l.RemarkURL = text.In(o.Lang, "listing.missing", "module", module.Name), ""
		return l
	}
	l.Rows = s.rows(position, lines, o.Lang)
	if !o.Unfolded {
		l.Rows = fold(l.Rows, lines)
	}
	if call.Resumed {
		l.Rows[0].Note = text.In(o.Lang, "listing.resumed")
	}
	if !call.Open {
		markUnreached(l.Rows, lines, text.In(o.Lang, "listing.unreached"))
	}
	if o.MaxRows > 0 {
		l.Rows = shorten(l.Rows, o.MaxRows)
	}
	return l
}

// rows returns a row for each line of a position's function.
func (s *Step) rows(position int, lines []Line, lang string) []Row {
	f, current := s.Func(position), s.index(position)
	rows := make([]Row, len(lines))
	for i, line := range lines {
		code := strings.TrimLeft(line.Text, "\t")
		rows[i] = Row{Number: f.First + i, Indent: len(line.Text) - len(code), Text: code, State: Skipped}
		rows[i].Author = s.authorsNote(f, f.First+i)
	}
	for i, stop := range s.Walk.Stops {
		if stop.Call != s.Walk.Stops[current].Call {
			continue
		}
		row := &rows[stop.Line-f.First]
		hasRun := i <= current || position == 0 && stop.Moment.Seq <= s.end.Seq
		if hasRun {
			row.Times++
		}
		if i > current && row.State != Skipped {
			continue // a row describes the visit that led to the highlighted line
		}
		if before, isVisited := slices.BinarySearch(s.visited, i); isVisited {
			row.Position = before + 1
		}
		row.State = Ahead
		if hasRun {
			row.State, row.Note = Ran, s.lib.Note(lang, f, stop)
		}
		if i == current {
			row.State = Current
		}
	}
	markContext(rows, lines)
	return rows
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
