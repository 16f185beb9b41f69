package running

import (
	"slices"

	"github.com/informerscope/informerscope/core/trace"
)

// requests is what the API server has been asked in the tour, and which changes it has sent. It is on the API
// server's clock.
type requests struct {
	verbs  []string // of all requests, oldest first
	lists  int
	listed int       // objects in the latest list
	found  int       // how many of those had changed since the list before
	unsent []*object // that have changed since the last response
	sent   *object   // by the latest watch event
}

// takeRequest notes an event of the API server or of its client.
func (p *plan) takeRequest(f *feed, e trace.Event) {
	r := &p.tour.requests
	switch e.Op {
	case trace.ReflList:
		r.verbs = append(r.verbs, "LIST")
	case trace.ReflWatch:
		r.verbs = append(r.verbs, "WATCH")
	case trace.ReflListed:
		r.lists++
		r.listed, r.found, r.unsent = int(e.A), len(r.unsent), nil
		if p.tour.IsOff { // an informer's list gets its token when it enters the FIFO
			p.planPoll(f, p.beat(f, e))
		}
	case trace.ServerPut:
		if o := p.beat(f, e).object; !slices.Contains(r.unsent, o) {
			r.unsent = append(r.unsent, o)
		}
	case trace.FIFOPush:
		r.sent, r.unsent = p.beat(f, e).object, nil
	}
}

// planPoll gives a token to the response to a controller that polls.
func (p *plan) planPoll(f *feed, b beat) {
	c := p.pace(f, &b)
	c.listed = int(b.A)
	if c.room > 0 {
		p.changes = append(p.changes, c)
	}
}

func (p *painter) remarkOnRequests() remark {
	r := &p.g.tour.requests
	switch {
	case len(r.unsent) > 0:
		return remark{id: "unseen", key: r.unsent[0].key, isTrouble: true}
	case r.sent != nil:
		return remark{id: "watched", key: r.sent.key}
	case !p.isOff:
		return remark{id: "filled", m: r.listed}
	case r.lists == 1: // there is no earlier list to compare with
		return remark{id: "polled.first", m: r.listed}
	case r.found == 0:
		return remark{id: "polled.none", m: r.listed, isTrouble: true}
	}
	return remark{id: "polled", n: r.found, m: r.listed, isTrouble: true}
}
