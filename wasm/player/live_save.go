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
	} else if l := p.Live; l != nil && l.world != nil && l.world.Recorder() == rec {
		source = l.source()
	}
	return trace.NewWriter(w, rec, source).Flush()
}

// source describes the watched resource. Summaries have no object bodies.
func (l *Live) source() trace.Source {
	for _, s := range l.scope.Resources {
		if s.Group == l.Res.Group && s.Version == l.Res.Version && s.Resource == l.Res.Name {
			s.Namespace, s.MetadataOnly = l.Res.Namespace, l.hasViews()
			return s
		}
	}
	return trace.Source{}
}
