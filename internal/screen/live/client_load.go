package live

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// stopAt ends a run that has more objects than the page takes.
func (c *client) stopAt(n int) {
	c.live.TooMany, c.streaming = n, time.Time{}
	c.end()
	c.quiet = false
}

// maxStreamed is the largest list that is streamed. A larger one is fetched with a single LIST,
// which is much cheaper in a browser than one message per object.
const maxStreamed = 500

// load sends a request that returns every object, once a count has shown that they fit.
func (c *client) load(gen uint32, request Effect) {
	if c.isFirst() {
		c.live.indexes.Relist()
	}
	if c.line.Head().FIFO.Synced {
		c.notes.Relisted(time.Duration(c.clock()))
	}
	c.afterCount = request
	c.emit(effect.Get{Run: c.run, Gen: gen, What: "count", URL: c.scoped(c.res.Path(), "count")})
}

func (c *client) counted(m effect.Got) {
	request := c.afterCount
	if request == nil {
		return
	}
	c.afterCount = nil
	_, streams := request.(effect.Watch)
	if m.Code != 200 {
		c.countFailed(m, streams)
		return
	}
	var count struct {
		Count      int            `json:"count"`
		Namespaces map[string]int `json:"namespaces"`
	}
	_ = json.Unmarshal(m.Body, &count) // if this is no count, the request itself reports the error
	c.live.offer(slices.Collect(maps.Keys(count.Namespaces))...)
	c.plan.count = count.Count
	switch {
	case count.Count > feed.MaxSummaries:
		c.stopAt(count.Count)
	case count.Count > maxStreamed && streams, c.isFirst() && c.live.ring(count.Count) > c.world.Config().MaxEvents:
		c.plan.lists = true
		var plans []listPlan
		for _, other := range c.clients {
			plans = append(plans, other.plan)
		}
		c.live.start(plans)
		c.quiet = false
	default:
		c.emit(request)
		c.hello() // a list can come from a stale cache, and only the info says so
	}
}

// countFailed passes the error to the reflector, which retries. If the server does not serve all namespaces,
// it tries the one that the server suggests instead.
func (c *client) countFailed(m effect.Got, streams bool) {
	cause := feed.Cause(m.Body)
	fallback := cmp.Or(c.live.scope.Start.Namespace, cmp.Or(c.live.scope.Namespaces...))
	switch {
	case cause == "NamespaceNotAllowed" && c.live.defaultNamespace(fallback):
		c.say(tell.Message("live.narrowed", "res", c.res.Name, "ns", fallback), false)
		c.quiet = false
		c.live.begin()
		c.live.heed()
	case streams:
		c.answer(c.probed(m))
	default:
		c.answer(c.listed(m))
	}
}
