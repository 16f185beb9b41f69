package editor

import (
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/model"
)

// Place returns what [scenarios.Complete] needs at a line, where before is the text before the cursor.
// run and timeline are those of the host's diagram, or nil. An assertion is completed with the actual state
// only if nothing above its line has changed since that run.
func (m *Model) Place(line int, before string, run *scenarios.Run, timeline *model.Timeline) scenarios.Place {
	place := scenarios.Place{Text: m.Text, Line: line, Before: before}
	if run == nil {
		return place
	}
	for _, actor := range run.World.Actors() {
		place.Actors = append(place.Actors, actor.Name)
	}
	if textAbove(m.Text, line) == textAbove(m.shownText, line) {
		step := StepAt(run, line)
		now, previous := timeline.At(step), timeline.At(max(step-1, 0))
		place.Holds = func(view string) string { return now.View(view, previous.CallCount, previous.APICount) }
	}
	return place
}

func textAbove(text string, line int) string {
	lines := strings.SplitAfterN(text, "\n", max(line, 1))
	return strings.Join(lines[:len(lines)-1], "")
}

// Verbs returns the words that the editor highlights.
func Verbs() (verbs []string) {
	for _, v := range sim.Verbs() {
		verbs = append(verbs, v.Name)
	}
	for _, structure := range sim.Structures() {
		for _, v := range sim.Methods(structure) {
			verbs = append(verbs, v.Name)
		}
	}
	return verbs
}
