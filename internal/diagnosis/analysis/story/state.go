package story

import (
	"cmp"
	"slices"
	"sort"
	"strconv"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/internal/text"
)

// version is one version of an object, or its removal, from the informer that says most about it.
type version struct {
	*share
	*analysis.Change
	id   analysis.ChangeID
	uid  string
	seen int64 // when any informer first had it
}

func (v version) meta() trace.Meta { return v.Rec.Meta(v.Value) }

func (v version) informer() *trace.Component { return &v.Rec.Components()[v.Informer] }

func (v version) removed() bool { return v.Type == analysis.Deleted }

// rank is higher for the informer that says more.
func (v version) rank() (rank int) {
	write, _ := v.Writer(v.id)
	for _, better := range [...]bool{!v.removed(), !v.informer().MetadataOnly, !v.Initial, v.informer().Selector == "", write != 0} {
		rank = 2*rank + oneIf(better)
	}
	return rank
}

// joinVersions returns each version once, oldest first.
func (s *telling) joinVersions() (joined []version) {
	var all []version
	born := map[string]int64{}
	for _, p := range s.shares {
		end := s.end(p)
		for _, id := range p.latest {
			for ; id != 0; id = p.Changes[id].Previous {
				if c := &p.Changes[id]; c.Seq <= end && c.Value != 0 {
					v := version{p, c, id, p.UID(id), p.at(c.Seq)}
					all, born[v.uid] = append(all, v), min(cmp.Or(born[v.uid], End), v.seen+1)
				}
			}
		}
	}
	// A removal whose version is unknown comes just after the version that it removed.
	place := func(v version) int64 { return cmp.Or(2*v.RV, 2*v.OldRV+1) }
	slices.SortFunc(all, func(a, b version) int {
		if a.uid != b.uid {
			return cmp.Or(cmp.Compare(born[a.uid], born[b.uid]), cmp.Compare(a.uid, b.uid))
		}
		return cmp.Or(cmp.Compare(place(a), place(b)), cmp.Compare(a.seen, b.seen))
	})
	for _, v := range all {
		if len(joined) == 0 {
			joined = append(joined, v)
			continue
		}
		last := &joined[len(joined)-1]
		if same := last.uid == v.uid && (v.RV != 0 && last.RV == v.RV || last.removed() && v.removed()); !same {
			joined = append(joined, v)
		} else if v.seen = min(v.seen, last.seen); v.rank() > last.rank() {
			*last = v
		}
	}
	return joined
}

// current returns the latest version, if the object is known to exist.
func (s *telling) current() (v version, exists bool) {
	if len(s.versions) == 0 {
		return v, false
	}
	v = s.versions[len(s.versions)-1]
	return v, !v.removed()
}

// unseenRemoval returns the write of a process that removed the object, if no cache has seen that. Otherwise it returns 0.
func (s *telling) unseenRemoval(p *share) analysis.WriteID {
	if v, exists := s.current(); exists && v.share == p {
		if id := v.Remover(v.id); v.Writes[id].Answered <= s.end(p) {
			return id
		}
	}
	return 0
}

// since returns the first of the current object's latest versions that all match.
func (s *telling) since(match func(version) bool) version {
	i := len(s.versions) - 1
	for i > 0 && s.versions[i-1].uid == s.versions[i].uid && match(s.versions[i-1]) {
		i--
	}
	return s.versions[i]
}

// addLasting adds a fact about unfinished work, with the time for which the versions have matched.
func (s *telling) addLasting(kind, words string, match func(version) bool) {
	first, message := s.since(match), "for"
	if first.Relist || first.Initial { // it can be older than the list
		message = "for.least"
	}
	if !first.Observed { // without a manager, waiting changes nothing
		words = s.say(message, "fact", words, "t", explain.Duration(s.now()-first.seen))
	}
	s.add("state", kind, words)
	s.markUnfinished(first.seen)
}

// state uses the words of why on a live cluster.
func (t *Teller) state(kind string, args ...string) string {
	return text.In(t.lang, "state."+kind, args...)
}

func (s *telling) stateFacts() {
	v, exists := s.current()
	switch {
	case len(s.versions) == 0 && s.Resource == "":
		s.add("state", "key", s.say("key"))
		return
	case len(s.versions) == 0:
		s.add("state", "uncached", s.say("uncached"))
		return
	case !exists && v.informer().Selector != "":
		s.add("state", "removed", s.say("removed", "at", Clock(v.seen), "selector", explain.Safe(v.informer().Selector)))
		return
	case !exists:
		s.add("state", "deleted", s.say("deleted", "at", Clock(v.seen)))
		return
	case s.unseenRemoval(v.share) != 0:
		s.add("state", "deleted", s.say("deleted", "at", Clock(v.at(v.Writes[s.unseenRemoval(v.share)].Answered))))
		return
	}
	meta := v.meta()
	s.owned = meta.OwnerUID != 0
	if meta.Deleting {
		s.addLasting("deleting", s.state("deleting"), func(v version) bool { return v.meta().Deleting })
	}
	for _, f := range s.statusOf(v, s.Resource) {
		if !f.Unfinished {
			s.add("state", f.Kind, f.Text)
			continue
		}
		s.addLasting(f.Kind, f.Text, func(old version) bool {
			return old.informer().MetadataOnly || slices.Contains(s.statusOf(old, s.Resource), f)
		})
	}
	for _, name := range v.Finalizers(v.id) {
		if s.add("state", "finalizer", s.state("finalizer", "name", explain.Safe(name))); meta.Deleting {
			s.markUnfinished(End)
		}
	}
	if _, known := codepath.StatusOf(v.Rec, v.Value); !known || v.informer().MetadataOnly {
		s.add("state", "unrecorded", s.say("unrecorded"))
	} else if len(s.Facts) == 0 {
		s.add("state", "exists", s.say("exists"))
	}
}

// statusOf returns the facts about a version's generation, conditions and phase, with only Kind, Text and
// Unfinished. The unfinished come first.
func (t *Teller) statusOf(v version, resource string) (facts []Fact) {
	add := func(kind, words string, unfinished bool) {
		facts = append(facts, Fact{Kind: kind, Text: words, Unfinished: unfinished})
	}
	meta := v.meta()
	status, known := codepath.StatusOf(v.Rec, v.Value)
	if known && meta.Status == 0 && t.hasStatus[resource] && !v.informer().MetadataOnly {
		// Built-in kinds, such as Service, often have conditions only in special cases.
		add("no-status", t.say("no-status"), analysis.IsCustom(resource) && !meta.Deleting)
	}
	ended := resource == "pods" && status.Phase == "Succeeded"
	for _, c := range status.Conditions {
		words := t.state("condition", "name", explain.Safe(c.Type), "value", explain.Safe(c.Status))
		if c.ObservedGeneration != 0 && c.ObservedGeneration < meta.Generation {
			words = t.say("condition.old", "fact", words, "number", number(c.ObservedGeneration))
		}
		add("condition", words, conventions.ConditionSignal(c.Type, c.Status) == conventions.Bad && !ended)
	}
	if status.Phase != "" {
		add("phase", t.state("phase", "value", explain.Safe(status.Phase)), conventions.StateSignal(status.Phase) == conventions.Bad)
	}
	if observed := status.ObservedGeneration; observed > 0 && meta.Generation > 0 {
		add("generation", t.state("generation", "wanted", number(meta.Generation), "value", number(observed)), conventions.IsStale(observed, meta.Generation, meta.Deleting))
	} else if meta.Generation > 0 {
		add("generation", t.say("generation", "number", number(meta.Generation)), false)
	}
	sort.SliceStable(facts, func(i, j int) bool { return facts[i].Unfinished && !facts[j].Unfinished })
	return facts
}

func number(n int64) string { return strconv.FormatInt(n, 10) }

func (s *telling) nameFact() {
	count, previous := 1, version{}
	for i := 1; i < len(s.versions); i++ {
		if s.versions[i].uid != s.versions[i-1].uid {
			count, previous = count+1, s.versions[i-1]
		}
	}
	if count == 1 {
		return
	}
	message := "reused"
	if previous.removed() && previous.informer().Selector == "" {
		message = "reused.deleted"
	}
	s.add("name", "reused", s.say(message, "number", explain.Count(count), "at", Clock(previous.seen)))
}
