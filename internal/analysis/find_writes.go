package analysis

import (
	"strings"

	"github.com/informerscope/informerscope/core/trace"
)

const (
	minConflicts    = 3 // for a warning, each within conflictSpacing reconciles of the last
	conflictSpacing = 3
	minHarmless     = 5  // stale reads of one key without consequence; nearly every controller has a few
	minNoOps        = 10 // reconciles
	statusConflict  = 409
)

// staleTally collects the stale reads of one key by their consequence.
type staleTally struct {
	duplicate, conflict, exists, harmless Finding
	streak, longest                       int // of conflicts
}

func (f *findings) staleReads() {
	stale, tallies := make([]bool, len(f.Reconciles)), make([]*staleTally, len(f.Keys))
	for id := range f.Reads {
		if read := &f.Reads[id]; read.Missed != 0 && f.Stale(ReadID(id)) {
			stale[read.Reconcile] = true
		}
	}
	for id := range stale {
		if k := f.Reconciles[id].Key; stale[id] {
			if tallies[k] == nil {
				tallies[k] = &staleTally{}
			}
			f.tallyStale(ReconcileID(id), tallies[k])
		}
	}
	report := func(n Finding, variant, lesson string, bad bool) {
		if n.Count > 0 {
			n.Kind, n.Variant, n.Lesson, n.Severity = StaleRead, variant, lesson, warnIf(bad)
			f.report(n)
		}
	}
	for _, t := range tallies {
		if t == nil {
			continue
		}
		report(t.duplicate, "duplicate", "duplicate-children", true)
		report(t.conflict, "conflict", "conflict", t.longest >= minConflicts)
		report(t.exists, "exists", "duplicate-children", false)
		if t.duplicate.Count+t.exists.Count+t.conflict.Count == 0 && t.harmless.Count >= minHarmless {
			report(t.harmless, "harmless", "own-write", false)
		}
	}
}

// tallyStale compares each write of a reconcile with the stale reads before it.
func (a *Analysis) tallyStale(id ReconcileID, t *staleTally) {
	count := func(n *Finding, read ReadID, w WriteID) {
		n.Count++
		n.Reconcile, n.Read, n.Write = id, read, w
	}
	reads := a.ReadsOf(id)
	missed := map[uint64]uint32{} // (resource, object key) to ReadID; key 0 is a list that lacks a child
	readUntil := func(seq Seq) {
		for ; len(reads) > 0 && a.Reads[reads[0]].Seq < seq; reads = reads[1:] {
			read := &a.Reads[reads[0]]
			resource, w := uint32(a.resourceOf(read.Informer)), &a.Writes[read.Missed]
			if !a.Stale(reads[0]) {
				continue
			}
			count(&t.harmless, reads[0], 0)
			missed[pair(resource, uint32(w.Object))] = uint32(reads[0])
			if read.List && w.Verb == trace.VerbCreate && w.Reconcile != id {
				missed[pair(resource, 0)] = uint32(reads[0])
			}
		}
	}
	var unseen map[string]bool
	var unseenBy ReadID
	for _, write := range a.WritesOf(id) {
		w := &a.Writes[write]
		readUntil(w.Sent)
		read, list := ReadID(missed[pair(uint32(w.Resource), uint32(w.Object))]), ReadID(missed[pair(uint32(w.Resource), 0)])
		if read == 0 && w.Verb == trace.VerbCreate {
			read = list
		}
		switch {
		case w.Code == statusConflict && read != 0 && w.Verb == trace.VerbCreate: // a fixed name prevented a duplicate
			count(&t.exists, read, write)
		case w.Code == statusConflict && read != 0:
			if a.Reconciles[id].Number > a.Reconciles[t.conflict.Reconcile].Number+conflictSpacing {
				t.streak = 0
			}
			t.streak++
			t.longest = max(t.longest, t.streak)
			count(&t.conflict, read, write)
		case w.effect == Changed && w.Verb == trace.VerbCreate && list != 0:
			if unseen == nil || list != unseenBy {
				unseen, unseenBy = a.unseenPrefixes(&a.Reads[list]), list
			}
			if unseen[a.randomPrefix(w)] {
				count(&t.duplicate, list, write)
				if w.flags&trace.WriteGenerateName == 0 {
					t.duplicate.Confidence = Probable
				}
			}
		}
	}
	readUntil(Latest)
}

// unseenPrefixes returns the prefixes of the randomly named children that a list lacks. One reconcile can
// create several groups of children.
func (a *Analysis) unseenPrefixes(list *Read) map[string]bool {
	prefixes, last := map[string]bool{}, &a.Writes[list.Missed]
	for id := a.Reconciles[last.Reconcile].write; id != 0; id = a.Writes[id].next {
		if w := &a.Writes[id]; w.Verb == trace.VerbCreate && w.effect == Changed && w.Resource == last.Resource && w.RV > list.RV {
			prefixes[a.randomPrefix(w)] = true
		}
	}
	delete(prefixes, "")
	return prefixes
}

// randomPrefix returns the fixed part of a created object's name if the rest is random, and otherwise "".
func (a *Analysis) randomPrefix(w *Write) string {
	name := a.Rec.Text(a.event(w.Sent).Key)
	if w.flags&trace.WriteGenerateName != 0 {
		return name
	}
	const alphabet = "bcdfghjklmnpqrstvwxz2456789" // of apimachinery's rand.String
	i := strings.LastIndexByte(name, '-') + 1
	if suffix := name[i:]; len(suffix) >= generatedSuffix && len(suffix) < 8 && strings.Trim(suffix, alphabet) == "" && trace.Number(suffix) == 0 {
		return name[:i] // a longer suffix is usually a hash of the content
	}
	return ""
}

func (f *findings) noOpWrites() {
	type tally struct {
		count int
		write WriteID
	}
	keys, controllers := make([]tally, len(f.Keys)), make([]int, len(f.Controllers))
	for id := range f.Reconciles {
		if w, k := f.lastWrite(ReconcileID(id), NoOp), f.Reconciles[id].Key; w != 0 {
			keys[k] = tally{keys[k].count + 1, w}
			controllers[f.Keys[k].Controller]++
		}
	}
	for k, t := range keys {
		c := f.Keys[k].Controller
		if t.count == 0 || controllers[c] < minNoOps || controllers[c]*2 <= len(f.Controllers[c].Reconciles) {
			continue
		}
		// Server-side apply is meant to be sent on every reconcile.
		w := &f.Writes[t.write]
		_, confidence := f.Effect(t.write)
		f.report(Finding{Kind: NoOpWrite, Variant: "write", Severity: warnIf(w.Verb != trace.VerbApply), Lesson: "status-loop",
			Confidence: confidence, Count: t.count, Reconcile: w.Reconcile, Write: t.write})
	}
}
