package running

import (
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/core/trace"
)

// remark is a few words in the graph of the tour about what it shows now. The zero remark says nothing.
type remark struct {
	id, key   string
	n, m      int
	isTrouble bool
}

func (r remark) words(text func(string, ...string) string) string {
	if r.id == "" {
		return ""
	}
	return text("running.tour."+r.id, "key", r.key, "n", strconv.Itoa(r.n), "m", strconv.Itoa(r.m))
}

// Remark returns the words that a graph of the tour showed in its last frame, or "".
func (g *Graph) Remark() string {
	if g.painter == nil {
		return ""
	}
	return g.painter.said.words(g.painter.view.Text)
}

// remark must be called after the lane has been drawn, so that its numbers agree with the tokens.
func (p *painter) remark() remark {
	switch p.part {
	case InformerPart:
		return p.remarkOnRequests()
	case QueuePart:
		return p.remarkOnSlowKey()
	case DirtyPart:
		return p.remarkOnLane()
	case ProcessingPart:
		return p.remarkOnWorkers()
	case HeapPart:
		return p.remarkOnFailures()
	}
	return p.remarkOnLookup()
}

func (p *painter) remarkOnSlowKey() remark {
	key := p.g.tour.Subject
	for _, w := range p.g.queue.workers {
		switch {
		case w.key == nil || w.key.key != key || p.isOnItsWay(w.key):
		case !p.isOff:
			return remark{id: "slow.worker", key: key}
		case p.line.drawn == 0:
			return remark{id: "slow", key: key}
		default:
			return remark{id: "slow.handler", key: key, n: p.line.drawn, isTrouble: true}
		}
	}
	return remark{}
}

func (p *painter) remarkOnLane() remark {
	q, subject := &p.g.queue, p.g.tour.Subject
	for _, w := range q.workers {
		switch {
		case w.key == nil:
		case w.key.adds > 1:
			return remark{id: "merged", key: w.key.key, n: w.key.adds}
		case w.key.key == subject:
			return remark{}
		}
	}
	for i, o := range q.keys {
		ahead := i + p.line.leaving
		switch {
		case o.adds > 1:
			return remark{id: "merged", key: o.key, n: o.adds}
		case p.legOf(o) != nil: // the keys from here on have not reached their places
			return remark{}
		case o.key == subject && ahead == 0:
			return remark{}
		case o.key == subject:
			return remark{id: "ahead", key: subject, n: ahead, isTrouble: p.isOff}
		}
	}
	return remark{}
}

func (p *painter) remarkOnWorkers() remark {
	holders := map[string]int{}
	for i, w := range p.g.queue.workers {
		if w.key == nil || p.isOnItsWay(w.key) {
			continue
		}
		key := w.key.key
		if first := holders[key]; first > 0 {
			return remark{id: "twice", key: key, n: first, m: i + 1, isTrouble: true}
		}
		if w.key.is(trace.Dirty) {
			return remark{id: "waits", key: key, m: i + 1}
		}
		holders[key] = i + 1
	}
	t := p.g.tour
	if n := len(t.results); n > 0 && t.results[n-1].staleFor > 0 {
		return remark{id: "stale", key: t.Subject, n: t.results[n-1].version, m: t.results[n-1].staleFor, isTrouble: true}
	}
	return remark{}
}

func (p *painter) remarkOnFailures() remark {
	r := remark{id: "failures", key: p.g.tour.Subject}
	for _, a := range p.g.tour.results {
		if a.hasFailed {
			r.n++
		}
	}
	r.isTrouble = p.isOff && r.n > 1
	return r
}

func (p *painter) remarkOnLookup() remark {
	visited := p.g.visited()
	if len(visited) == 0 {
		return remark{}
	}
	task := p.g.tour.lookup.task
	r := remark{id: "lookup", key: task.Node, n: len(visited), isTrouble: p.isOff}
	if p.arrangement == wide {
		r.id = "lookup.long"
	}
	for _, key := range visited {
		if slices.Contains(task.Found, key) {
			r.m++
		}
	}
	return r
}
