package live

import (
	"io"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/replay"
)

// WriteTrace writes the history as a trace that plays as the view looked. The informer must have started.
func (l *Live) WriteTrace(w io.Writer) error {
	copied, look := l.copyAll()
	attachments, err := replay.Attachments(copied.Recorder, look, l.headlines())
	if err != nil {
		return err
	}
	rec := l.world.Recorder()
	if rec.Oldest() > 1 { // the copy starts with events that rebuild the oldest state
		rec = copied.First()
	}
	rec.SetAttachments(attachments)
	defer rec.SetAttachments(nil)
	return trace.NewWriter(w, rec, l.Source()).Flush()
}
