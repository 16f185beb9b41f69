package playground

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
)

// carryOut does the commands of a link where the shown future ends, or begins another one
// with them after step fork of it, when that is not negative. Commands that were meant for either queue are asked for as
// this one has them. It reports whether all went well, and else says what did not.
func (br *Branches) carryOut(lines string, fork int, either bool) bool {
	s := br.Head().Session
	for i, part := range sim.SplitInline(lines) {
		l, err := sim.ParseLineFor(br.Structure(), part)
		if either {
			l.Command = l.Command.On(br.Head().Queue())
		}
		switch {
		case err != nil:
		case br.Exercise.refuses(l.Command):
			return false
		case fork >= 0:
			err, fork = s.Fork(fork, l), -1
		default:
			_, err = s.Do(s.Branch().Last(), l)
		}
		if err != nil {
			br.Say(tell.Message("play.link.refused", "n", strconv.Itoa(i+1), "command", tell.Middle(text.Visible(part), screen.MaxShown), "why", screen.Unable(err)), true)
			return false
		}
	}
	return true
}

// takeFutures brings up the other futures of a link, or of another queue. It returns false if one does not fit
// the run.
func (br *Branches) takeFutures(lines string, either bool) bool {
	s, show := br.Head().Session, -1
	for _, line := range strings.Split(lines, "\n") {
		f, ok := route.ParseFuture(line)
		if !ok {
			return true // Parse has named it
		}
		if f.Commands == "" {
			if f.Shown {
				show = 0
			}
			continue
		}
		if f.Shown {
			show = len(s.Branches())
		}
		i, err := strconv.Atoi(f.Parent)
		if err != nil || i < 0 || i >= len(s.Branches()) {
			br.Say(tell.Message("play.badFuture", "n", text.Visible(f.Parent), "of", strconv.Itoa(len(s.Branches())-1)), true)
			return false
		}
		s.Show(i)
		if br.Head().Base != nil && i == 0 && route.IsStepID(f.Step) {
			n, problems := route.FindStep(br.Head().Base, "if", f.Step)
			if problems != nil {
				br.ReportLink(problems)
				return false
			}
			f.Step = strconv.Itoa(n)
		}
		at, err := strconv.Atoi(f.Step)
		if err != nil || at < 0 || at > s.Branch().Last() {
			br.Say(tell.Message("play.badIf", "name", tell.Saying(func(tell.Teller) string { return br.Comparison.BranchName(i) }), "at", text.Visible(f.Step), "of", strconv.Itoa(s.Branch().Last())), true)
			return false
		}
		if !br.carryOut(f.Commands, at, either) {
			return false
		}
	}
	s.Show(show)
	return true
}

// futures prints the other futures as links carry them.
func (br *Branches) futures() string { return br.futuresOn(br.Head().Queue()) }

// futuresOn is futures, with the commands as a queue is asked for them.
func (br *Branches) futuresOn(queue string) string {
	s := br.Head().Session
	var lines []string
	if s.Shown() == 0 && len(s.Branches()) > 1 {
		lines = append(lines, "*")
	}
	for i, b := range s.Branches() {
		if i == 0 {
			continue
		}
		line := strconv.Itoa(b.Step) + ":" + route.Inline(route.Asked(b.Commands(b.Step, b.Last()), queue))
		if b.Parent > 0 {
			line = strconv.Itoa(b.Parent) + "." + line
		}
		if i == s.Shown() && i < len(s.Branches())-1 {
			line = "*" + line
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n")
}

// ranked reports whether priorities were left out of what was done, since the queue has none.
func (br *Branches) ranked() bool {
	for _, b := range br.Head().Session.Branches() {
		for _, t := range b.World.Log() {
			if t.Command.On(sim.PriorityQueue).Priority != t.Priority {
				return true
			}
		}
	}
	return false
}

// admit makes room for a command in the session's link. It returns nil, or why no link could repeat the command.
func (br *Branches) admit(l sim.Line) tell.Saying {
	written := l.String()
	// A key can look like another argument, as prio=1 does.
	read, err := sim.ParseLineFor(br.Structure(), written)
	if isMisread := err != nil || read.Key != l.Key || read.String() != written; isMisread {
		return tell.Message("playground.key.unusable", "key", tell.Middle(text.Visible(cmp.Or(l.Key, written)), screen.MaxShown))
	}
	const extra = 32 // for a separator, a wait, and the name of the actor that takes a step
	needed := len(written) + extra
	// Measuring takes as long as the session is, so it waits until the last measure is used up.
	if br.Tools.linkRoom < needed {
		var h route.Hash
		br.keepPlay(&h)
		br.Tools.linkRoom = route.RoomAfter(h.Inline + h.If)
	}
	if br.Tools.linkRoom < needed {
		return tell.Message("playground.full")
	}
	br.Tools.linkRoom -= needed
	return nil
}

// kept is what a playground's link was written from.
type kept struct {
	line            *timeline.Timeline
	last, i, of     int
	inline, futures string
}

// keepPlay writes the session into the hash: every future, and where the playhead stands.
func (br *Branches) keepPlay(h *route.Hash) {
	s := br.Head().Session
	is := kept{line: br.Head().Line, last: br.Head().Line.Last(), i: s.Shown(), of: len(s.Branches())}
	was := br.Tools.kept
	sameSteps := was.line == is.line && was.last == is.last
	sameBranches := was.i == is.i && was.of == is.of
	if sameSteps && sameBranches {
		h.Inline, h.If = was.inline, was.futures
		return
	}
	h.Inline, h.If = "", br.futures()
	if br.Head().Base == nil {
		b := s.Branches()[0]
		h.Inline = route.Inline(b.Commands(0, b.Last()))
	}
	is.inline, is.futures = h.Inline, h.If
	br.Tools.kept = is
}
