package perfetto

import (
	"io"

	"github.com/informerscope/informerscope/core/chrome"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// WriteTrace writes any trace under a title. A whole controller gets the tracks of its analysis, and one informer
// or workqueue gets those of package chrome.
func WriteTrace(w io.Writer, rec *trace.Recorder, title string) error {
	if rec.Oldest() > 1 {
		return chrome.ErrCut
	}
	if len(rec.Components()) > 1 {
		return Write(w, Process{Analysis: analysis.Of(rec), Name: title})
	}
	return chrome.Write(w, rec, title)
}
