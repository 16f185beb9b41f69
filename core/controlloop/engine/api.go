package engine

import (
	"github.com/informerscope/informerscope/core/controlloop/apiserver"
	"github.com/informerscope/informerscope/core/controlloop/script"
)

// Engine is a simulation. It is not safe for concurrent use.
//
// Its state is behind an interface. Otherwise each package that mentions an Engine would compile the
// generic types of core/machine again, which takes about a second.
type Engine struct{ methods }

// methods are documented on simulation.
type methods interface {
	Actors() []*Actor
	AdviceAtLimit(usual string) string
	Chain() int
	Findings() []Finding
	Fingerprint() []byte
	HaltIfLooping(isNearLimit bool) (halted bool)
	HaltOpenChain()
	Halts() []string
	Held(actor string, held bool)
	History() []*Record
	Lagging() (kinds []string)
	LeastEvents(until int64) float64
	Looping() (controller, key string)
	Prepare(verb, arguments string) (run func(), err error)
	Program() *script.Program
	Retrying() bool
	Running() bool
	Server() *apiserver.Server
	Suggestions() []string
	Synced() bool
	Unsettled() (found []Finding)
	Until(condition string) (met func() bool, err error)
	Value(v View, since int) string
	Variant() *script.Variant
	Work() int
}
