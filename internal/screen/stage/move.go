package stage

import "github.com/informerscope/informerscope/internal/ui/effect"

// Stop ends the animation, and cancels the timer of the next step.
func (st *Stage) Stop() {
	if st.Motion.what != "" {
		st.Motion = motion{}
		st.Emit(effect.Still{})
	}
	st.StopTimer("play")
}

// GoTo moves the playhead to step n. A move to a neighbouring step is animated.
func (st *Stage) GoTo(n int) {
	if st.EndTurn() {
		n = min(n, st.Head().Step)
	}
	h := st.Head()
	n = min(max(n, h.Line.First()), h.Line.Last())
	st.Stop()
	wasAtLine := st.Source.momentOf().isInside
	wasAtSwap := st.Transport.swapOf() > 0
	st.Transport.swap = swapState{}
	if wasAtLine && !st.Source.Panel.IsLinked {
		st.Hash.Line = ""
	}
	if n == h.Step {
		h.SeekPart(0)
		return
	}
	from := h.Now
	was := h.Step
	wait := h.Wait()
	if h.Part > 0 {
		from = h.Whole
	}
	st.Ask.Open = false
	h.Seek(n)
	st.Mode().Reached()
	switch {
	case n == was+1:
		st.Walked = Walk{What: "step", From: from, Events: h.Events(), wait: wait}
	case n == was-1 && !wasAtLine && !wasAtSwap:
		st.Walked = Walk{What: "back", From: from, Events: h.Line.Events(was)}
	}
}
