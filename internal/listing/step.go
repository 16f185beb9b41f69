package listing

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/listing/walk"
	"github.com/informerscope/informerscope/internal/text"
)

// Step is the lines of one step that Next line visits. A position counts them from 1. Position 0 is the whole
// step, which shows its main call with all the lines that the call ran.
type Step struct {
	Walk *walk.Walk
	Main int // the index of the main call, or -1 if there is no call

	lib     *Library
	end     walk.Moment
	notes   []upstream.Note
	visited []int // the index in Walk.Stops of each position from 1
	decides int   // the index of the main call's highlighted stop
}

// NewStep returns the step of a walk. The author, the walk's subject and the view, such as "store", choose the
// main call.
func NewStep(lib *Library, w *walk.Walk, view string, author upstream.Author) *Step {
	s := &Step{Walk: w, lib: lib, end: w.End, notes: author.Notes}
	for i, stop := range w.Stops {
		f := w.Calls[stop.Call].Func
		lines := lib.Lines(f)
		isFolded := lines != nil && lines[stop.Line-f.First].Kind == Telemetry && !s.hasNote(f, stop.Line)
		if !isFolded || stop.Op != trace.None {
			s.visited = append(s.visited, i)
		}
	}
	first, _, _ := strings.Cut(strings.TrimPrefix(w.Subject, "!"), ",")
	subject, key, _ := strings.Cut(first, " ")
	s.choose(preference{view, subject, key, author.Func})
	return s
}

// Len returns the last position.
func (s *Step) Len() int { return len(s.visited) }

func (s *Step) index(position int) int {
	if position == 0 {
		return s.decides
	}
	return s.visited[position-1]
}

// Stop returns the highlighted line of a position. The step must have a call.
func (s *Step) Stop(position int) walk.Stop { return s.Walk.Stops[s.index(position)] }

// Func returns the function that a position shows, or nil if the step has no call.
func (s *Step) Func(position int) *upstream.Func {
	if s.Main < 0 {
		return nil
	}
	return s.Walk.Calls[s.Stop(position).Call].Func
}

// Moment returns what the diagram shows at a position.
func (s *Step) Moment(position int) walk.Moment {
	if position == 0 {
		return s.end
	}
	return s.Stop(position).Moment
}

// Positions returns the positions of a call's own lines.
func (s *Step) Positions(call int) (positions []int) {
	for position := 1; position <= s.Len(); position++ {
		if s.Stop(position).Call == call {
			positions = append(positions, position)
		}
	}
	return positions
}

// Funcs returns the functions that ran, in the order of their first lines.
func (s *Step) Funcs() (funcs []*upstream.Func) {
	for position := 1; position <= s.Len(); position++ {
		if f := s.Func(position); !slices.Contains(funcs, f) {
			funcs = append(funcs, f)
		}
	}
	return funcs
}

// visits returns the positions of a line.
func (s *Step) visits(f *upstream.Func, line int) (positions []int) {
	for position := 1; position <= s.Len(); position++ {
		if s.Stop(position).Line == line && s.Func(position) == f {
			positions = append(positions, position)
		}
	}
	return positions
}

// Link names a position: "Typed.Add:245", or "Typed.Add:245:2" for the second time that the line runs in the
// step. Position 0 has no name.
func (s *Step) Link(position int) string {
	if position == 0 {
		return ""
	}
	f, line := s.Func(position), s.Stop(position).Line
	link := f.Name + ":" + f.Cite(line)
	if earlier := slices.Index(s.visits(f, line), position); earlier > 0 {
		link += ":" + strconv.Itoa(earlier+1)
	}
	return link
}

// Find returns the position of a link, or 0 if the step did not run that line.
func (s *Step) Find(link string) int {
	parts := append(strings.Split(link, ":"), "1")
	if len(parts) < 3 {
		return 0
	}
	line, err := upstream.Locate(upstream.Find(parts[0]), parts[1])
	if err != nil {
		return 0
	}
	visit, _ := strconv.Atoi(parts[2])
	positions := s.visits(line.Func, line.Number)
	if visit < 1 || visit > len(positions) {
		return 0
	}
	return positions[visit-1]
}

func (s *Step) hasNote(f *upstream.Func, line int) bool { return s.authorsNote(f, line, "") != "" }

// authorsNote joins the author's notes on a line. One about a removed line says so, because it may not be true of
// the line that it stands beside.
func (s *Step) authorsNote(f *upstream.Func, line int, lang string) string {
	var texts []string
	for _, note := range s.notes {
		if note.Func != f || note.Line != line {
			continue
		}
		if number, version, isRemoved := strings.Cut(note.Removed, "@"); isRemoved {
			texts = append(texts, text.In(lang, "listing.removed", "line", number, "version", version))
		}
		texts = append(texts, note.Text)
	}
	return strings.Join(texts, " ")
}
