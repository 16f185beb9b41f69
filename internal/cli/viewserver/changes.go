package viewserver

import (
	"context"

	"github.com/informerscope/informerscope/internal/live/changefeed"
	"github.com/informerscope/informerscope/internal/live/changes"
)

// changesPath starts the paths of the summaries for the "Who changes what" screen, which the gate serves.
const changesPath = "/informerscope/v1/changes/"

// changeSource is a gate.Source that has only a diagnosis.
type changeSource struct {
	noCluster
	summary func(object int) changes.Summary
}

func (s changeSource) Changes(_ context.Context, object int) changes.Summary {
	return s.summary(object)
}

// summaries returns Config.Changes for the watch in a file.
func summaries(tracker *changes.Tracker, name string) func(object int) changes.Summary {
	feed := changefeed.Finished(tracker)
	return func(object int) changes.Summary {
		s := feed.Summary(object)
		s.Origin.Name = name
		return s
	}
}
