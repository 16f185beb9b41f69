package sourcepane

import (
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/upstream"
	"github.com/informerscope/informerscope/internal/upstream/listing"
)

// rank is the importance of a function in a file.
type rank int

const (
	helper   rank = iota
	changing      // one of its lines changes the diagram
	leading       // it is the main function of a step, or the author has annotated it
)

// detail is how much of the steps a file has.
type detail struct {
	hasComments bool
	least       rank // of the functions
	moments     int  // a step with more of them keeps only its main call
	lines       int  // of a step
}

// details are tried in order until the file is within its budget.
var details = []detail{
	{true, helper, 40, 400},
	{false, helper, 40, 400},
	{false, changing, 20, 400},
	{false, leading, 20, 400},
	{false, leading, 6, 100},
	{false, leading, 0, 60},
	{false, leading, 0, 12},
	{false, leading, 0, 0},
}

func rankFuncs(steps []Step) map[*upstream.Func]rank {
	ranks := map[*upstream.Func]rank{}
	for _, step := range steps {
		s := step.Source
		ranks[s.Func(0)] = leading
		for _, note := range step.Notes {
			ranks[note.Func] = leading
		}
		for position := 1; position <= s.Len(); position++ {
			if f := s.Func(position); s.Stop(position).Op != trace.None {
				ranks[f] = max(ranks[f], changing)
			}
		}
	}
	return ranks
}

// positions returns the lines of a step that the file has.
func (d detail) positions(s *listing.Step, ranks map[*upstream.Func]rank) (kept []int) {
	for position := 1; position <= s.Len(); position++ {
		if ranks[s.Func(position)] >= d.least {
			kept = append(kept, position)
		}
	}
	moments := slices.CompactFunc(slices.Clone(kept), func(a, b int) bool { return s.Moment(a) == s.Moment(b) })
	if len(moments) > d.moments || len(kept) > d.lines {
		kept = s.Positions(s.Main)
	}
	return kept[:min(len(kept), d.lines)]
}
