package loop

import (
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// Position returns the line of the step's subject. Failing that, it returns the line that the explained
// reconcile has reached, or the watch whose handler ran in this step, or the controller's file and line 0.
func (d *Diagram) Position() trace.Frame {
	f := d.frame
	site := f.subjectSite()
	r := f.reconcileOf(f.why.Controller, f.why.Key)
	oldest := f.From + 1
	running := r.Start != 0 && (r.End == 0 || uint64(r.End) > f.From) && (f.why.Ignored == nil || d.Failed())
	if running {
		oldest = uint64(r.Start)
	}
	for seq := f.To; seq >= oldest && site == 0; seq-- {
		if running && f.rec.CauseOf(seq) == uint64(r.Start) || !running && f.rec.Event(seq).Op == trace.NoteTake {
			site = f.rec.SiteOf(seq)
		}
	}
	if frame := f.Analysis.Frame(site); frame != (trace.Frame{}) {
		return frame
	}
	if len(f.controllers) > 0 {
		c := f.controllers[max(f.controllerIndex(f.why.Controller), 0)]
		return trace.Frame{File: f.Analysis.Frame(f.rec.Components()[c.id].Site).File}
	}
	return trace.Frame{}
}

// MainPosition returns the line that best explains a whole step. If the author names no subject, that is the last
// rejected write of the step, or else its last write. Otherwise it is Position.
func (d *Diagram) MainPosition() trace.Frame {
	f, at := d.frame, d.Position()
	if f.Subject != "" && f.subjectSite() != 0 {
		return at
	}
	file, wasRejected := at.File, false
	for seq := f.From + 1; seq <= f.To; seq++ {
		if f.rec.Event(seq).Op != trace.WriteSend {
			continue
		}
		frame, isRejected := f.Analysis.Frame(f.rec.SiteOf(seq)), f.effect(f.writeAt(seq)) == analysis.Rejected
		isInFile := frame.File != "" && frame.File == file
		if isInFile && (isRejected || !wasRejected) {
			at, wasRejected = frame, isRejected
		}
	}
	return at
}

// Failed reports whether the step is about a reconcile that returned an error in it, or about its retry.
func (d *Diagram) Failed() bool {
	f := d.frame
	r := f.reconcileOf(f.why.Controller, f.why.Key)
	ended := uint64(r.End) > f.From && uint64(r.End) <= f.To
	return ended && r.Outcome == analysis.Failed && (f.about(workerPart, "") || f.about(queuePart, ""))
}

// subjectSite returns the call site of the subject, or of a read that blocks a worker, or 0.
func (f *frame) subjectSite() trace.ID {
	if f.about(writePart, "") && f.lastWrite != 0 {
		return f.rec.SiteOf(uint64(f.Analysis.Writes[f.lastWrite].Sent))
	}
	for _, c := range f.controllers {
		read := &c.lastRead
		blocked := read.Op == trace.CacheWait && read.A == 0
		if read.Op != trace.None && (blocked || f.about(cachePart, label(f.rec, f.rec.ComponentOf(read.Part)))) {
			return f.rec.SiteOf(read.Seq)
		}
	}
	for _, r := range f.rows {
		for _, h := range r.handlers {
			if h.call.Start != 0 && f.about(handlerPart, r.kind) {
				return f.rec.SiteOf(uint64(h.call.Start))
			}
		}
	}
	return 0
}
