package stage

import "strconv"

// A part is one transition of a step. The playhead can pause after any part, and moving to another step ends that.
type (
	// OnPart goes to the step's next part. The whole step comes before the first part and after the last.
	OnPart struct{}
	// BackPart undoes one part. From the whole step, it undoes the last.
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

// Parts returns the number of parts in the step. In a comparison, it returns the largest number.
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

// goPart moves the playhead to the end of part k, and animates that one transition.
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

// TakePart jumps to the part that a link names.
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

// PartOf describes the playhead's position within the step, or returns "" for the whole step.
func (tr *Transport) PartOf() string {
	if !tr.Detailed() || tr.Head().Part == 0 {
		return ""
	}
	return tr.T("parts.of", "n", strconv.Itoa(tr.Head().Step), "part", strconv.Itoa(tr.Head().Part), "of", strconv.Itoa(tr.Parts()))
}
