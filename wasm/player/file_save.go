package player

import (
	"io"

	"github.com/informerscope/informerscope/core/trace"
)

// writeTrace writes a trace file that names its resource, if the trace came from a cluster.
func (p *Player) writeTrace(w io.Writer, rec *trace.Recorder) error {
	var source trace.Source
	if f := p.File; f != nil && f.loaded != nil && f.rec == rec {
		source = f.loaded.Source
	} else if l := p.LiveScreen(); l != nil && l.World() != nil && l.World().Recorder() == rec {
		source = l.Source()
	}
	return trace.NewWriter(w, rec, source).Flush()
}
