package handout

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/story/stepview"
)

// This file decides which labels of a figure can stand above the answers.

// labelOf returns the text of a shape.
func labelOf(shape draw.Shape) string {
	var b strings.Builder
	for _, run := range shape.Runs {
		b.WriteString(run.Text)
	}
	return b.String()
}

// labelsAt returns the labels of a step in both layouts, which word them differently.
func labelsAt(shown stepview.Step) map[string]bool {
	labels := map[string]bool{}
	for _, r := range []room{narrow, wide} {
		for _, shape := range drawIn(r, shown).shapes {
			labels[labelOf(shape)] = true
		}
	}
	return labels
}

// withOnly returns a figure from after an answer without the labels that can state it. Any new label can, in any
// words or as a number. Only names remain, and the labels that were there before the question.
func (pic picture) withOnly(before map[string]bool) picture {
	var kept []draw.Shape
	for _, shape := range pic.shapes {
		isName := shape.Key != "" || shape.Part == "box"
		switch {
		case len(shape.Runs) == 0, isName, before[labelOf(shape)]:
		case shape.Zone != "": // a zone's name comes first, and a remark can follow it
			shape.Runs = shape.Runs[:1]
		default:
			continue
		}
		kept = append(kept, shape)
	}
	pic.shapes = kept
	pic.alt = "" // it describes the whole state
	pic.isPartial = true
	return pic
}

// withoutAnswers returns a figure without the labels that contain a right option of any stop.
func (s *sheet) withoutAnswers(pic picture) picture {
	kept := slices.DeleteFunc(slices.Clone(pic.shapes), func(shape draw.Shape) bool { return s.hasLongSpoiler(labelOf(shape)) })
	if len(kept) < len(pic.shapes) {
		pic.shapes, pic.isPartial = kept, true
	}
	if s.hasLongSpoiler(pic.alt) {
		pic.alt = ""
	}
	return pic
}
