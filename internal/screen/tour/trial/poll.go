package trial

import (
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

// pollPeriod is the time between two LISTs of a controller without an informer.
const pollPeriod = 4 * time.Second

// poller stands in for the informer. It lists all Pods, and compares their resourceVersions with those of its last list.
type poller struct {
	tap  trace.Tap
	seen map[string]string // the resourceVersion of each Pod
	// isQuiet is true if the last list had no change, and there has been none since.
	isQuiet bool
	next    time.Duration
}

// pollDue returns the time of the next poll. The run ends with the first one that finds nothing after the last
// change, so that the graph comes to rest.
func (r *Run) pollDue() time.Duration {
	hasChangesLeft := r.sent < len(r.script.Changes)
	if r.poller == nil || r.poller.isQuiet && !hasChangesLeft {
		return never
	}
	return max(r.poller.next, r.Now()) // a click can come after the end
}

// poll lists the Pods, and passes on those that have changed.
func (r *Run) poll() {
	p := r.poller
	p.tap.Note(trace.ReflList, 0, "", 0, 0)
	pods, rv, _ := r.world.Cluster().List("pods", "") // the script injects no faults
	p.tap.Note(trace.ReflListed, 0, rv, int64(len(pods)), 0)
	p.isQuiet, p.next = true, r.Now()+pollPeriod
	for _, pod := range pods {
		if key := pod.Key(); p.seen[key] != pod.RV {
			p.seen[key], p.isQuiet = pod.RV, false
			r.notify(key)
		}
	}
}
