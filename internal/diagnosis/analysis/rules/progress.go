package rules

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// progress says whether a chain reaches states that it has not seen.
type progress uint8

const (
	noProgress progress = iota // it changes the same things again
	growth                     // it creates more objects than it deletes, which can go on for ever
	advance                    // it changes existing objects or fields for the first time, which must end
)

const (
	// maxFields is how many different fields of one object count as progress. A list that gets another
	// item in each lap has no last field.
	maxFields = 25
	// progressSample is how many of the last laps are compared.
	progressSample = 1000
)

// progress judges the later half of a chain, because the first laps of any loop are new too. Values do
// not count: a counter or a random value is always new.
func (c *chain) progress(p *Pass, births map[analysis.Target]analysis.Seq) progress {
	laps := c.causes[:min(len(c.causes), progressSample)]
	later := (len(laps) + 1) / 2
	seen := map[analysis.Target]map[string]bool{}
	advanced, created := 0, 0
	for i, cause := range slices.Backward(laps) {
		isNew, added := false, 0
		for id := range p.LatestWrites(p.Link(cause).From) {
			w := &p.Writes[id]
			if effect, _ := p.Effect(id); effect != analysis.Changed {
				continue
			}
			added += analysis.ObjectsAdded(w)
			// The chain can make any number of objects, so working on one of those leads nowhere.
			ownMaking := births[w.Target()] > p.Reconciles[c.first].Start
			if !ownMaking && visit(seen, w.Target(), fieldsOf(p, id)) {
				isNew = true
			}
		}
		if i >= later {
			continue
		}
		created += added
		if isNew {
			advanced++
		}
	}
	switch {
	case advanced*4 >= later: // one step can take several laps, such as to drain, replace and restore a child
		return advance
	case created*2 >= later:
		return growth
	}
	return noProgress
}

// visit notes the changed fields of an object, and reports whether the object or one of them is new.
func visit(seen map[analysis.Target]map[string]bool, object analysis.Target, fields []string) bool {
	isNew := seen[object] == nil
	if isNew {
		seen[object] = map[string]bool{}
	}
	for _, field := range fields {
		if !seen[object][field] && len(seen[object]) < maxFields {
			seen[object][field], isNew = true, true
		}
	}
	return isNew
}

// fieldsOf returns the fields that a write changed, apart from times and order.
func fieldsOf(p *Pass, id analysis.WriteID) (fields []string) {
	for _, change := range p.ChangesOf(id) {
		d, _ := p.Diff(change)
		for _, c := range d.Changes {
			if c.Kind != "reordered" && !isTimestamp(c) {
				fields = append(fields, c.String())
			}
		}
	}
	return fields
}

// isTimestamp reports whether a change gives a new value to a field that is named as the API conventions
// name times.
func isTimestamp(c trace.Change) bool {
	path := c.String()
	return c.Kind == "" && slices.ContainsFunc([]string{"Time", "Timestamp", "At"}, func(suffix string) bool { return strings.HasSuffix(path, suffix) })
}

// endedByItself reports whether a chain came to rest, rather than being ended by the end of the recording,
// an error or another client's change to the object.
func (c *chain) endedByItself(p *Pass) bool {
	r := &p.Reconciles[c.end]
	if !r.OK() || editedByAnother(p, c.end) {
		return false
	}
	requests := p.Keys[c.key].Causes
	last := &p.Causes[requests[len(requests)-1]]
	queued := last.Kind == analysis.ByEvent && last.Reconcile == 0 // even if a restart or a gap then dropped it
	silent := p.ObservedAfter(p.Keys[c.key].Controller, r.End) > max(second, 3*c.duration/int64(c.count))
	if silent && !queued {
		return true
	}
	// The recording ends too soon to tell by the silence, and the lap may be passing through another key.
	if slices.ContainsFunc(c.others, func(k analysis.KeyID) bool { return isActive(p, k, r.Start) }) {
		return false
	}
	ranLater := func(k analysis.KeyID) bool { return p.Reconciles[p.ReconcileAt(k, analysis.Latest)].End > r.End }
	stoppedWriting := p.LastWrite(c.end, analysis.Changed) == 0
	return stoppedWriting || ranLater(c.key) || !queued && slices.ContainsFunc(c.others, ranLater)
}

// isActive reports whether a key is queued or running, or changed something after an event.
func isActive(p *Pass, k analysis.KeyID, after analysis.Seq) bool {
	_, queued := p.Waiting(k)
	last := p.ReconcileAt(k, analysis.Latest)
	r := &p.Reconciles[last]
	return queued || r.End == 0 || r.End > after && p.LastWrite(last, analysis.Changed) != 0
}

// editedByAnother reports whether another client's change to a key's own object triggered a reconcile.
func editedByAnother(p *Pass, r analysis.ReconcileID) bool {
	for id := range p.LatestCauses(r) {
		link := p.Link(id)
		if p.Causes[id].Kind == analysis.ByEvent && link.From == 0 && !isChild(p, link, p.Reconciles[r].Key) {
			return true
		}
	}
	return false
}

// isChild reports whether an event is about an object other than the reconciled one. Without
// controller-runtime, a child with its owner's name is known by its owner reference.
func isChild(p *Pass, l analysis.Link, k analysis.KeyID) bool {
	c, key := &p.Changes[l.Change], &p.Keys[k]
	if kind := p.Edge(p.Calls[l.Call].Listener, key.Controller).Kind; kind != "" {
		return kind != "For"
	}
	return c.Object != key.Name || p.Rec.Meta(c.Value).OwnerName != 0 && p.Writes[l.Write].Subresource == 0
}
