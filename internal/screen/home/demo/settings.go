package demo

import (
	"math"
	"time"
)

// Settings are the values of the sliders.
type Settings struct {
	Changes float64 // automatic changes per second, on average
	Workers int
	Takes   time.Duration // the duration of each reconcile
	Failing float64       // the fraction of reconciles that fail
}

// The initial value, the range and the step of each slider. They are read only.
var (
	Defaults = Settings{Changes: .6, Workers: 2, Takes: 3 * time.Second, Failing: .3}
	Min      = Settings{Changes: 0, Workers: 1, Takes: 400 * time.Millisecond, Failing: 0}
	Max      = Settings{Changes: 4, Workers: 6, Takes: 5 * time.Second, Failing: 1}
	Steps    = Settings{Changes: .1, Workers: 1, Takes: 50 * time.Millisecond, Failing: .01}
)

// Clamp returns the nearest settings from Min to Max. NaN becomes the default.
func (s Settings) Clamp() Settings {
	if math.IsNaN(s.Changes) {
		s.Changes = Defaults.Changes
	}
	if math.IsNaN(s.Failing) {
		s.Failing = Defaults.Failing
	}
	return Settings{
		Changes: min(max(s.Changes, Min.Changes), Max.Changes),
		Workers: min(max(s.Workers, Min.Workers), Max.Workers),
		Takes:   min(max(s.Takes, Min.Takes), Max.Takes),
		Failing: min(max(s.Failing, Min.Failing), Max.Failing),
	}
}
