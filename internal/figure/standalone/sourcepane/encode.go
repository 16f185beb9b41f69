package sourcepane

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/figure/codefigure"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/listing/walk"
	"github.com/informerscope/informerscope/internal/text"
)

// data is what web/player/source.js reads.
type data struct {
	// Funcs has each function's first line number, credit and URL, and then its lines.
	Funcs map[string][]string
	// Heads has a function's name, the facts beside it, a remark and the remark's URL.
	Heads [][4]string
	// Steps has the positions of each step, from position 0.
	Steps [][]stop
	// Entries has the first and the last position of each step's main call, and the number of lines left out.
	Entries [][3]int
}

// stop is the listing at one position of a step.
type stop struct {
	Head    int            // an index of Heads
	Mark    int            // of the diagram, from 1; 0 is the start of the step
	Row     int            // the index of the highlighted row
	Link    string         // the URL parameter line
	Changes map[int]string // by index, the rows that differ from the function's previous listing
}

// A row is the letter of its state, its note, and the author's note on a second line. The letter is a capital if
// only the unfolded listing shows the row.
var stateLetters = [...]string{listing.Context: "c", listing.Ran: "r", listing.Current: "n", listing.Ahead: "c", listing.Skipped: "s", listing.Fold: "f"}

type encoder struct {
	data
	lib    *listing.Library
	lang   string
	latest map[string][]string // the rows of each function's previous listing
}

func newEncoder(lib *listing.Library, lang string) *encoder {
	return &encoder{data: data{Funcs: map[string][]string{}}, lib: lib, lang: lang, latest: map[string][]string{}}
}

// positionsOf returns all positions of a step, or those of its main call if the step exceeds standalone.MaxLines.
func positionsOf(s *listing.Step) (positions []int) {
	if s.Len() > standalone.MaxLines {
		positions = s.Positions(s.Main)
		return positions[:min(len(positions), standalone.MaxLines)]
	}
	for position := 1; position <= s.Len(); position++ {
		positions = append(positions, position)
	}
	return positions
}

// step adds some positions of a step. It returns the moment at which the step starts, and one for each mark.
func (e *encoder) step(s *listing.Step, positions []int) []walk.Moment {
	encoded := []stop{e.position(s, 0, 0)}
	moments := []walk.Moment{s.Walk.Start}
	first, last := 0, 0
	for i, position := range positions {
		moment := s.Moment(position)
		end := codefigure.LastWithin(s, position)
		if skipsCallees := i+1 == len(positions) || positions[i+1] > end; skipsCallees {
			moment = s.Moment(end)
		}
		if i == 0 || moment != moments[len(moments)-1] {
			moments = append(moments, moment)
		}
		if s.Stop(position).Call == s.Main {
			first, last = cmp.Or(first, i+1), i+1
		}
		encoded = append(encoded, e.position(s, position, len(moments)-1))
	}
	e.Steps = append(e.Steps, encoded)
	e.Entries = append(e.Entries, [3]int{first, last, s.Len() - len(positions)})
	return moments
}

func (e *encoder) position(s *listing.Step, position, mark int) stop {
	l := s.At(position, listing.Options{Lang: e.lang})
	encoded := stop{Head: e.head(l), Mark: mark, Link: s.Link(position), Changes: map[int]string{}}
	if l.Func == nil {
		return encoded
	}
	all := s.At(position, listing.Options{Lang: e.lang, Unfolded: true}).Rows
	rows := make([]string, len(all))
	for i, row := range all {
		rows[i] = strings.ToUpper(stateLetters[row.State])
	}
	e.addFunc(l)
	encoded.Row = s.Stop(position).Line + s.Stop(position).Shift - l.Func.First
	for _, row := range l.Rows {
		i := row.Number - l.Func.First
		rows[i] = stateLetters[row.State] + row.Note
		if row.Author != "" {
			rows[i] += "\n" + text.Isolated(row.Author)
		}
	}
	previous := e.latest[l.Func.Name]
	for i, row := range rows {
		if previous == nil || previous[i] != row {
			encoded.Changes[i] = row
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

// addFunc adds a listing's function once.
func (e *encoder) addFunc(l listing.Listing) {
	f := l.Func
	if e.Funcs[f.Name] != nil {
		return
	}
	fields := []string{strconv.Itoa(f.First), l.Credit, f.Module().FileURL(f.File)}
	for _, line := range e.lib.Lines(f) {
		fields = append(fields, line.Text)
	}
	e.Funcs[f.Name] = fields
}
