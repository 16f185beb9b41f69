package history

import (
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/kube/health"
)

// Naming says what a sentence about a problem names.
type Naming int

// The namings.
const (
	ByWorkload Naming = iota // or by its object, if it belongs to no workload
	ByName                   // likewise, but shorter, for a sentence after another
	ByObject
	ByCount // another sentence names the object
)

// Problem gives the reason and the age of a problem, without a full stop.
func (w Words) Problem(p Problem, naming Naming) string {
	w = w.Of(p.Informer)
	w.Selected = false
	top := w.Of(p.Informer.log.Informers[0])
	n, what, reason := p.Alike, w.Count(p.Alike), w.reason(p)
	isOfWorkload := p.Top != "" && (naming == ByWorkload || naming == ByName)
	switch {
	// The reason of a stuck Pod, such as Terminating, could be taken for the workload's.
	case isOfWorkload && naming == ByName && p.Facts.State == health.Failing:
		n, what = 1, top.Name(p.Top)
	case isOfWorkload && p.Informer.Index > 0:
		if reason != "" {
			reason = w.Say("live.stuck.part", "reason", reason, "what", what)
		}
		n, what = 1, top.Object(p.Top)
	case naming != ByCount:
		what = w.objects(n, p.Key)
	}
	key := "live.failing.reason"
	// An age in seconds would change the headline while it is read. That of a CronJob's last run does not say when the
	// failures began.
	hasAge := p.Age >= time.Minute && !p.Facts.Ended
	switch {
	case !p.IsFailing:
		key = "live.stuck.reason"
	case hasAge && reason == "":
		key = "live.failing.for"
	case hasAge:
		key = "live.failing.for.reason"
	case reason == "":
		key = "live.failing.plain"
	case strings.HasSuffix(reason, "BackOff`") && !isOfWorkload:
		key = "live.failing.in"
	}
	return w.Say(key, "n", strconv.Itoa(n), "what", what, "reason", reason, "age", running.AgeWords(w.Say, p.Age))
}

// reason returns the cause of a problem, with markup. It is empty for a failure that gives none.
func (w Words) reason(p Problem) string {
	switch f := p.Facts; {
	case f.State == health.Deleting && (f.Ended || f.Reason == ""): // how it ended is not what it waits for
		return Code("Terminating")
	case f.Reason != "":
		return Code(f.Reason)
	case f.State == health.Failing:
		return ""
	case f.Counts != health.Replicas || p.Alike > 1:
		return w.Say("running.state.notReady")
	case f.Rolling && f.Updated < f.AllPods():
		return w.Say("live.stuck.updated", "updated", draw.Number(f.Updated), "all", draw.Number(f.AllPods()))
	case f.Have < f.Wanted:
		return w.Say("running.note.replicas", "have", draw.Number(f.Have), "wanted", draw.Number(f.Wanted))
	}
	return w.Say("live.stuck.rollout")
}
