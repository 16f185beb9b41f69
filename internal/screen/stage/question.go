package stage

import (
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/scenarios"
)

// Ask is the state of a lesson's questions. Answering is optional: skipping a question reveals the answer, and the
// score counts only the answers that were given.
type Ask struct {
	Open     bool
	Answered map[int]int // step → place of the option that was picked last, 1 is the right one
	Right    int         // at the first try
	Repeats  bool        // missed questions are asked once more
	Told     int         // the step whose question was skipped, so its answer is shown
}

// Proceed is Next that also skips an open question. The button Skip sends it, and so does a program that steps.
type Proceed struct{}

func (Proceed) do(tr *Transport) { tr.SendPastQuestion(Next{}) }

// SendPastQuestion sends a message that steps or plays, and lets it skip an open question.
func (tr *Transport) SendPastQuestion(m screen.Msg) {
	tr.maySkip = true
	tr.Send(m)
	tr.maySkip = false
}

// MaySkip reports whether the current message came through SendPastQuestion.
func (tr *Transport) MaySkip() bool { return tr.maySkip }

func (st *Stage) asksQuestions() bool { return st.Has().Guided || st.Has().Questions }

// Gate returns the question before the next step, or nil.
func (st *Stage) Gate() *scenarios.Gate {
	h := st.Head()
	hasScript := h != nil && h.Run != nil
	if !hasScript || !st.asksQuestions() || h.Last() {
		return nil
	}
	return h.Run.Steps[h.Step+1].Gate
}

// QuestionOpen reports whether a lesson's question waits for its answer.
func (st *Stage) QuestionOpen() bool { return st.Ask.Open && st.Gate() != nil }

// HasVerdict reports whether the question before this step was answered, or was skipped just now.
func (st *Stage) HasVerdict() bool {
	h := st.Head()
	if h == nil || h.Run == nil || !st.asksQuestions() {
		return false
	}
	isSettled := st.Ask.Answered[h.Step] != 0 || st.Ask.Told == h.Step
	return isSettled && h.Run.Steps[h.Step].Gate != nil
}

// AsksInFrame reports whether the embed's layout asks questions, which cover a part of the diagram.
func (st *Stage) AsksInFrame() bool { return st.Hash.Present || st.Hash.Predict == "1" }
