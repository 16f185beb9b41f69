package demo

import (
	"strconv"
	"time"

	"github.com/informerscope/informerscope/internal/diagram/running"
)

// Sentence is a fact about a key and its consequence. The fact is in the past tense and the consequence is a rule.
type Sentence struct {
	Key    string   // the subject, whose token comes before the fact
	ID     string   // the message of the fact; that of the consequence is ID + ".so"
	Args   []string // names and values for both messages
	Lesson string
	At     time.Duration // when the graph showed the event
}

// The IDs of sentences.
const (
	clicked       = "narration.clicked"
	changed       = "narration.changed"
	cached        = "narration.cached"
	queued        = "narration.queued"
	bypassed      = "narration.bypassed"
	merged        = "narration.merged"
	dirtied       = "narration.dirtied"
	started       = "narration.started"
	succeeded     = "narration.succeeded"
	recovered     = "narration.recovered"
	failed        = "narration.failed"
	failedAgain   = "narration.failed-again"
	failedDelayed = "narration.failed-delayed"
	requeued      = "narration.requeued"
	retried       = "narration.retried"
)

// topics describes each sentence. A minor sentence waits longer for its turn.
var topics = map[string]struct {
	lesson string
	minor  bool
}{
	clicked:       {lesson: "first-light"},
	changed:       {lesson: "first-light", minor: true},
	cached:        {lesson: "first-light", minor: true},
	queued:        {lesson: "pipeline-under-load", minor: true},
	bypassed:      {lesson: "the-bypass", minor: true},
	merged:        {lesson: "three-adds-one-job"},
	dirtied:       {lesson: "dirty-and-processing"},
	started:       {lesson: "one-hot-key", minor: true},
	succeeded:     {lesson: "forget-and-done", minor: true},
	recovered:     {lesson: "forget-and-done"},
	failed:        {lesson: "backoff-ladder"},
	failedAgain:   {lesson: "backoff-ladder"},
	failedDelayed: {lesson: "inside-the-heap", minor: true},
	requeued:      {lesson: "dirty-and-processing"},
	retried:       {lesson: "inside-the-heap"},
}

func sentence(id string, h running.Happening, args ...string) Sentence {
	return Sentence{Key: h.Key, ID: id, Args: args, Lesson: topics[id].lesson, At: h.At}
}

// history is what the sentences need to know about the earlier events of a key.
type history struct {
	adds     int      // writes that have reached the workqueue
	delayed  bool     // the key is in the delay heap
	retrying bool     // its next Add comes from the heap, not from a change
	latest   Sentence // about its last event
}

// describe returns the sentence for a key's next event. The ID is empty if the event has none.
func (k *history) describe(h running.Happening) Sentence {
	switch h.Kind {
	case running.Changed:
		return sentence(changed, h)
	case running.Cached:
		return sentence(cached, h)
	case running.Queued, running.Merged, running.Dirtied:
		return k.describeAdd(h)
	case running.Started:
		return sentence(started, h, "worker", "W"+strconv.Itoa(h.Worker))
	case running.Succeeded:
		if h.Count > 0 {
			return sentence(recovered, h, "n", strconv.Itoa(h.Count))
		}
		return sentence(succeeded, h)
	case running.Failed:
		return k.describeFailure(h)
	case running.Requeued:
		return sentence(requeued, h)
	case running.Retried:
		k.delayed = false
		k.retrying = true
		return sentence(retried, h)
	}
	return Sentence{}
}

func (k *history) describeAdd(h running.Happening) Sentence {
	if k.retrying {
		k.retrying = false
		return Sentence{}
	}
	k.adds++
	switch {
	case h.Kind == running.Merged:
		return sentence(merged, h)
	case h.Kind == running.Dirtied:
		return sentence(dirtied, h)
	case k.delayed:
		return sentence(bypassed, h)
	}
	return sentence(queued, h)
}

func (k *history) describeFailure(h running.Happening) Sentence {
	if k.delayed {
		return sentence(failedDelayed, h)
	}
	k.delayed = true
	seconds := strconv.FormatFloat(h.Delay.Seconds(), 'f', -1, 64)
	if h.Count > 1 {
		return sentence(failedAgain, h, "n", strconv.Itoa(h.Count), "seconds", seconds)
	}
	return sentence(failed, h, "seconds", seconds)
}
