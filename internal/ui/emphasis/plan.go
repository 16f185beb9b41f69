package emphasis

import (
	"strings"

	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/scene"
)

// Plan returns the plan that draws a lesson. That is the lesson's view, unless the view is the store and the
// subject of a step is on the way to it.
func Plan(l *scenarios.Lesson) string {
	if l.View != scene.Store {
		return l.View
	}
	for _, item := range l.Items {
		for part := range strings.SplitSeq(strings.TrimPrefix(item.Subject, "!"), ",") {
			switch what, _, _ := strings.Cut(strings.TrimSpace(part), " "); what {
			case "server", "reflector", "fifo":
				return scene.FIFO
			}
		}
	}
	return l.View
}
