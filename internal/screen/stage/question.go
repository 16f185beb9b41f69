package stage

import "github.com/informerscope/informerscope/scenarios"

// Ask is the question that stands before a step. Nobody has to answer: another press of
// Step shows what happens and tells the answer, and the score counts only answers that were given.
type Ask struct {
	Open     bool
	Answered map[int]int // step → place of the option that was picked last, 1 is the right one
	Right    int         // at the first try
	Repeats  bool        // what was wrong is asked once more
	Told     int         // the step whose question nobody answered: its answer is told
}

// Gate returns the question before the next step, or nil.
func (st *Stage) Gate() *scenarios.Gate {
	h := st.Head()
	hasScript := h != nil && h.Run != nil
	if !hasScript || !st.Has().Guided || h.Last() {
		return nil
	}
	return h.Run.Steps[h.Step+1].Gate
}

// QuestionOpen reports whether a lesson's question waits for its answer.
func (st *Stage) QuestionOpen() bool { return st.Ask.Open && st.Gate() != nil }

// AsksInFrame reports whether questions are asked in a small frame, where they lie over a part of the picture:
// on a projector, and where the frame's author wants it.
func (st *Stage) AsksInFrame() bool { return st.Hash.Present || st.Hash.Predict == "1" }
