package viewserver

import (
	"context"
	"net/http"

	"github.com/informerscope/informerscope/internal/diagnosis/input/recordings"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changefeed"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchcut"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
	"github.com/informerscope/informerscope/server/gate"
)

// changesPath starts the paths of the summaries for the "Who changes what" screen, which the gate serves.
const changesPath = "/informerscope/v1/changes/"

// cutEndpoint serves a cut of a watch. Its parameter "finding" is the ID of the finding to keep.
const cutEndpoint = "/informerscope/v1/cut"

// changeSource is a gate.Source that has only a diagnosis.
type changeSource struct {
	noCluster
	summary func(object int) changes.Summary
}

var _ gate.ChangeSource = changeSource{}

// Changes returns the summary of all namespaces.
func (s changeSource) Changes(_ context.Context, _ string, object int) changes.Summary {
	return s.summary(object)
}

// summaries returns Config.Changes for the watch in a file.
func summaries(tracker *changes.Tracker, name string) func(object int) changes.Summary {
	feed := changefeed.Finished(tracker)
	return func(object int) changes.Summary {
		s := feed.Summary(object)
		s.Origin.Name, s.Origin.CanCut = name, true
		return s
	}
}

// cuts returns the handler of cutEndpoint. It reads the file again, because the server keeps only summaries.
func cuts(path string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		in, err := recordings.Find(r.Context(), path, nil)
		if err != nil {
			http.Error(w, err.Error(), http.StatusNotFound)
			return
		}
		defer in.Close()
		whole := watchcut.New()
		if isWatch, _ := in.IsWatch(); isWatch {
			err = in.Watch(whole.Add)
		}
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		for _, f := range whole.Tracker.Findings() {
			if f.ID() == r.URL.Query().Get("finding") {
				var lines []byte
				var encoder watchfile.Encoder
				for _, entry := range whole.Finding(f) {
					lines = encoder.Append(lines, entry)
				}
				w.Header().Set("Content-Type", "application/jsonl")
				w.Header().Set("Cache-Control", "no-store")
				w.Write(lines)
				return
			}
		}
		http.Error(w, "the file no longer has this finding", http.StatusNotFound)
	}
}
