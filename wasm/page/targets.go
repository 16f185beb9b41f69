package page

import (
	"slices"

	"github.com/informerscope/informerscope/internal/ui/keymark"
)

// This file sizes the buttons that lie over the diagram.

// minTarget is the width and height of a button that needs no free space around it (WCAG 2.5.8), px.
const minTarget = 24

// keyTargets returns the buttons of the keys, each at least size wide and high. A small key that has no room to
// grow, such as a dot among dots, is left to the cursor unless needsButton is true for its ID.
func keyTargets(keys []keymark.Spot, size float64, needsButton func(id string) bool) (targets []keymark.Spot) {
	all := make([]keymark.Spot, len(keys))
	for i, key := range keys {
		all[i] = grown(key, size)
	}
	for i, target := range all {
		isCrowded := target != keys[i] && overlapsAnother(target, all)
		if !isCrowded || needsButton(target.ID) {
			targets = append(targets, target)
		}
	}
	return targets
}

// grown returns a spot with the same centre that is at least size wide and high.
func grown(s keymark.Spot, size float64) keymark.Spot {
	dx := max(0, size-(s.X1-s.X0)) / 2
	dy := max(0, size-(s.Y1-s.Y0)) / 2
	return keymark.Spot{ID: s.ID, X0: s.X0 - dx, Y0: s.Y0 - dy, X1: s.X1 + dx, Y1: s.Y1 + dy, Gap: max(0, s.Gap-max(dx, dy))}
}

// growUpwards gives each title the height h, unless it would then overlap another title or a key. The lower
// edge stays, because it underlines the title.
func growUpwards(titles, keys []keymark.Spot, h float64) {
	for i, title := range titles {
		title.Y0 = min(title.Y0, title.Y1-h)
		if !overlapsAnother(title, titles) && !overlapsAnother(title, keys) {
			titles[i] = title
		}
	}
}

// clearOf moves a button down until it leaves each title a target of a size.
func clearOf(button keymark.Spot, titles []keymark.Spot, size float64) keymark.Spot {
	var targets []keymark.Spot
	for _, title := range titles {
		targets = append(targets, grown(title, size))
	}
	for overlapsAnother(button, targets) {
		button.Y0++
		button.Y1++
	}
	return button
}

func overlapsAnother(s keymark.Spot, others []keymark.Spot) bool {
	return slices.ContainsFunc(others, func(other keymark.Spot) bool {
		besideIt := other.X1 <= s.X0 || s.X1 <= other.X0
		aboveOrBelow := other.Y1 <= s.Y0 || s.Y1 <= other.Y0
		return other.ID != s.ID && !besideIt && !aboveOrBelow
	})
}
