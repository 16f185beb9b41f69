package settings

import (
	"time"

	"github.com/informerscope/informerscope/core/sim"
)

// Knobs are how the workers act by themselves. They are commands of the session like any
// other: they can be undone, and other futures can have others.
type Knobs struct {
	Auto  bool
	Takes time.Duration
	Fails float64
}

// KnobsOf reads the knobs off the commands so far.
func KnobsOf(log []sim.Timed) Knobs {
	k := Knobs{Takes: time.Second} // as sim.New has it
	for _, t := range log {
		switch {
		case t.Verb == "auto":
			k.Auto = t.Text == "on"
		case t.Verb == "set" && t.Text == "duration":
			k.Takes = t.After
		case t.Verb == "set" && t.Text == "failure":
			k.Fails = t.Value
		}
	}
	return k
}
