package stage

import "strconv"

// A part is one transition of a step. The playhead can pause after any part, and moving to another step ends that.
type (
	// OnPart goes one transition on inside the step that is shown, from the whole step to its
	// first; after the last one the whole step is shown again.
	OnPart struct{}
	// BackPart takes one transition back, from the whole step its last.
	BackPart struct{}
)

func (OnPart) do(tr *Transport) {
	of := tr.Parts()
	if of < 2 {
		return
	}
	k := tr.Head().Part + 1
	if k > of {
		k = 0
	}
	tr.goPart(k, false)
}

func (BackPart) do(tr *Transport) {
	of := tr.Parts()
	if of < 2 || tr.Head().Part == 1 {
		return
	}
	k := tr.Head().Part - 1
	if tr.Head().Part == 0 {
		k = of - 1
	}
	tr.goPart(k, true)
}

// Parts is how many parts the step that is shown has: of engines side by side, the most.
func (tr *Transport) Parts() int {
	if !tr.Detailed() {
		return 0
	}
	n := tr.Head().Parts
	for _, r := range tr.Comparison.Rivals() {
		n = max(n, r.Parts)
	}
	return n
}

// goPart stands after part k and shows the way there: the moves of that transition alone.
func (tr *Transport) goPart(k int, back bool) {
	h := tr.Head()
	h.Playing = false
	tr.Ask.Open = false
	tr.Stop()
	from := h.Now
	h.SeekPart(k)
	switch {
	case k == 0:
	case back:
		tr.Walked = Walk{What: "unpart", From: from, Events: h.Line.PartEvents(h.Step, k+1)}
	default:
		tr.Walked = Walk{What: "part", From: h.Before, Events: h.Events()}
	}
}

// TakePart stands inside the step as the link says.
func (tr *Transport) TakePart(k int) {
	if !tr.Detailed() {
		k = 0
	}
	if tr.Head() == nil || tr.IsStreaming() || k == tr.Head().Part {
		return
	}
	tr.Stop()
	tr.Walked = Walk{}
	k = min(k, tr.Parts())
	if tr.Parts() < 2 {
		k = 0
	}
	tr.Head().SeekPart(k)
}

// PartOf says where in the step the playhead stands; "" at the whole step.
func (tr *Transport) PartOf() string {
	if !tr.Detailed() || tr.Head().Part == 0 {
		return ""
	}
	return tr.T("parts.of", "n", strconv.Itoa(tr.Head().Step), "part", strconv.Itoa(tr.Head().Part), "of", strconv.Itoa(tr.Parts()))
}
