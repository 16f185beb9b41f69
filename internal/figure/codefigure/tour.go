package codefigure

import (
	"time"

	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/walk"
	"github.com/informerscope/informerscope/scenarios"
)

// An animation visits at most MaxStepLines lines of a step, and MaxLines in all.
const MaxStepLines, MaxLines = 45, 300

// TypicalLines and TypicalDwell estimate the time that the lines add to a step.
const TypicalLines, TypicalDwell = 7, 800 * time.Millisecond

// MaxLineMs limits the motion that leads to one line.
const MaxLineMs = 2500

// Tour is what an animation shows of a step: the lines of its main call, and then the whole step.
type Tour struct {
	Listings []listing.Listing
	Moments  []walk.Moment // the start of the step, and then one for each listing
	Heights  Heights
}

// Tour plans a step with at most limit lines, and makes room for its listings.
func (a *Layout) Tour(s *listing.Step, limit int, lang string) Tour {
	t := Tour{Moments: []walk.Moment{s.Walk.Start}}
	for _, position := range append(chooseLines(s, limit), 0) {
		t.Listings = append(t.Listings, s.At(position, listing.Options{Lang: lang, MaxRows: animatedRows}))
		t.Moments = append(t.Moments, s.Moment(LastWithin(s, position)))
	}
	if last := len(t.Listings) - 1; last > 0 { // the highlight must not jump back to an earlier line
		own := s.Positions(s.Main)
		t.Listings[last] = s.At(own[len(own)-1], listing.Options{Lang: lang, MaxRows: animatedRows})
	}
	t.Heights = a.reserve(t.Listings...)
	return t
}

// chooseLines returns at most limit positions of the main call. It first leaves out the repeated lines that change
// nothing, then the other lines that change nothing, and then the last lines.
func chooseLines(s *listing.Step, limit int) []int {
	all := s.Positions(s.Main)
	var news, changes []int
	seen, shown := map[int]bool{}, s.Walk.Start
	for _, position := range all {
		line, moment := s.Stop(position).Line, s.Moment(LastWithin(s, position))
		if moment != shown {
			changes = append(changes, position)
		}
		if moment != shown || !seen[line] {
			news = append(news, position)
		}
		seen[line], shown = true, moment
	}
	for _, positions := range [][]int{all, news, changes} {
		if len(positions) <= limit {
			return positions
		}
	}
	return changes[:limit]
}

// LastWithin returns the last position within the functions that a line calls, or else the line's own position.
func LastWithin(s *listing.Step, position int) int {
	if position == 0 {
		return 0
	}
	call := s.Stop(position).Call
	for ; position < s.Len(); position++ {
		caller := s.Walk.Calls[s.Stop(position+1).Call].Caller
		for caller > call {
			caller = s.Walk.Calls[caller].Caller
		}
		if caller != call {
			break
		}
	}
	return position
}

// Dwell returns how long an animation stays on the highlighted line.
func Dwell(l listing.Listing) time.Duration {
	const plain, noted = 400 * time.Millisecond, 1100 * time.Millisecond
	for _, row := range l.Rows {
		switch {
		case row.State != listing.Current:
		case row.Author != "" && row.Times == 1:
			return scenarios.Reading(row.Author)
		case row.Note != "" && row.Note != "false":
			return noted
		}
	}
	return plain
}
