package cache

import (
	"fmt"

	"github.com/informerscope/informerscope/core/machine"
)

// Engine selects the client-go versions that an informer works like. The zero value is EngineAtomic.
// Package gated selects the engine of the client-go that a program links.
type Engine uint8

// The engines. Their values never change, so a new engine comes last.
const (
	// EngineAtomic: a RealFIFO with atomic events; the store changes in one piece before
	// handlers hear of it. client-go 0.36 and 0.37.
	EngineAtomic Engine = iota
	// EngineOrderedBatches: as EngineOrdered, and changes of different objects go to the store
	// and to handlers up to 1000 at a time. client-go 0.35 with its feature gates as they are.
	EngineOrderedBatches
	// EngineOrdered: a RealFIFO; of a list each object is a change by itself, after the
	// tombstones of what is missing. client-go 0.33 and 0.34.
	EngineOrdered
	// EngineClassic: a DeltaFIFO, where the changes of one object gather until its turn comes.
	// client-go up to 0.32.
	EngineClassic
	// EngineCoalesced: as EngineAtomic, but a batch can change one object several times. Handlers receive
	// every version, and readers of the store see only the last one. client-go 0.38.
	EngineCoalesced
)

// engineRows describes each engine.
var engineRows = [...]*machine.Engine{
	EngineAtomic:         machine.EngineNamed("atomic"),
	EngineOrderedBatches: machine.EngineNamed("batched"),
	EngineOrdered:        machine.EngineNamed("ordered"),
	EngineClassic:        machine.EngineNamed("classic"),
	EngineCoalesced:      machine.EngineNamed("coalesced"),
}

// row describes the engine. An unknown engine works like the zero value.
func (e Engine) row() *machine.Engine {
	if int(e) >= len(engineRows) {
		e = EngineAtomic
	}
	return engineRows[e]
}

// String is the engine's name.
func (e Engine) String() string {
	if int(e) >= len(engineRows) {
		return fmt.Sprintf("Engine(%d)", uint8(e))
	}
	return e.row().Name
}

// ParseEngine is the engine of a name; "" is the default.
func ParseEngine(name string) (Engine, error) {
	if name == "" {
		return EngineAtomic, nil
	}
	for e, row := range engineRows {
		if row == machine.EngineNamed(name) {
			return Engine(e), nil
		}
	}
	return 0, fmt.Errorf("cache: unknown engine %q: it is one of %v", name, machine.EngineNames())
}
