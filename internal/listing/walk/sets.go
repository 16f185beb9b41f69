package walk

import "github.com/informerscope/informerscope/core/trace"

// setsAfter returns the workqueue's sets that hold a key after a line at which its token sets out or goes on.
// One event covers several such lines.
func setsAfter(function string, line int) uint8 {
	switch function {
	case "Typed.Get":
		if line == 300 {
			return trace.Dirty | trace.Processing
		}
		return trace.Dirty
	case "Typed.Add":
		if line == 263 {
			return trace.Dirty
		}
	case "priorityqueue.handleReadyItems":
		return trace.Dirty | trace.Processing
	case "Typed.Done":
		return trace.Dirty
	}
	return 0
}

// Before reports whether a moment precedes another. A token on its track only ever joins sets.
func (m Moment) Before(other Moment) bool {
	switch {
	case m.Seq != other.Seq:
		return m.Seq < other.Seq
	case m.Toward != other.Toward:
		return m.Toward < other.Toward
	}
	return m.Sets < other.Sets
}
