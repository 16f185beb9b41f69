package detect

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/live/changes/history"
	"github.com/informerscope/informerscope/internal/live/rawjson"
)

// restartRule finds a container that restarts three times. The kubelet waits up to five minutes between restarts,
// so one is enough if it is at least the third and the container is in CrashLoopBackOff again.
var restartRule = rule{ofRecord: findRestarts, keptAt: samples}

func findRestarts(_ *history.Store, o *history.Record) (found []candidate) {
	if !o.Ref.IsPod() {
		return nil
	}
	for path, field := range o.Fields {
		if !strings.HasSuffix(path, "].restartCount") {
			continue
		}
		for _, r := range field.Samples.Run(path).Split(history.MaxPause) {
			// Pods with one name each count from zero.
			total, _ := strconv.Atoi(r.Last().Fields[0].New)
			if total >= history.MinRounds && (len(r) >= history.MinRounds || isBackingOff(o, path)) {
				c := describeFields(KindRestart, r)
				c.Variant = "restarts"
				found = append(found, c)
			}
		}
	}
	return found
}

// isBackingOff reports whether the container whose restart count has a path is in CrashLoopBackOff.
func isBackingOff(pod *history.Record, path string) bool {
	for _, list := range []string{"containerStatuses", "initContainerStatuses"} {
		for _, container := range rawjson.Elements(rawjson.Lookup(pod.State.JSON(), "status", list)) {
			if path == "status."+list+"[name="+rawjson.Text(container, "name")+"].restartCount" {
				return rawjson.Text(container, "state", "waiting", "reason") == "CrashLoopBackOff"
			}
		}
	}
	return false
}

// hasRecovered reports whether the Pod ran to completion after its retries.
func hasRecovered(c *candidate) bool { return c.record.Life.Succeeded }
