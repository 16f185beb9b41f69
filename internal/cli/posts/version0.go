package posts

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"time"
)

// This file guesses whether version 0 of the records left out a file that it wrote. A guess can be wrong, so such a file
// is saved before it is replaced.

// checkoutTime is how far apart the times of files can be after Git or cp has written their folder.
const checkoutTime = 5 * time.Second

func (a authorship) hasVersion0() bool {
	for _, rec := range a.records() {
		if rec.Version == 0 {
			return true
		}
	}
	return false
}

// isFromVersion0 reports whether a file was written together with the files that version 0 recorded. That version
// wrote its figures first, then its copies, and then its records.
func (a authorship) isFromVersion0(name string) bool {
	var times []time.Time
	hasOwnTimes, isCheckedOut := false, false
	for file, rec := range a.records() {
		if rec.Version > 0 {
			continue
		}
		recorded := modified(file)
		times = append(times, recorded)
		for _, figure := range rec.files() {
			if drawn := modified(filepath.Join(a.store.dir, figure)); !drawn.IsZero() {
				times = append(times, drawn)
				hasOwnTimes, isCheckedOut = hasOwnTimes || drawn.Before(recorded), isCheckedOut || drawn.After(recorded)
			}
		}
	}
	first, last := slices.MinFunc(times, time.Time.Compare), slices.MaxFunc(times, time.Time.Compare)
	switch {
	case hasOwnTimes && !isCheckedOut:
	case a.isShared: // the author's files were checked out at the same time
		return false
	case isCheckedOut:
		first, last = first.Add(-checkoutTime), last.Add(checkoutTime)
	default: // all times are equal, as after a very short run or a very quick copy
		first = first.Add(-checkoutTime)
	}
	written := modified(name)
	return !written.Before(first) && !written.After(last)
}

// modified returns the zero time for a missing file.
func modified(name string) time.Time {
	info, err := os.Stat(name)
	if err != nil {
		return time.Time{}
	}
	return info.ModTime()
}

// isEarlierVersion reports whether a post still has nearly all lines of a file.
func isEarlierVersion(file, post []byte) bool {
	isInPost := map[string]bool{}
	for line := range bytes.Lines(proseOf(post)) {
		isInPost[string(line)] = true
	}
	kept, lost := 0, 0
	for line := range bytes.Lines(proseOf(file)) {
		if isInPost[string(line)] {
			kept++
		} else {
			lost++
		}
	}
	return kept > 0 && kept >= 4*lost
}
