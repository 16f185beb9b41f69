package timeline

import "github.com/informerscope/informerscope/scenarios"

// Branch returns the timeline of a run that leaves the lesson of t after step n. Its last step has the lesson's
// colours and, if it fits, the lesson's layout.
func (t *Timeline) Branch(n int, run *scenarios.Run) *Timeline {
	b := Played(run)
	b.trunk = t
	if last := b.Last(); b.IsLoop() {
		b.loop.detail = t.loop.detail
	} else if last < len(b.chapters) {
		b.chapters[last] = t.Sizer(n).Branch(t.rec, b.diagramSteps(last, last+1)[0])
	}
	return b
}
