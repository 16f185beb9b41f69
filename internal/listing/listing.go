package listing

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/listing/walk"
	"github.com/informerscope/informerscope/internal/text"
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
	Context State = iota // the signature, a block around lines that ran, or a line of another iteration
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
	f := cmp.Or(call.Own, call.Func)
	module := f.Module()
	l := Listing{Func: f, URL: f.URL(stop.Line + stop.Shift), Remark: s.lib.Remark(o.Lang, call.Remark)}
	l.Credit = module.Name + " " + module.Version + " · " + f.File + " · " + upstream.Licence
	for at := call.Caller; at >= 0; at = s.Walk.Calls[at].Caller {
		l.Callers = slices.Insert(l.Callers, 0, s.Walk.Calls[at].Func.Name)
	}
	if len(f.Older) > 0 {
		l.Older = text.In(o.Lang, "listing.older", "names", olderNames(f))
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
	l.Rows = s.rows(position, f, lines, o.Lang)
	if !o.Unfolded {
		l.Rows = fold(l.Rows, lines)
	}
	if call.Resumed {
		first := slices.IndexFunc(s.Walk.Stops, func(other walk.Stop) bool { return other.Call == stop.Call })
		l.Rows[0].Note = text.In(o.Lang, "listing.resumed", "line", strconv.Itoa(s.Walk.Stops[first].Line+s.Walk.Stops[first].Shift))
	}
	if !call.Open {
		markUnreached(l.Rows, lines, text.In(o.Lang, "listing.unreached"))
	}
	if o.MaxRows > 0 {
		l.Rows = shorten(l.Rows, o.MaxRows)
	}
	return l
}

// olderNames lists a function's earlier names. It leaves out a receiver unless that is what has changed.
func olderNames(f *upstream.Func) string {
	var names []string
	for _, name := range f.Older {
		if short := upstream.Short(name); short != upstream.Short(f.Name) {
			name = short
		}
		names = append(names, name)
	}
	return strings.Join(slices.Compact(names), ", ")
}
