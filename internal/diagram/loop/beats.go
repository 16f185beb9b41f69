package loop

import "slices"

// Limits that keep a long step short. The states in between stay exact.
const (
	maxBeats = 18
	maxTrain = 5 // tokens

	maxReadBeats = 2048 // in memory while a step is read
)

// coupled adds hops to a train. It keeps one more than a step shows, so that sample knows of the others.
func coupled(train []hop, more ...hop) []hop {
	return append(train, more[:min(len(more), maxTrain+1-len(train))]...)
}

// compact drops beats that sample would not keep. The latest beat stays, because it can still grow.
func (r *hopReader) compact() {
	latest := r.beats[len(r.beats)-1]
	kept := joinTrains(r.beats[:len(r.beats)-1])
	if len(kept) > maxReadBeats/2 {
		kept = withoutRepeats(kept, maxBeats/2)
		kept = kept[:min(len(kept), maxReadBeats/2)]
		r.isSample, latest.resumes = true, true
	}
	r.beats = append(append(r.beats[:0], kept...), latest)
}

// joinTrains makes one beat of neighbours that send different tokens the same way.
// It reuses the slice.
func joinTrains(beats []beat) []beat {
	joined := beats[:0]
	for _, b := range beats {
		if n := len(joined); n > 0 && !b.resumes && joined[n-1].leads(&b) {
			train := &joined[n-1]
			train.last = b.last
			train.causes = coupled(train.causes, b.causes...)
			train.effects = coupled(train.effects, b.effects...)
		} else {
			joined = append(joined, b)
		}
	}
	return joined
}

// leads reports whether the next beat can follow b in one train. Each read and write has its own label.
func (b *beat) leads(next *beat) bool {
	if b.causes == nil || next.causes == nil {
		return b.causes == nil && next.causes == nil && (b.effects == nil) == (next.effects == nil)
	}
	head, h := &b.causes[0], &next.causes[0]
	sameWay := head.from == h.from && head.to == h.to
	hasLabel := h.write != 0 || h.to == readPlace
	return sameWay && !hasLabel && head.holder != h.holder
}

// sample returns as many beats as a step can show, and whether it left out any trip. It drops the reads first,
// and then the trips on ways that tokens have already taken. A hot loop keeps its first laps.
func sample(beats []beat) (kept []beat, isSample bool) {
	if isSample = len(beats) > maxBeats; isSample {
		beats = slices.DeleteFunc(beats, func(b beat) bool { return b.destination() == readPlace })
	}
	for times := maxBeats / 2; times > 0 && len(beats) > maxBeats; times-- {
		beats = withoutRepeats(beats, times)
	}
	beats = beats[:min(len(beats), maxBeats)]
	for i := range beats {
		for _, train := range [...]*[]hop{&beats[i].causes, &beats[i].effects} {
			if len(*train) > maxTrain {
				*train, isSample = (*train)[:maxTrain], true
			}
		}
	}
	return beats, isSample
}

// isCalls reports whether the beat's causes are calls of a workqueue.
func (b *beat) isCalls() bool { return b.causes != nil && b.causes[0].isCall }

func (b *beat) destination() string {
	if b.causes == nil {
		return ""
	}
	return b.causes[0].to
}

// withoutRepeats keeps the beats that take a way for the first few times.
func withoutRepeats(beats []beat, times int) (kept []beat) {
	taken, skipped := map[[2]string]int{}, false
	for _, b := range beats {
		var way [2]string
		if b.causes != nil {
			way = [2]string{b.causes[0].from, b.causes[0].to}
		}
		if taken[way]++; taken[way] > times {
			skipped = true
			continue
		}
		b.resumes = b.resumes || skipped
		kept, skipped = append(kept, b), false
	}
	return kept
}
