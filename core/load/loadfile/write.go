package loadfile

import (
	"strings"

	"github.com/informerscope/informerscope/core/load"
)

// Write returns the file that Read turns into s. It leaves a field out only if the field has its default and plays
// no part in the run.
func Write(s load.Settings) string {
	defaults := load.Defaults()
	var b strings.Builder
	b.WriteString(questionKey + ": " + s.Question + "\n")
	for i := range load.Fields {
		f := &load.Fields[i]
		if value := f.Written(&s); value != f.Get(&defaults) || matters(f.Name, &s) {
			b.WriteString(f.Name + ": " + value + "\n")
		}
	}
	return b.String()
}

func matters(field string, s *load.Settings) bool {
	switch field {
	case "slow-every", "slow-reconcile":
		return s.SlowEvery > 0
	case "calls", "burst":
		return s.QPS > 0
	case "poll-priority":
		return s.Poll > 0 && s.Queue == load.PriorityQueue
	case "outage", "failures":
		return s.CanFail()
	case "limiter", "base-delay", "max-delay":
		return s.UsesLimiter()
	case "bucket-qps", "bucket-burst":
		return s.UsesBucket()
	case "change", "change-at":
		return s.Changes > 0
	case "change-every":
		return s.Changes > 1
	}
	return true
}
