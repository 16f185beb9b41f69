package sourcepane

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/ui/codefigure"
	"github.com/informerscope/informerscope/internal/upstream"
	"github.com/informerscope/informerscope/internal/upstream/listing"
	"github.com/informerscope/informerscope/internal/upstream/walk"
	"github.com/informerscope/informerscope/wasm/text"
)

// data is what web/standalone-source.js reads.
type data struct {
	// Funcs has each function's first line number, credit and URL, and then its lines.
	Funcs map[string][]string
	// Heads has a function's name, the facts beside it, a remark and the remark's URL.
	Heads [][4]string
	// Steps has the positions of each step, from position 0. Tabs separate the fields of a position: an index of
	// Heads, the number of marks by which the diagram advances, the highlighted row, the end of the link if
	// the line has run before, and the rows that differ from the function's previous listing. Each of those starts
	// with its distance from the highlighted row.
	Steps [][]string
	// Entries has the first and the last position of each step's main call, and the number of lines left out.
	Entries [][3]int
}

// A row is the letter of its state, its note, and the author's note on a second line. The letter is a capital if
// only the unfolded listing shows the row.
var stateLetters = [...]string{listing.Context: "c", listing.Ran: "r", listing.Current: "n", listing.Ahead: "c", listing.Skipped: "s", listing.Fold: "f"}

type encoder struct {
	data
	lib    *listing.Library
	lang   string
	detail detail
	latest map[string][]string // the rows of each function's previous listing

	moments [][]walk.Moment // of each step: its start, and one for each mark
}

func encode(lib *listing.Library, steps []Step, lang string, d detail) *encoder {
	e := &encoder{lib: lib, lang: lang, detail: d, latest: map[string][]string{}}
	e.Funcs = map[string][]string{}
	ranks := rankFuncs(steps)
	for _, step := range steps {
		e.step(step.Source, d.positions(step.Source, ranks))
	}
	return e
}

func (e *encoder) step(s *listing.Step, positions []int) {
	encoded := []string{e.position(s, 0, 0)}
	moments := []walk.Moment{s.Walk.Start}
	first, last := 0, 0
	for i, position := range positions {
		moment, marks := s.Moment(position), 0
		end := codefigure.LastWithin(s, position)
		if skipsCallees := i+1 == len(positions) || positions[i+1] > end; skipsCallees {
			moment = s.Moment(end)
		}
		if i == 0 || moment != moments[len(moments)-1] {
			moments = append(moments, moment)
			marks = 1
		}
		if s.Stop(position).Call == s.Main {
			first, last = cmp.Or(first, i+1), i+1
		}
		encoded = append(encoded, e.position(s, position, marks))
	}
	e.Steps = append(e.Steps, encoded)
	e.Entries = append(e.Entries, [3]int{first, last, s.Len() - len(positions)})
	e.moments = append(e.moments, moments)
}

func (e *encoder) position(s *listing.Step, position, marks int) string {
	l := s.At(position, listing.Options{Lang: e.lang})
	encoded := strconv.Itoa(e.head(l)) + "\t" + strconv.Itoa(marks)
	if l.Func == nil {
		return encoded
	}
	all := s.At(position, listing.Options{Lang: e.lang, Unfolded: true}).Rows
	rows := make([]string, len(all))
	for i, row := range all {
		rows[i] = strings.ToUpper(stateLetters[row.State])
	}
	lines, current := e.text(l), s.Stop(position).Line-l.Func.First
	for _, row := range l.Rows {
		i := row.Number - l.Func.First
		lines[i] = e.lib.Lines(l.Func)[i].Text // an author can annotate a comment
		if i == current {
			row.State = listing.Ran // so that the next position need not repeat the note
		}
		rows[i] = stateLetters[row.State] + row.Note
		if row.Author != "" {
			rows[i] += "\n" + text.Isolated(row.Author)
		}
	}
	encoded += "\t" + strconv.Itoa(current) + "\t" + strings.TrimPrefix(s.Link(position), l.Func.Name+":"+strconv.Itoa(l.Func.First+current))
	previous := e.latest[l.Func.Name]
	for i, row := range rows {
		if previous == nil || previous[i] != row {
			encoded += "\t" + strconv.Itoa(i-current) + strings.ReplaceAll(row, "\t", " ")
		}
	}
	e.latest[l.Func.Name] = rows
	return encoded
}

// head returns the index of a listing's head.
func (e *encoder) head(l listing.Listing) int {
	head := [4]string{"", l.Older, l.Remark, l.RemarkURL}
	if l.Func != nil {
		head[0] = l.Func.Name
	}
	if n := len(l.Callers); n > 0 {
		caller := text.In(e.lang, "listing.caller", "name", upstream.Short(l.Callers[n-1]))
		head[1] = strings.TrimSuffix(caller+" · "+l.Older, " · ")
	}
	if !slices.Contains(e.Heads, head) {
		e.Heads = append(e.Heads, head)
	}
	return slices.Index(e.Heads, head)
}

// text adds a listing's function once, and returns its lines.
func (e *encoder) text(l listing.Listing) []string {
	f := l.Func
	facts := []string{strconv.Itoa(f.First), l.Credit, f.Module().FileURL(f.File)}
	if e.Funcs[f.Name] == nil {
		e.Funcs[f.Name] = facts
		for _, line := range e.lib.Lines(f) {
			if line.Kind == listing.Comment && !e.detail.hasComments {
				line.Text = ""
			}
			e.Funcs[f.Name] = append(e.Funcs[f.Name], line.Text)
		}
	}
	return e.Funcs[f.Name][len(facts):]
}
