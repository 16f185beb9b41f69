package route

import (
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/sim"
)

// A link holds a playground as commands. The parameter z has those of the original run, and the parameter if
// has one line for each branch, in order:
//
//	5:W2 Get; Add b     leaves the original after its step 5
//	done:W2 Get         leaves a lesson after the step with that id
//	1.6:Add c           leaves the first branch after step 6
//	*1.7:W1 Done        the same, and this one is shown; else it is the last line's
//	*                   the original is shown

// Future is a line of the parameter if. A line without commands adds no branch: it is empty, or selects the original.
type Future struct {
	Shown                  bool
	Parent, Step, Commands string
}

// ParseFuture reads a line of a link's if. It does not check that the parent and the step exist.
func ParseFuture(line string) (f Future, ok bool) {
	line, f.Shown = strings.CutPrefix(line, "*")
	where, commands, colon := strings.Cut(line, ":")
	if !colon {
		return f, strings.TrimSpace(line) == ""
	}
	f.Commands = commands
	f.Parent, f.Step = "0", where
	if parent, step, nested := strings.Cut(where, "."); nested {
		f.Parent, f.Step = parent, step
	}
	return f, strings.Trim(commands, "; \t\r") != ""
}

// Asked adapts the commands to a queue, in place.
func Asked(steps [][]sim.Timed, queue string) [][]sim.Timed {
	for _, step := range steps {
		for i := range step {
			step[i].Command = step[i].Command.On(queue)
		}
	}
	return steps
}

// Inline formats commands for a link. A wait at the end of a step becomes a run command.
func Inline(steps [][]sim.Timed) string { return sim.JoinInline(Lines(steps)) }

// Lines returns each command of Inline.
func Lines(steps [][]sim.Timed) (parts []string) {
	for _, step := range steps {
		var wait time.Duration
		var end int64
		for _, t := range step {
			if t.Verb == "advance" {
				wait += t.After
				end = t.At + int64(t.After)
				continue
			}
			parts = append(parts, sim.Line{Wait: wait, Command: t.Command}.String())
			wait = 0
		}
		if wait > 0 {
			parts = append(parts, "run t="+time.Duration(end).String())
		}
	}
	return parts
}
