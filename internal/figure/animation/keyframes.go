package animation

import "math"

// simplified returns the keyframes that are needed to stay within Tolerance, rounded to half pixels.
func simplified(all []Keyframe) []Keyframe {
	kept := []Keyframe{all[0].rounded()}
	if len(all) == 1 {
		return kept
	}
	kept = appendNeeded(kept, all)
	if last := len(kept) - 1; kept[last].distance(kept[last-1]) == 0 {
		return kept[:last]
	}
	return kept
}

// appendNeeded appends the keyframes after the first that the Ramer-Douglas-Peucker algorithm keeps.
func appendNeeded(kept, all []Keyframe) []Keyframe {
	first, last := all[0].rounded(), all[len(all)-1].rounded()
	worst, largest := 0, Tolerance
	for i := 1; i < len(all)-1; i++ {
		// The margin keeps a tie from depending on how the processor rounds.
		if off := all[i].distance(first.towards(last, all[i].Ms)); off > largest+1e-6 {
			worst, largest = i, off
		}
	}
	if worst == 0 {
		return append(kept, last)
	}
	return appendNeeded(appendNeeded(kept, all[:worst+1]), all[worst:])
}

func (k Keyframe) rounded() Keyframe {
	half := func(v float64) float64 { return float64(Round(2*v)) / 2 }
	return Keyframe{k.Ms, half(k.X), half(k.Y), half(k.Extent)}
}

func (k Keyframe) distance(o Keyframe) float64 {
	return max(math.Abs(k.X-o.X), math.Abs(k.Y-o.Y), math.Abs(k.Extent-o.Extent))
}

// towards returns the values at a time between k and a later keyframe.
func (k Keyframe) towards(next Keyframe, ms int) Keyframe {
	t := float64(ms-k.Ms) / float64(next.Ms-k.Ms)
	return Keyframe{ms, k.X + (next.X-k.X)*t, k.Y + (next.Y-k.Y)*t, k.Extent + (next.Extent-k.Extent)*t}
}
