package rules

import (
	"cmp"
	"sort"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
)

const (
	minReverts  = 4            // of one field by one key
	promptly    = second / 2   // a writer that restores a removed field this soon reacts to the removal
	fightWindow = 600 * second // the longest pause between two changes of a fight
)

// Fight reports a key that keeps undoing another writer's change to a field.
var Fight = &Rule{
	Kind:       "fight",
	Thresholds: map[string]any{"reverts": minReverts, "pause": fightWindow, "prompt": promptly},
	Lessons:    map[string]string{"": "controller-fight@7"},
	Run:        findFights,
	Explains:   []analysis.Kind{"hot-loop", "stale-read", "saturated", "throttled-client"},
	Covers: func(p *Pass, cause, symptom *analysis.Finding) bool {
		return symptom.Variant != "cycle" && sameKeys(p, cause, symptom)
	},
	HoldsInPart: func(_ *analysis.Analysis, f *analysis.Finding) bool { return f.KeyCount >= minProven },
	Evidence: func(p *Pass, _ *analysis.Finding, o analysis.Occurrence) []analysis.Step {
		undone := p.Changes[o.Change].Previous
		steps := []analysis.Step{{Writer: undone}, {Change: undone}}
		if w, _ := p.Writer(undone); p.Writes[w].Reconcile != 0 {
			steps[0].Fault = "rival"
		}
		for id := range p.LatestCauses(o.Reconcile) {
			if p.Link(id).Change == undone {
				steps = append(steps, analysis.Step{Cause: id})
				break
			}
		}
		return append(steps, analysis.Step{Write: o.Write, Fault: "revert"}, analysis.Step{Change: o.Change})
	},
}

// fieldHistory follows one field of one object.
type fieldHistory struct {
	last    *trace.Change
	writer  analysis.KeyID // of last; 0 is another client
	at      int64
	flipped bool // last undid the change before it
	slowly  bool // last restored a removed field, but not promptly
	reverts map[analysis.KeyID]*analysis.Finding
}

func findFights(p *Pass) {
	writers := make([]analysis.KeyID, len(p.Writes))
	for i := range writers {
		writers[i] = p.Reconciles[p.Writes[i].Reconcile].Key
	}
	for versions := range p.Histories() {
		turns := 0
		for i := 1; i < len(versions); i++ {
			if k := writers[versions[i].Write]; k != 0 && k != writers[versions[i-1].Write] {
				turns++
			}
		}
		if turns >= minReverts {
			reportFights(p, reverts(p, versions, writers))
		}
	}
}

// reverts returns one finding for each field of an object and each key that changed it back.
func reverts(p *Pass, versions []analysis.Version, writers []analysis.KeyID) (found []*analysis.Finding) {
	fields := map[string]*fieldHistory{}
	var path []byte // the key of fields
	for _, v := range versions {
		id, d := p.FullestDiff(v)
		if v.Write == 0 {
			if _, confidence := p.Writer(id); confidence == analysis.Unknown {
				clear(fields)
				continue
			}
		}
		writer, at := writers[v.Write], p.At(v.Seen)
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
			flipped := writer != h.writer && confidence != analysis.Unknown
			// Removing a field is how a controller acknowledges a request. It is a fight only if the other
			// writer keeps putting the same value back at once.
			slowly := c.Kind == "added" && at-h.at > promptly
			request := slowly || c.Kind == "removed" && (!h.flipped || h.slowly)
			if flipped && writer != 0 && !request {
				if h.reverts == nil {
					h.reverts = map[analysis.KeyID]*analysis.Finding{}
				}
				n := h.reverts[writer]
				if n == nil {
					n = &analysis.Finding{Variant: "field", Severity: analysis.Warning, Key: writer, Paths: []string{c.String()}}
					h.reverts[writer], found = n, append(found, n)
				}
				n.Count++
				n.Reconcile, n.Write, n.Change, n.Other = p.Writes[v.Write].Reconcile, v.Write, id, h.writer
				n.Occurrences = append(n.Occurrences, example(n))
				n.Confidence = min(confidence, v.Confidence)
				if h.last.Kind != "removed" {
					n.Manager = h.last.Manager
				}
			}
			h.last, h.writer, h.at, h.flipped, h.slowly = c, writer, at, flipped, slowly
		}
	}
	return found
}

// reportFights reports one finding per key or pair of keys, with all fields that they fight over.
func reportFights(p *Pass, found []*analysis.Finding) {
	sort.SliceStable(found, func(i, j int) bool { return found[i].Count > found[j].Count })
	worst := map[analysis.KeyID]*analysis.Finding{}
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
		if worst[n.Key] != n {
			continue
		}
		if n.Other != 0 && p.Keys[n.Other].Controller == p.Keys[n.Key].Controller {
			n.Variant, n.Args = "shared", []string{"sibling", p.KeyName(n.Other)}
		}
		p.Report(*n)
		if mirror := worst[n.Other]; mirror != nil && mirror.Other == n.Key {
			delete(worst, n.Other)
		}
	}
}

// undoes says whether c restores the value that a field had before an earlier change. Without values or
// hashes, it probably does.
func undoes(c, earlier *trace.Change) analysis.Confidence {
	now, before := cmp.Or(c.NewHash, c.New), cmp.Or(earlier.OldHash, earlier.Old)
	switch {
	case c.Kind == "removed" && earlier.Kind == "added":
		return analysis.Exact
	case now != before:
		return analysis.Unknown
	case now == "":
		return analysis.Probable
	}
	return analysis.Exact
}
