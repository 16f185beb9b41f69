package detect

import (
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/live/changes/history"
)

const (
	maxRestore   = 10 * time.Second       // from a removal to the write that fights it
	maxInsisting = 2 * time.Second        // of a program that reacts after some work
	atOnce       = 500 * time.Millisecond // of a program that reacts to a watch event
)

// isRemovalFight reports whether at least three in four removals of a field are fought.
func isRemovalFight(path string, all history.Samples) bool {
	fought, removals := 0, 0
	for i := 2; i < len(all); i++ {
		r := removal{all[i-2], all[i-1], all[i]}
		if !r.removed.IsRemoval() {
			continue
		}
		removals++
		if r.isRestored() && r.hasTwoSides() && !r.isRequest(path) {
			fought++
		}
	}
	return 4*fought >= 3*removals
}

// removal is the removal of a field, with the changes before and after it.
type removal struct{ set, removed, again history.Sample }

func (r removal) present() time.Duration { return r.removed.At.Sub(r.set.At) }
func (r removal) absent() time.Duration  { return r.again.At.Sub(r.removed.At) }
func (r removal) isRestored() bool       { return r.absent() <= maxRestore }

// hasTwoSides reports whether something shows that the writer did not remove its own field. A removal
// rarely names its writer. Then the only evidence is that one of the changes answers the other at once.
func (r removal) hasTwoSides() bool {
	switch {
	case r.removed.Writer != "":
		return true
	case r.removed.Untimed: // kubectl's output has only the seconds of the two other changes
		return r.again.At.Sub(r.set.At) <= time.Second
	}
	return min(r.present(), r.absent()) <= atOnce || r.isInsisted()
}

// isInsisted reports whether a program that manages nothing else in the object soon sets the field again.
func (r removal) isInsisted() bool {
	return r.removed.Guest && r.absent() <= maxInsisting && !history.IsKubectl(r.again.Writer)
}

// isRequest reports whether an annotation asks a controller for something, and the controller removes it
// when it is done. The next request has a new value, such as the time, or comes later than a reaction would.
func (r removal) isRequest(path string) bool {
	newValue := r.again.After != r.set.After
	later := r.absent() > max(atOnce, r.present()) && !r.isInsisted()
	return strings.HasPrefix(path, "metadata.annotations") && (newValue || later)
}
