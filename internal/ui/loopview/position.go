package loopview

import "github.com/informerscope/informerscope/core/trace"

// Position returns the line that the explained reconcile has reached, or else the watch whose handler ran
// in this step. If there is neither, it returns the controller's file and line 0.
func (d *Diagram) Position() trace.Frame {
	f := d.frame
	var site trace.ID
	r := f.reconcileOf(f.why.Controller, f.why.Key)
	oldest := f.From + 1
	running := r.Start != 0 && (r.End == 0 || uint64(r.End) > f.From) && f.why.Ignored == nil
	if running {
		oldest = uint64(r.Start)
	}
	for seq := f.To; seq >= oldest && site == 0; seq-- {
		if running && f.rec.CauseOf(seq) == uint64(r.Start) || !running && f.rec.Event(seq).Op == trace.NoteTake {
			site = f.rec.SiteOf(seq)
		}
	}
	if frames := f.rec.Frames(site); len(frames) > 0 {
		return frames[0]
	}
	if len(f.controllers) > 0 {
		c := f.controllers[max(f.controllerIndex(f.why.Controller), 0)]
		if frames := f.rec.Frames(f.rec.Components()[c.id].Site); len(frames) > 0 {
			return trace.Frame{File: frames[0].File}
		}
	}
	return trace.Frame{}
}
