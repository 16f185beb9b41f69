package rules

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

const (
	minReverts  = 4            // of one field by one key
	promptly    = second / 2   // a writer that restores a removed field this soon reacts to the removal
	fightWindow = 600 * second // the longest pause between two changes of a fight
)

// Fight reports a key that keeps undoing another writer's change to a field.
var Fight = &Rule{
	Kind:        "fight",
	Thresholds:  map[string]any{"reverts": minReverts, "pause": fightWindow, "prompt": promptly},
	Lessons:     map[string]string{"": "controller-fight@7"},
	Run:         findFights,
	Evidence:    fightEvidence,
	Explains:    harmLoad | harmLoop,
	ExplainedBy: harmReverts,
}

// edit is one change of one field.
type edit struct {
	*trace.Change
	writer analysis.KeyID // 0 is another client
	at     int64
	// undoes says whether it restores what another writer changed. Without values, it probably does.
	undoes analysis.Confidence
	prompt bool // it follows the edit before it at once
}

// isRevert reports whether an edit is a blow in a fight. Removing a field is also how a controller
// acknowledges a request, so a field that comes and goes counts only if it comes back at once.
func (e *edit) isRevert(before *edit) bool {
	switch {
	case e.undoes == analysis.Unknown:
		return false
	case e.Kind == "added":
		return e.prompt
	case e.Kind == "removed":
		return before.undoes != analysis.Unknown && before.prompt
	}
	return true
}

func findFights(p *Pass) {
	writers := make([]analysis.KeyID, len(p.Writes))
	for id := range writers {
		writers[id] = p.KeyOfWrite(analysis.WriteID(id))
	}
	for versions := range p.Histories() {
		turns := 0 // comparing the fields is slow, and most objects have one writer
		for i := 1; i < len(versions); i++ {
			if writers[versions[i].Write] != writers[versions[i-1].Write] {
				turns++
			}
		}
		if turns >= minReverts {
			reportFights(p, reverts(p, versions))
		}
	}
}

// reverts returns one finding for each field of an object and each key that changed it back.
func reverts(p *Pass, versions []analysis.Version) (found []*analysis.Finding) {
	type side struct {
		field  string
		writer analysis.KeyID
	}
	last, sides := map[string]edit{}, map[side]*analysis.Finding{}
	for _, v := range versions {
		id, d := p.FullestDiff(v)
		if v.Write == 0 && hasUnknownWriter(p, id) { // it can be the controller's own change
			clear(last)
			continue
		}
		for i := range d.Changes {
			e := edit{Change: &d.Changes[i], writer: p.KeyOfWrite(v.Write), at: p.At(v.Seen)}
			field := strings.Join(e.Path, "\x00")
			before, known := last[field]
			if known && e.at-before.at <= fightWindow && e.writer != before.writer {
				e.undoes, e.prompt = undoes(e.Change, before.Change), e.at-before.at <= promptly
			}
			last[field] = e
			if e.writer == 0 || !e.isRevert(&before) || p.IsExtra(p.Writes[v.Write].Reconcile) {
				continue
			}
			n := sides[side{field, e.writer}]
			if n == nil {
				n = &analysis.Finding{Variant: "field", Severity: analysis.Warning, Key: e.writer, Paths: []string{e.String()}}
				sides[side{field, e.writer}], found = n, append(found, n)
			}
			n.Count++
			n.Reconcile, n.Write, n.Change, n.Other = p.Writes[v.Write].Reconcile, v.Write, id, before.writer
			n.Occurrences = append(n.Occurrences, example(n))
			n.Confidence = min(e.undoes, v.Confidence)
			if before.Kind != "removed" { // a removed field has no manager
				n.Manager = before.Manager
			}
		}
	}
	return found
}

func hasUnknownWriter(p *Pass, id analysis.ChangeID) bool {
	_, confidence := p.Writer(id)
	return confidence == analysis.Unknown
}

// reportFights reports one finding per key or pair of keys, with all fields that they fight over.
func reportFights(p *Pass, found []*analysis.Finding) {
	found = slices.DeleteFunc(found, func(n *analysis.Finding) bool { return n.Count < minReverts })
	sort.SliceStable(found, func(i, j int) bool { return found[i].Count > found[j].Count })
	var byKey grouped[analysis.KeyID, *analysis.Finding]
	for _, n := range found {
		byKey.add(n.Key, n)
	}
	rivalOf := map[analysis.KeyID]analysis.KeyID{} // of the keys that have been reported
	for k, fields := range byKey.all {
		n := *fields[0]
		if rivalOf[n.Other] == k {
			continue
		}
		rivalOf[k] = n.Other
		for _, field := range fields[1:min(len(fields), maxPaths)] {
			n.Paths = append(n.Paths, field.Paths[0])
		}
		if p.Keys[n.Other].Controller == p.Keys[k].Controller {
			n.Variant, n.Args = "shared", []string{"sibling", p.KeyName(n.Other)}
		}
		if n.Other == 0 {
			n.Peer, _ = p.PeerWriter(p.lastChangeOf(n.Paths[0], n.Change))
		}
		n.Reach, n.Proven = []analysis.KeyID{k, n.Other}, n.Count >= minProven
		p.Report(n)
	}
}

// undoes says whether c restores the value that a field had before an earlier change.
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

func fightEvidence(p *Pass, n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
	undone := p.lastChangeOf(n.Paths[0], o.Change)
	rival := analysis.Step{Writer: undone}
	if w, _ := p.Writer(undone); p.Writes[w].Reconcile != 0 {
		rival.Fault = "rival"
	}
	var trigger analysis.CauseID
	for id := range p.LatestCauses(o.Reconcile) {
		if p.Link(id).Change == undone {
			trigger = cmp.Or(trigger, id)
		}
	}
	return []analysis.Step{rival, {Change: undone}, {Cause: trigger}, {Write: o.Write, Fault: "revert"}, {Change: o.Change}}
}

// lastChangeOf returns the last change of a field before another change of its object.
func (p *Pass) lastChangeOf(path string, before analysis.ChangeID) analysis.ChangeID {
	const reach = 100 // versions
	id := before
	for range reach {
		id = p.Changes[id].Previous
		if slices.Contains(p.Paths(id), path) {
			return id
		}
	}
	return p.Changes[before].Previous
}
