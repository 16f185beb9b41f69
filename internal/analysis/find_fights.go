package analysis

import (
	"cmp"
	"sort"

	"github.com/informerscope/informerscope/core/trace"
)

const (
	minReverts  = 4            // of one field by one key
	fightWindow = 600 * second // the longest pause between two changes of a fight
)

// fieldHistory follows one field of one object.
type fieldHistory struct {
	last    *trace.Change
	writer  KeyID // of last; 0 is another client
	at      int64
	flipped bool // last undid the change before it
	reverts map[KeyID]*Finding
}

func (f *findings) fights() {
	writers := make([]KeyID, len(f.Writes))
	for i := range writers {
		writers[i] = f.Reconciles[f.Writes[i].Reconcile].Key
	}
	for i := range f.objects {
		versions, turns := f.objects[i].versions, 0
		for j := 1; j < len(versions); j++ {
			if k := writers[versions[j].write]; k != 0 && k != writers[versions[j-1].write] {
				turns++
			}
		}
		if turns >= minReverts {
			f.fight(versions, writers)
		}
	}
}

func (f *findings) fight(versions []version, writers []KeyID) {
	fields := map[string]*fieldHistory{}
	var found []*Finding
	var path []byte // the key of fields
	for _, v := range versions {
		id, d := f.fullestDiff(v)
		if v.write == 0 {
			if _, confidence := f.Writer(id); confidence == Unknown {
				clear(fields)
				continue
			}
		}
		writer, at := writers[v.write], f.At(v.seen)
		for i := range d.Changes {
			c := &d.Changes[i]
			path = path[:0]
			for _, segment := range c.Path {
				path = append(append(path, segment...), 0)
			}
			h := fields[string(path)]
			if h == nil || at-h.at > fightWindow {
				fields[string(path)] = &fieldHistory{last: c, writer: writer, at: at}
				continue
			}
			confidence := undoes(c, h.last)
			flipped := writer != h.writer && confidence != Unknown
			// Removing a new value each time is how a controller acknowledges a request.
			if flipped && writer != 0 && (c.Kind != "removed" || h.flipped) {
				if h.reverts == nil {
					h.reverts = map[KeyID]*Finding{}
				}
				n := h.reverts[writer]
				if n == nil {
					n = &Finding{Kind: Fight, Variant: "field", Severity: Warning, Lesson: "controller-fight", Key: writer, Paths: []string{c.String()}}
					h.reverts[writer], found = n, append(found, n)
				}
				n.Count++
				n.Reconcile, n.Write, n.Change, n.Other = f.Writes[v.write].Reconcile, v.write, id, h.writer
				if n.Confidence = min(confidence, v.confidence); h.last.Kind != "removed" {
					n.Manager = h.last.Manager
				}
			}
			h.last, h.writer, h.at, h.flipped = c, writer, at, flipped
		}
	}
	f.reportFights(found)
}

// reportFights reports one finding per key, with all fields that it fights over.
func (f *findings) reportFights(found []*Finding) {
	sort.SliceStable(found, func(i, j int) bool { return found[i].Count > found[j].Count })
	worst := map[KeyID]*Finding{}
	for _, n := range found {
		switch first := worst[n.Key]; {
		case n.Count < minReverts:
		case first == nil:
			worst[n.Key] = n
		case len(first.Paths) < maxPaths && first.Paths[0] != n.Paths[0]:
			first.Paths = append(first.Paths, n.Paths[0])
		}
	}
	for _, n := range found {
		if worst[n.Key] == n {
			f.report(*n)
		}
	}
}

// fullestDiff chooses among the informers that saw a version, because some see only metadata.
func (a *Analysis) fullestDiff(v version) (best ChangeID, diff trace.Diff) {
	for id := v.change; id != 0; id = a.Changes[id].sibling {
		if d, _ := a.Diff(id); len(d.Changes) >= len(diff.Changes) {
			best, diff = id, d
		}
	}
	return best, diff
}

// undoes says whether c restores the value that a field had before an earlier change. Without values or
// hashes, it probably does.
func undoes(c, earlier *trace.Change) Confidence {
	now, before := cmp.Or(c.NewHash, c.New), cmp.Or(earlier.OldHash, earlier.Old)
	switch {
	case c.Kind == "removed" && earlier.Kind == "added":
		return Exact
	case now != before:
		return Unknown
	case now == "":
		return Probable
	}
	return Exact
}
