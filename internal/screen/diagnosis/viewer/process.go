package viewer

import (
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/graphtab"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/viewer/timechart"
)

// process is the analysed recording of one process.
type process struct {
	file     *trace.File
	a        *analysis.Analysis
	system   *state.System
	run      loop.Run
	findings []analysis.Finding
	examined uint64 // the events that findings cover
	replayed uint64 // the events that system has checkpoints for

	graph       *graphtab.Model       // nil until the Graph tab is opened
	leftGraphAt analysis.ControllerID // what the other tabs took over from it

	// Results that take a pass over the recording, and the selection that each belongs to.
	ignoredCalls []analysis.CallID
	ignoredOf    trace.ID
	triggers     []analysis.Trigger
	triggersOf   analysis.ControllerID
}

func newProcess(f *trace.File) *process {
	return &process{file: f, a: analysis.New(f.Recorder), system: state.NewSystem(f.Recorder)}
}

func (p *process) last() analysis.Seq { return analysis.Seq(p.a.Rec.Len()) }

// lacksStart reports whether the first segments were not loaded.
func (p *process) lacksStart() bool { return len(p.a.Gaps) > 0 && p.a.Gaps[0].Seq == 1 }

// whole returns the time range of the recording.
func (p *process) whole() (from, to int64) {
	from, to = p.a.At(1), max(p.a.End(), minSpan)
	if p.lacksStart() {
		from = p.a.At(2) // the gap stands for the segments before this one
	}
	return min(from, to-minSpan), to
}

func (p *process) seqAt(at int64) analysis.Seq { return timechart.SeqAt(p.a, at) }
