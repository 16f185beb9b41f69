package scenarios

import (
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/text/pasted"
)

// Filled returns the text of the lesson with what happens written into it: the values that did not
// hold, as Update does, and below each step of which nothing is said what the state was after it. It
// is played on each of its engines and queues, with at most so many events on each.
func (l *Lesson) Filled(most uint64) (string, error) {
	var runs []*Run
	seen := map[Side][]map[string]string{} // step → view → value
	for _, on := range l.Sides() {
		p, err := l.On(on.Queue).Begin(on.Engine, most)
		if err != nil {
			return "", err
		}
		p.seen = func(_ int, s *state.State, calls, api int, r *Run) {
			if l.program != nil {
				seen[on] = append(seen[on], r.loopStands())
				return
			}
			seen[on] = append(seen[on], stands(s, calls, api))
		}
		for p.More() {
			if err := p.Next(); err != nil {
				return "", err
			}
		}
		runs = append(runs, p.Run)
	}
	lines, views := l.updated(runs...), viewsWritten
	if l.program != nil {
		views = loopViewsWritten
	} else if l.config.Structure != "" {
		views = structureViews
	}
	for n := range l.Items {
		it := &l.Items[n]
		if n == 0 || len(it.Expect) > 0 {
			continue
		}
		var apart items
		for _, view := range views {
			apart.add(l, l.Sides(), func(on Side) string {
				if value := seen[on][n][view]; value != "" {
					return view + "=" + value
				}
				return ""
			})
		}
		at := l.end(it)
		lines[at-1] += "\n----\n" + strings.Join(apart.lines(l, ""), "\n")
		if at < len(l.lines) && strings.TrimSpace(l.lines[at]) != "" {
			lines[at-1] += "\n" // a blank line ends what holds
		}
	}
	return l.withCourseSection(lines), nil
}

// viewsWritten are the views that are written of a state, in this order.
var viewsWritten = []string{"q", "d", "p", "heap", "rq", "S", "I", "rv", "calls", "chan", "factory", "started", "others"}

// stands is what is written of a state: the queue always, and the rest where something stands there.
func stands(s *state.State, calls, api int) map[string]string {
	all := map[string]string{}
	if s.Structure.Name != "" {
		all["S"] = s.View("S", calls, api)
	}
	if s.Structure.Name == state.LoneFIFO {
		all["F"] = s.View("F", calls, api)
	}
	for _, v := range viewsWritten {
		value := s.View(v, calls, api)
		if queue := v == "q" || v == "d" || v == "p"; queue || value != "[]" && value != "{}" && value != "" {
			all[v] = value
		}
	}
	return all
}

// end is the last line of a step, from 1: of its last command, its body, or its group.
func (l *Lesson) end(it *Item) int {
	last := it.Calls[len(it.Calls)-1]
	at := last.Line
	if yaml := l.yamlLines[at]; yaml != nil {
		at = yaml[len(yaml)-1]
		if at < len(l.lines) && pasted.StartsWithFence(trimSpace(l.lines[at])) {
			at++
		}
	}
	if it.Line == it.Calls[0].Line { // no group begins above it
		return at
	}
	for at < len(l.lines) && strings.Trim(ascii(trimSpace(l.lines[at-1]), nil), "> ") != "}" {
		at++
	}
	return at
}
