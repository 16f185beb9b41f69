package listing

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/listing/upstream"
)

// topics gives the close-ups, and the subjects that a scenario can name, that are about a group of operations.
var topics = [...]struct{ views, subjects string }{
	trace.GroupQueue:     {"workqueue", "key queue dirty processing adds worker"},
	trace.GroupHeap:      {"workqueue heap tree", "key heap channel loop"},
	trace.GroupLimiter:   {"workqueue heap", "key heap bucket failures"},
	trace.GroupFIFO:      {"fifo", "fifo synced"},
	trace.GroupStore:     {"fifo store", "store"},
	trace.GroupIndex:     {"fifo store", "index"},
	trace.GroupHandler:   {"fifo", "handler"},
	trace.GroupReflector: {"fifo", "reflector"},
	trace.GroupWorker:    {"", "read worker"},
}

func hasWord(words, word string) bool { return slices.Contains(strings.Fields(words), word) }

// preference says which calls are more important than others. Each field can be empty.
type preference struct{ view, subject, key, function string }

// weight returns the importance of an operation on a key.
func (p preference) weight(op trace.Op, key string) int {
	const bonus = 100 // more than any operation's own weight
	weight, group := op.Weight(), op.Group()
	switch {
	case op == trace.ReconcileEnd:
		return bonus
	case weight == 0 || int(group) >= len(topics):
		return weight
	}
	if hasWord(topics[group].views, p.view) {
		weight += bonus
	}
	if p.view == "store" && group == trace.GroupIndex {
		weight += bonus
	}
	if p.key != "" && key == p.key {
		weight += bonus
	}
	if hasWord(topics[group].subjects, p.subject) {
		weight += 3 * bonus
	}
	return weight
}

func (s *Step) choose(p preference) {
	s.Main = -1
	if !s.chooseMain(p, upstream.Find(p.function)) {
		s.chooseMain(p, nil)
	}
}

// chooseMain selects the call with the step's most important event, and the later one of two equals, as a
// caption does. If wanted is not empty, only calls of those functions count. It reports whether it found one.
func (s *Step) chooseMain(p preference, wanted []*upstream.Func) bool {
	best := -1
	latest := make([]int, len(s.Walk.Calls)) // the position of each call's latest line
	for position := 1; position <= s.Len(); position++ {
		stop := s.Stop(position)
		latest[stop.Call] = position
		weight := p.weight(stop.Op, s.Walk.Calls[stop.Call].Key)
		call := s.standIn(stop.Call, wanted)
		if call >= 0 && latest[call] > 0 && weight >= best {
			best, s.Main, s.decides = weight, call, s.index(latest[call])
		}
	}
	for _, position := range s.Positions(s.Main) {
		if s.Stop(position).Decides {
			s.decides = s.index(position)
		}
	}
	if s.Main >= 0 {
		s.preferAuthorsLine()
	}
	return s.Main >= 0
}

// preferAuthorsLine highlights the last annotated line that the main call runs, unless its own line has a note.
func (s *Step) preferAuthorsLine() {
	if s.hasNote(s.Func(0), s.Stop(0).Line) {
		return
	}
	for _, position := range s.Positions(s.Main) {
		if s.hasNote(s.Func(position), s.Stop(position).Line) {
			s.decides = s.index(position)
		}
	}
}

// standIn returns the call, or the one of its callers, that represents it. It returns -1 if none is wanted.
func (s *Step) standIn(call int, wanted []*upstream.Func) int {
	for at := call; at >= 0; at = s.Walk.Calls[at].Caller {
		c := s.Walk.Calls[at]
		if slices.Contains(wanted, c.Func) || len(wanted) == 0 && c.Leads {
			return at
		}
	}
	if len(wanted) > 0 {
		return -1
	}
	return call
}
