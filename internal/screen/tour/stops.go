// Package tour is the screen that explains the home page's graph. Each stop adds one part, and has a switch that
// replays the same changes without and with it. Package trial simulates and measures.
package tour

import (
	"slices"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/tour/trial"
)

// PageName is the value of the link parameter p.
var PageName = route.Add(route.Page{
	Name: "tour", Slide: true, HandsOn: true, InPlans: true, StartsAtTop: true, Params: []string{switchParameter},
	Steps: StopIDs(), StepZero: slices.Index(StopIDs(), DefaultStop),
})

// DefaultStop is the stop of an embed or a block that names none.
const DefaultStop = "queue"

// switchParameter is "1" in a link that opens a stop with its part on.
const switchParameter = "on"

// Text looks up a message in the user's language.
type Text = func(id string, args ...string) string

// stop is a step of the tour. Its messages start with "tour." and its id.
type stop struct {
	id       string
	part     running.Part // 0 for the last stop, which has the home page's graph
	measures [2]measure

	// The lesson, and the step in it at which a function of client-go shows the part.
	lesson, step, function string
}

var stops = []stop{
	{"informer", running.InformerPart, [2]measure{requests, longestWait}, "first-light", "watch", "Reflector.ListAndWatchWithContext"},
	{"queue", running.QueuePart, [2]measure{handlerBusy, mostPending}, "slow-handler", "late", "processorListener.run"},
	{"dirty", running.DirtyPart, [2]measure{reconciles, subjectWait}, "three-adds-one-job", "merged", "Typed.Add"},
	{"processing", running.ProcessingPart, [2]measure{overlaps, staleResults}, "dirty-and-processing", "owed", "Typed.Add"},
	{"heap", running.HeapPart, [2]measure{failures, busy}, "backoff-ladder", "rung1", "delayingType.AddAfter"},
	{"index", running.IndexPart, [2]measure{visited, found}, "two-indexes", "lookup", "threadSafeMap.ByIndex"},
	{id: "all", lesson: "first-light"},
}

// StopIDs returns the ids of the stops, in order.
func StopIDs() (ids []string) {
	for _, s := range stops {
		ids = append(ids, s.id)
	}
	return ids
}

func (s *stop) say(t Text, what string) string { return t("tour." + s.id + "." + what) }

// sentence returns what happens with the part off or on.
func (s *stop) sentence(t Text, isOn bool) string {
	if isOn {
		return s.say(t, "with")
	}
	return s.say(t, "without")
}

// notice says whether the run is client-go's behaviour.
func (s *stop) notice(t Text, isOn bool) string {
	switch {
	case !isOn:
		return s.say(t, "standin")
	case s.part == running.IndexPart: // no informer has this index by default
		return "`" + trial.RegisterIndex + "`"
	}
	return s.say(t, "real")
}

// instead returns the explanation of an area of the graph that behaves differently while the stop's part is off, or "".
// The usual explanations describe client-go's workqueue, which has both sets.
func (s *stop) instead(t Text, area string) string {
	lacksMerging := s.part == running.DirtyPart && (area == pipeline.QueuePart || area == running.WorkqueueArea)
	lacksExclusion := s.part == running.ProcessingPart && (area == pipeline.QueuePart || area == pipeline.WorkersPart)
	if lacksMerging || lacksExclusion {
		return s.say(t, "instead")
	}
	return ""
}

// measure is a number that compares two runs. Its name is the message "tour.measure." and its id.
type measure struct {
	id    string
	value func(Text, trial.Totals) string
}

func count(id string, of func(trial.Totals) int) measure {
	return measure{id, func(_ Text, totals trial.Totals) string { return strconv.Itoa(of(totals)) }}
}

func seconds(id string, of func(trial.Totals) time.Duration) measure {
	return measure{id, func(t Text, totals trial.Totals) string {
		return t("tour.seconds", "value", strconv.FormatFloat(of(totals).Round(100*time.Millisecond).Seconds(), 'f', -1, 64))
	}}
}

var (
	requests     = count("requests", func(t trial.Totals) int { return t.Requests })
	handlerBusy  = seconds("blocked", func(t trial.Totals) time.Duration { return t.HandlerBusy })
	mostPending  = count("pending", func(t trial.Totals) int { return t.MostPending })
	subjectWait  = seconds("cart", func(t trial.Totals) time.Duration { return t.SubjectWait })
	longestWait  = seconds("wait", func(t trial.Totals) time.Duration { return t.LongestWait })
	reconciles   = count("reconciles", func(t trial.Totals) int { return t.Reconciles })
	overlaps     = count("overlaps", func(t trial.Totals) int { return t.Overlaps })
	staleResults = count("stale", func(t trial.Totals) int { return t.StaleResults })
	failures     = count("failures", func(t trial.Totals) int { return t.Failures })
	busy         = seconds("busy", func(t trial.Totals) time.Duration { return t.Busy })

	// These are per lookup, because the faster run can merge fewer changes, and then has more lookups.
	visited = count("visited", func(t trial.Totals) int { return t.Visited / t.Reconciles })
	found   = count("found", func(t trial.Totals) int { return t.Found / t.Reconciles })
)

func (m measure) name(t Text) string { return t("tour.measure." + m.id) }
