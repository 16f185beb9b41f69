package analysis

// contradiction counts an event that the earlier events of a recording cannot explain. Missing
// events explain anything, so nothing counts after a gap.
func (a *Analysis) contradiction() {
	if a.Recorded() && len(a.Gaps) == 0 {
		a.inconsistent++
	}
}

// Inconsistent counts the events that contradict the earlier ones: a notification for a version that
// never reached the cache, or a worker that got a key that was not queued. If there are any, the hooks
// do not fit the recorded library, and results may be incomplete.
func (a *Analysis) Inconsistent() int { return a.inconsistent }
