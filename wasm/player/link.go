package player

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/screen/route/playlink"
	"github.com/informerscope/informerscope/wasm/model"
	"github.com/informerscope/informerscope/wasm/tell"
)

// maxShown bounds what is shown of a command in a link, in characters.
const maxShown = 40

// maxInline bounds the commands of a link to a playground.
const maxInline = 500

// carryOut does the commands of a link where the shown future ends, or begins another one
// with them after step fork of it, when that is not negative. Commands that were meant for either queue are asked for as
// this one has them. It reports whether all went well, and else says what did not.
func (p *Player) carryOut(text string, fork int, either bool) bool {
	s := p.Head.Session
	for i, part := range strings.Split(text, ";") {
		if part = strings.TrimSpace(part); part == "" {
			continue
		}
		if i >= maxInline {
			p.say(tell.Message("play.long", "n", strconv.Itoa(maxInline)), true)
			return false
		}
		l, err := sim.ParseLineFor(structureOf(p), part)
		if either {
			l.Command = l.Command.On(p.Head.Queue())
		}
		switch {
		case err != nil:
		case p.refuses(l.Command):
			return false
		case fork >= 0:
			err, fork = s.Fork(fork, l), -1
		default:
			_, err = s.Do(s.Branch().Last(), l)
		}
		if err != nil {
			p.say(tell.Message("play.link.refused", "n", strconv.Itoa(i+1), "command", middle(visible(part), maxShown), "why", unable(err)), true)
			return false
		}
	}
	return true
}

// takeFutures brings up the other futures of a link, or of another queue.
func (p *Player) takeFutures(text string, either bool) {
	s, show := p.Head.Session, -1
	for _, line := range strings.Split(text, "\n") {
		f, ok := playlink.ParseFuture(line)
		if !ok {
			return // Parse has named it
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
			p.say(tell.Message("play.badFuture", "n", visible(f.Parent), "of", strconv.Itoa(len(s.Branches())-1)), true)
			return
		}
		s.Show(i)
		if p.Head.Base != nil && i == 0 && isStepID(f.Step) {
			n, problems := findStep(p.Head.Base, "if", f.Step)
			if problems != nil {
				p.reportLink(problems)
				return
			}
			f.Step = strconv.Itoa(n)
		}
		at, err := strconv.Atoi(f.Step)
		if err != nil || at < 0 || at > s.Branch().Last() {
			p.say(tell.Message("play.badIf", "name", tell.Saying(func(tell.Teller) string { return p.BranchName(i) }), "at", visible(f.Step), "of", strconv.Itoa(s.Branch().Last())), true)
			return
		}
		if !p.carryOut(f.Commands, at, either) {
			return
		}
	}
	s.Show(show)
}

// futures prints the other futures as links carry them.
func (p *Player) futures() string { return p.futuresOn(p.Head.Queue()) }

// futuresOn is futures, with the commands as a queue is asked for them.
func (p *Player) futuresOn(queue string) string {
	s := p.Head.Session
	var lines []string
	if s.Shown() == 0 && len(s.Branches()) > 1 {
		lines = append(lines, "*")
	}
	for i, b := range s.Branches() {
		if i == 0 {
			continue
		}
		line := strconv.Itoa(b.Step) + ":" + playlink.Inline(playlink.Asked(b.Commands(b.Step, b.Last()), queue))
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
func (p *Player) ranked() bool {
	for _, b := range p.Head.Session.Branches() {
		for _, t := range b.World.Log() {
			if t.Command.On(sim.PriorityQueue).Priority != t.Priority {
				return true
			}
		}
	}
	return false
}

// kept is what a playground's link was written from.
type kept struct {
	line            *model.Timeline
	last, i, of     int
	inline, futures string
}

// keepPlay writes the session into the hash: every future, and where the playhead stands.
// What is too long for a link is left out.
func (p *Player) keepPlay(h *Hash) {
	s := p.Head.Session
	is := kept{line: p.Head.Line, last: p.Head.Line.Last(), i: s.Shown(), of: len(s.Branches())}
	if was := p.Tools.kept; was.line == is.line && was.last == is.last && was.i == is.i && was.of == is.of {
		h.Inline, h.If = was.inline, was.futures
		return
	}
	h.Inline, h.If = "", p.futures()
	if p.Head.Base == nil {
		b := s.Branches()[0]
		h.Inline = playlink.Inline(b.Commands(0, b.Last()))
	}
	if p.Tools.Lost = len(h.Inline) > maxValue || len(h.If) > maxValue; p.Tools.Lost {
		h.Inline, h.If = "", ""
	}
	is.inline, is.futures = h.Inline, h.If
	p.Tools.kept = is
}
