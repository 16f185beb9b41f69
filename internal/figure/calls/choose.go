package calls

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/trace"
)

// This file chooses the buttons among the calls that the rules of a view propose.

// candidate is a proposed call.
type candidate struct {
	Call
	verb, actor string // of its main command
	isTried     bool   // each try replays the scenario
	isChosen    bool
}

// waiting is the verb of a candidate that only lets time pass.
const waiting = "wait"

// add proposes a call.
func (o *offer) add(label string, commands ...string) {
	if slices.ContainsFunc(o.candidates, func(c candidate) bool { return c.Label == label }) {
		return
	}
	c := candidate{Call: Call{Label: label, Commands: strings.Join(commands, separator)}, verb: waiting}
	for command := range strings.SplitSeq(c.Commands, separator) {
		line, err := sim.ParseLineFor(o.world.Config().Structure, command)
		if err == nil && !isAuxiliary(line.Verb) {
			c.verb, c.actor = verbOf(line.Command), line.Actor
			if line.Verb != "Get" { // a Get can lead to a failure
				break
			}
		}
	}
	o.candidates = append(o.candidates, c)
}

// isAuxiliary reports whether a command only prepares or completes another.
func isAuxiliary(verb string) bool {
	return slices.Contains([]string{"hold", "release", "rv", "run", "set"}, verb)
}

// choose returns the buttons in the order of the rules. The first places go to what the figure is about.
func (o *offer) choose() (chosen []Call) {
	const (
		eachVerb   = iota // one call for each verb that the figure is about
		eachWorker        // these verbs for the other workers, and the reader's own key
		filling           // whatever else the view suggests, while there is room
	)
	usual, total, width := 0, 0, 0
	var covered []string
	for round := range filling + 1 {
		for i := range o.candidates {
			c := &o.candidates[i]
			isWanted := o.isAbout(c.verb)
			isDue := isWanted && !slices.Contains(covered, c.verb) || i == 0 // a view proposes its best call first
			if round == eachWorker {
				hasSeveral := c.actor != "" || o.ownKey != "" // the reader's key must not push the author's out
				isDue = isWanted && hasSeveral || o.isForOwnKey(c.Commands)
			}
			fits := usual < maxOffered && (usual < minOffered || width+labelWidth(c.Label) <= maxWidth)
			if round == filling {
				isDue = fits
			}
			if c.isTried || !isDue || total == maxWithExtra {
				continue
			}
			c.isTried, c.isChosen = true, o.hasEffect(c.Commands)
			if !c.isChosen {
				continue
			}
			covered, total, c.IsExtra = append(covered, c.verb), total+1, !fits
			if fits {
				usual, width = usual+1, width+labelWidth(c.Label)
			}
		}
	}
	for _, c := range o.candidates {
		if c.isChosen {
			chosen = append(chosen, c.Call)
		}
	}
	return chosen
}

// isAbout reports whether a verb needs a button: the author uses it, or the figure would be stuck without it.
func (o *offer) isAbout(verb string) bool {
	ending := "Done"
	if o.usesVerb("ok") || o.usesVerb("fail") {
		ending = "ok"
	}
	return o.usesVerb(verb) || slices.Contains([]string{waiting, "Get", ending, "Pop", "pop", "heal"}, verb)
}

// isForOwnKey reports whether some commands name the key that the reader has added.
func (o *offer) isForOwnKey(commands string) bool {
	words := strings.Fields(strings.ReplaceAll(commands, separator, " "))
	return o.ownKey != "" && slices.Contains(words, o.ownKey)
}

// hasEffect reports whether the simulator accepts a call, and whether anything happens.
func (o *offer) hasEffect(commands string) bool {
	run, err := Press(o.Run, o.Step, commands)
	if err != nil {
		return false
	}
	for _, e := range run.Recorder.Since(run.Steps[o.Step+1].From) {
		if e.Op != trace.Step {
			return true
		}
	}
	return false
}
