package load

// Sizes returns the estimated and the real steps of a run.
func Sizes(s Settings) (estimated float64, steps int) {
	estimated, _ = s.size()
	r := NewRun(s)
	r.Advance(Forever, MaxSteps)
	return estimated, r.steps
}
