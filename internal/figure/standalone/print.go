package standalone

import (
	"runtime"
	"strconv"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// This file turns the figures of steps into markup. Each state of a motion is a whole list of shapes, while the markup
// has each shape once. A long file therefore cannot keep its shapes until it is written.

// maxHeldShapes limits the shapes that a Doc keeps, which is about 10 MB. Below it, steps that are never written, as
// in a check of a block, cost no markup.
const maxHeldShapes = 25_000

// printedFigure is all that a file needs of a Figure's shapes, moves and marks.
type printedFigure struct {
	rows, svg *dom.Node // rows is nil unless the figure lists the rows of a sequence
	marks     string
	keys      []keyInk // of the wide figure
	ms        int
	hasStops  bool
}

// Add appends a step. Set the figures and Play first: a long Doc replaces the shapes, moves and marks of its steps by
// markup as it grows.
func (d *Doc) Add(s Step) {
	letCollectorRun()
	d.Steps = append(d.Steps, s)
	d.heldShapes += s.Wide.countShapes() + s.Narrow.countShapes()
	if d.heldShapes <= maxHeldShapes {
		return
	}
	for i := range d.Steps {
		step := &d.Steps[i]
		step.print(strconv.Itoa(step.Number), d.tables())
		step.Wide.dropShapes()
		step.Narrow.dropShapes()
	}
	d.heldShapes = 0
}

// letCollectorRun yields to the garbage collector. WebAssembly has one thread and no preemption, so a collection can
// stay unfinished while a goroutine never waits, and all garbage stays with it.
func letCollectorRun() { runtime.Gosched() }

func (f *Figure) countShapes() int {
	n := len(f.Shapes)
	for i := range f.Moves {
		n += len(f.Moves[i].Shapes)
	}
	return n
}

func (f *Figure) dropShapes() { f.Shapes, f.Moves, f.Marks, f.rows = nil, nil, nil, nil }

// tables is what the steps of a file share.
type tables struct {
	paints *paints
	marks  markTable
	shared sharedParts
}

func (d *Doc) tables() *tables {
	if d.all == nil {
		d.all = &tables{paints: &paints{}}
		if d.Play != nil { // the steps and the results of calls share their classes
			d.all.paints = &d.Play.paints
		}
	}
	return d.all
}

// print makes the markup of a step's figures, unless they have it. The number keeps their ids apart from those of
// other steps.
func (s *Step) print(number string, all *tables) {
	if s.Wide.printed != nil || s.Card != nil {
		return
	}
	var rows *dom.Node
	if s.Wide.IsSequence {
		rows = all.shared.rows(s.Wide.rows())
	}
	keys := s.Wide.keys()
	s.Wide.print(wideLayout, "w"+number, all)
	s.Narrow.print(narrowLayout, "n"+number, all)
	s.Wide.printed.rows, s.Wide.printed.keys = rows, keys
}

func (f *Figure) print(class, prefix string, all *tables) {
	letCollectorRun()
	svg, drawn := f.svg(class, prefix, all)
	f.printed = &printedFigure{svg: svg.Printed(), marks: all.marks.encode(f.Marks, drawn), ms: f.ms(), hasStops: diagram.Stops(f.Moves) != nil}
}
