package loadgraph

import (
	"time"

	"github.com/informerscope/informerscope/core/load"
)

// stage says where the marked change is. It is also the end of the keys of its messages.
type stage string

const (
	unmarked stage = ""
	coming   stage = "coming"
	delayed  stage = "delayed"
	queued   stage = "queued"
	held     stage = "held" // a worker still has the key from before the change
	working  stage = "working"
	seen     stage = "seen"
)

// bands is the number of colours for the first objects. Objects that the user creates form one more band.
const bands = 6

func (g *Graph) bandOf(key int) int {
	if key >= g.settings.Objects {
		return bands
	}
	return key * bands / g.settings.Objects
}

// census is the exact counts at one time.
type census struct {
	queued, low, reconciled     int
	busy, throttled, slow, both int
	delayed, retries            int
	heap                        [bands + 1]delayedBand
	next                        *load.Object // the root of the heap, or nil

	stage  stage
	ahead  int           // of the change, in the queue or in the heap
	worker int           // that holds its key
	wait   time.Duration // so far, or until it comes
}

// delayedBand is the keys of one band in the delay heap.
type delayedBand struct {
	count int
	due   time.Duration // the earliest
}

func (g *Graph) census() census {
	g.order.refresh(g.run)
	c := census{queued: g.run.Depth(), low: len(g.order.low)}
	objects := g.run.Objects()
	for key := range objects {
		o := &objects[key]
		c.reconciled += oneIf(o.HasSucceeded)
		if o.DueAt > 0 {
			c.addDelayed(o, &c.heap[g.bandOf(key)])
		}
	}
	for i, w := range g.run.Workers() {
		if !w.IsBusy {
			continue
		}
		c.busy++
		c.throttled += oneIf(w.IsThrottled)
		c.slow += oneIf(!w.IsThrottled && g.settings.IsSlow(w.Key))
		c.both += oneIf(objects[w.Key].IsDirty)
		if w.Key == g.result.Change.Key {
			c.worker = i
		}
	}
	g.findChange(&c)
	return c
}

func oneIf(b bool) int {
	if b {
		return 1
	}
	return 0
}

func (c *census) addDelayed(o *load.Object, band *delayedBand) {
	c.delayed++
	c.retries += oneIf(o.HasFailed)

	if band.count == 0 || o.DueAt < band.due {
		band.due = o.DueAt
	}
	band.count++
	if c.next == nil || o.DueAt < c.next.DueAt {
		c.next = o
	}
}

func (g *Graph) findChange(c *census) {
	change, objects := g.result.Change, g.run.Objects()
	c.stage = g.stage
	c.wait = min(g.Now()-change.At, change.Wait).Abs()
	switch {
	case g.stage != queued:
	case !objects[change.Key].IsDirty:
		c.stage = delayed
		for i := range objects {
			c.ahead += oneIf(objects[i].DueAt > 0 && objects[i].DueAt < objects[change.Key].DueAt)
		}
	case g.isHeld[change.Key]:
		c.stage = held
	default:
		for g.order.at(c.ahead) != change.Key {
			c.ahead++
		}
	}
}

// Describe returns the text alternative of the current frame.
func (g *Graph) Describe(t load.Text) string {
	c := g.census()
	all := t("loadgraph.say", "time", load.Span(t, g.Now()), "queued", load.Count(c.queued), "delayed", load.Count(c.delayed),
		"busy", load.Count(c.busy), "workers", load.Count(g.settings.Workers))
	add := func(applies bool, key string, n int) {
		if applies {
			all = t("load.join", "first", all, "second", t(key, "n", load.Count(n), "time", load.Span(t, c.wait)))
		}
	}
	add(c.low > 0, "loadgraph.say.low", c.low)
	add(c.throttled > 0, "loadgraph.say.throttled", c.throttled)
	add(c.slow > 0, "loadgraph.say.slow", c.slow)
	add(g.Now() < g.settings.Outage, "loadgraph.say.outage", 0)
	add(c.stage != unmarked, "loadgraph.say."+string(c.stage), c.ahead)
	return all
}
