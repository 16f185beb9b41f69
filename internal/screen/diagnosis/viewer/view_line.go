package viewer

import (
	"cmp"
	"strconv"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/story"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/findingview"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// linesAround is the number of lines on each side of the line at the playhead.
const linesAround = 2

// lineAtPlayhead returns the last line that the selected reconcile is known to have reached, and a remark on it.
// Before the reconcile's first call, that is the start of the function.
func (v *view) lineAtPlayhead(r story.Reconcile) (line trace.Frame, remark string) {
	its, path := &v.a.Reconciles[r.ID], r.Path()
	if funcs := path.Funcs(); len(funcs) > 0 {
		line = story.Mark{Func: funcs[0], Line: funcs[0].First}.Frame()
	}
	var reached analysis.Seq
	callsRemain := false
	reach := func(seq analysis.Seq, site trace.ID, mark string) {
		callsRemain = callsRemain || seq > v.playhead
		if site != 0 && reached < seq && seq <= v.playhead {
			reached, line, remark = seq, v.a.Frame(site), v.tell(mark)
		}
	}
	for id := range v.a.LatestReads(r.ID) {
		reach(v.a.Reads[id].Seq, v.a.Reads[id].Site, "mark.read")
	}
	for id := range v.a.LatestWrites(r.ID) {
		reach(v.a.Writes[id].Sent, v.a.Writes[id].Site, "mark.write")
	}
	hasEnded := v.playhead >= cmp.Or(its.Returned, its.End, analysis.Latest)
	isStuck := its.End == 0 && !callsRemain
	switch stack, returns := v.a.UserFrames(its.Stack), path.Returns(); {
	case hasEnded && its.Outcome == analysis.Panicked && len(stack) > 0:
		return stack[0], v.tell("mark.panic")
	case isStuck && len(stack) > 0:
		return stack[0], v.tell("mark.stuck")
	case hasEnded && len(returns) > 0:
		last := returns[len(returns)-1]
		return story.Mark{Func: last.Func, Line: last.First}.Frame(), v.tell("mark.return")
	}
	return line, remark
}

// runningLine shows the source around the line at the playhead, if the source is available.
func (v *view) runningLine(in *dom.Node) {
	r := story.Reconcile{Process: v.a, ID: v.reconcile}
	if r.ID == 0 || v.asking() {
		return
	}
	at, remark := v.lineAtPlayhead(r)
	if at.Line == 0 {
		return
	}
	source := at
	if function := r.Path().FuncAt(at); function.First != 0 { // one request serves all lines of the function
		source = story.Mark{Func: function, Line: function.First}.Frame()
	}
	e := v.excerpt(source)
	e.Frame = at
	if notice := excerpt.Notice(e, v.Lang); notice != "" {
		in.Add("p.v-small", notice)
	}
	lines := excerpt.Lines(e, linesAround, linesAround)
	if len(lines) == 0 {
		return
	}
	in.Add("code.v-position", excerpt.Position(at))
	box := in.Add("div.v-code", "").Set("translate", "no")
	for _, l := range lines {
		row := box.Add("p", "")
		row.Add("i", strconv.Itoa(l.Number))
		findingview.Highlight(row.Add("code", ""), l.Text)
		if l.Recorded {
			row.Flag("data-ran", true).Set("data-mark", "call").Add("strong", remark)
		}
	}
}
