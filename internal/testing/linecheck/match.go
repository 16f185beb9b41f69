package linecheck

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/listing/walk"
)

// claim is what a walk says about one call: it ran these lines within these periods.
type claim struct {
	walk.Call
	lines    []line
	paths    []string
	from, to int
}

func claims(w *walk.Walk, from, to int) []claim {
	all := make([]claim, len(w.Calls))
	for i, call := range w.Calls {
		all[i] = claim{Call: call, from: from, to: to}
	}
	continued := map[int]int{} // by call, the index of the claim that has its later lines
	for _, stop := range w.Stops {
		if stop.Variant == "older" { // the listed version runs other lines before this one
			continued[stop.Call] = len(all)
			all = append(all, claim{Call: w.Calls[stop.Call], from: from, to: to})
			all[stop.Call].Open, all[len(all)-1].Resumed = true, true
		}
		c := &all[cmp.Or(continued[stop.Call], stop.Call)]
		c.lines = append(c.lines, line{number: stop.Line, mark: stop.Branch})
		c.paths = append(c.paths, stop.Path)
	}
	return all
}

func (c claim) String() string {
	return fmt.Sprintf("%s(%s) %v resumed=%t open=%t", c.Func.Name, c.Key, c.lines, c.Resumed, c.Open)
}

// find returns the real call that bears out the claim, and the index of the first line. It prefers the call
// in which it passes over the fewest lines.
func (c claim) find(frames []*Frame) (best *Frame, start int) {
	for _, f := range frames {
		at := c.index(f)
		if at < 0 {
			continue
		}
		if best == nil || c.passedOver(f, at) < c.passedOver(best, start) {
			best, start = f, at
		}
	}
	return best, start
}

// passedOver counts the unused lines of the claim's periods that precede the line at.
func (c claim) passedOver(f *Frame, at int) (n int) {
	for _, l := range f.lines[f.matched:at] {
		if c.covers(l.period) {
			n++
		}
	}
	return n
}

// index returns where the claim's lines start among the unused lines of f, or -1.
func (c claim) index(f *Frame) int {
	if f.Function != c.Func.Name || !c.hasKey(f.Key) {
		return -1
	}
	first, last := f.matched, len(f.lines)-len(c.lines)
	if !c.Open {
		if !f.returned {
			return -1
		}
		first = max(first, last)
	}
	if !c.Resumed {
		if f.claimed || !c.covers(f.period) {
			return -1
		}
		last = min(last, 0)
	}
	for at := first; at <= last; at++ {
		if slices.EqualFunc(c.lines, f.lines[at:at+len(c.lines)], c.agrees) {
			return at
		}
	}
	return -1
}

func (c claim) covers(period int) bool { return c.from <= period && period <= c.to }

func (c claim) agrees(ours, theirs line) bool {
	sameBranch := ours.mark == "" || ours.mark == theirs.mark
	return ours.number == theirs.number && sameBranch && c.covers(theirs.period)
}

// hasKey reports whether a real argument can be the claim's key, which can lack its namespace.
func (c claim) hasKey(argument any) bool {
	name := keyName(argument)
	return name == "" || c.Key == "" || name == lastSegment(c.Key)
}

// keyName returns the name in a key, a request or an object. It is "" for other types.
func keyName(argument any) string {
	switch key := argument.(type) {
	case string:
		return lastSegment(key)
	case interface{ GetName() string }:
		return key.GetName()
	case fmt.Stringer:
		return lastSegment(key.String())
	}
	return ""
}

func lastSegment(key string) string { return key[strings.LastIndex(key, "/")+1:] }

// alterations returns the claim with each line dropped, repeated, swapped with the next one, and with its
// branch flipped. It spares the loose ends of a stretch, because a shorter stretch is still true.
func (c claim) alterations() (all []claim) {
	replace := func(from, to int, lines ...line) {
		altered := c
		altered.lines = slices.Concat(c.lines[:from], lines, c.lines[to:])
		all = append(all, altered)
	}
	for i, l := range c.lines {
		isLooseStart, isLooseEnd := c.Resumed && i == 0, c.Open && i == len(c.lines)-1
		if isLooseStart || isLooseEnd {
			continue
		}
		replace(i, i+1)
		replace(i, i, l)
		if i+1 < len(c.lines) && c.lines[i+1].number != l.number {
			replace(i, i+2, c.lines[i+1], l)
		}
		if l.mark != "" {
			replace(i, i+1, line{number: l.number, mark: strings.Trim("+-", l.mark)})
		}
	}
	return all
}
