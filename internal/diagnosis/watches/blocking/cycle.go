package blocking

import (
	"iter"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// Cycle lists blocked objects that each wait for the next. The last one waits for the first.
type Cycle []changes.Ref

// noteCycle sets the cycle that an object is in or leads to. Call it where the tree stops: at a link to an object
// above, or at the limit of its depth.
func (f *follower) noteCycle(n *Node, o Object) {
	search := cycleSearch{follower: f}
	n.cycle = search.from(n.State, o)
}

// cycleSearch is a depth-first search of the objects that say what they wait for.
type cycleSearch struct {
	*follower
	trail   []changes.Ref
	visited int
}

func (c *cycleSearch) from(s State, o Object) (found Cycle) {
	if at := slices.Index(c.trail, o.Ref); at >= 0 {
		// Every member gives the same answer if the cycle always starts at the same one.
		members := c.trail[at:]
		first := slices.Index(members, slices.MinFunc(members, changes.Ref.Compare))
		return slices.Concat(members[first:], members[:first])
	}
	known, isSearched := c.cycles[o.Ref]
	canWait := s.isBlocked() && conventions.IsCustom(o.Ref.Group)
	if isSearched || !canWait || c.visited == c.objects {
		return known
	}
	c.visited++
	c.trail = append(c.trail, o.Ref)
	for r := range c.prerequisites(s, o) {
		target, state := c.recall(r)
		if found = c.from(state, target); found != nil {
			break
		}
	}
	c.trail = c.trail[:len(c.trail)-1]
	c.cycles[o.Ref] = found
	return found
}

// recall is resolve, but does not judge an object on the follower's path again.
func (f *follower) recall(r conventions.Reference) (Object, State) {
	at := slices.IndexFunc(f.path, func(s State) bool { return s.Object == changes.Ref(r.Ref) })
	if at < 0 || r.UID != "" {
		return f.resolve(r)
	}
	o, _ := f.Get(r) // it has been read
	return o, f.path[at]
}

// prerequisites yields the objects that o depends on by its spec, or waits for by its status. A reference alone is
// not enough, because many pairs of objects refer to each other by design.
func (f *follower) prerequisites(s State, o Object) iter.Seq[conventions.Reference] {
	return func(yield func(conventions.Reference) bool) {
		references := conventions.References(o.JSON())
		for _, r := range references[:min(len(references), f.kept)] {
			if r.AnyGroup {
				r.Group = o.Ref.Group
			}
			isDeclared := r.Path == "spec.dependsOn" && !o.deleting()
			if (isDeclared || s.waitsForName(r.Name)) && !yield(r) {
				return
			}
		}
		var named []conventions.Ref
		for _, fact := range s.Facts {
			named = f.appendMentions(named, waitingMessage(fact), o)
		}
		for _, ref := range named {
			if !yield(conventions.Reference{Ref: ref}) {
				return
			}
		}
	}
}

// waitingMessage returns a fact's explanation if that says that the object waits, and otherwise "".
func waitingMessage(f Fact) string {
	if text := explanation(f); mayBeProblem(f) && text != "" && conventions.ReportsWaiting(f.Reason, text) {
		return text
	}
	return ""
}

// waitsForName reports whether the status says that the object waits for one with another name than its own.
func (s State) waitsForName(name string) bool {
	return name != s.Object.Name && slices.ContainsFunc(s.Facts, func(f Fact) bool { return hasName(messageWords(waitingMessage(f)), name) })
}

// shownMembers is how many objects of a cycle an answer names unless it shows all.
const shownMembers = 12

// cycle puts a cycle into words. It returns "" for an empty one.
func (p *printer) cycle(c Cycle) string {
	switch len(c) {
	case 0:
		return ""
	case 1:
		return p.say("cycle.self", "object", c[0].String())
	}
	var names []string
	for _, ref := range c[:p.limit(len(c), shownMembers)] {
		names = append(names, ref.String())
	}
	if len(names) < len(c) {
		names = append(names, "…")
	}
	return p.say("cycle", "size", explain.Count(len(c)), "list", strings.Join(append(names, names[0]), " → "))
}

// endsInCycle reports whether a cycle is the first thing to look at. A failure at the end of the chain comes before it.
func (s *Story) endsInCycle() bool {
	end := s.end()
	leadsToFailure := len(s.WaitsFor) > 0 && end.ownStrength() == conventions.Failure
	return end.cycle != nil && !leadsToFailure
}

// deadlock writes the verdict of an object whose chain ends in a cycle, where no member comes first.
func (p *printer) deadlock(s *Story) {
	p.line(0, p.say("waits.cycle", "object", s.Object.String()))
	p.lines = append(p.lines, Line{Indent: 1, Text: p.cycle(s.Cycle), Cause: true})
	p.line(1, p.say("cycle.advice"))
	p.report(s.Node)
}
