// Package factory simulates the two maps of client-go's SharedInformerFactory: informers and startedInformers.
// Source: client-go informers, factory.go (v0.37).
package factory

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// MaxTypes limits the number of informers.
const MaxTypes = 16

// Factory has one informer for each type. The zero value is empty.
type Factory struct {
	types   []string // in the order of their creation
	started int      // how many of the first types are started
}

var typeName = regexp.MustCompile(`^[A-Z][A-Za-z0-9]*$`)

// Check returns an error if InformerFor cannot take the type.
func (f *Factory) Check(kind string) error {
	misspelt := kind != state.SimulatedType && strings.EqualFold(strings.TrimSuffix(kind, "s"), state.SimulatedType)
	if misspelt || !typeName.MatchString(kind) {
		return fmt.Errorf("%q is not the name of a type: expected a name such as Pod or Node", kind)
	}
	if len(f.types) == MaxTypes && !slices.Contains(f.types, kind) {
		return fmt.Errorf("the limit is %d types: use one that the factory already has", MaxTypes)
	}
	return nil
}

// InformerFor creates the informer of a type, unless it exists. It starts nothing.
func (f *Factory) InformerFor(tap trace.Tap, kind string) {
	// trace: informer-for again
	exists := slices.Contains(f.types, kind)
	if !exists {
		// trace: informer-for
		f.types = append(f.types, kind)
	}
	record(tap, trace.FactoryInformer, kind, exists)
}

// Start calls run for each informer that it has not started before.
func (f *Factory) Start(tap trace.Tap, run func(kind string)) {
	for i, kind := range f.types {
		// trace: start-factory again
		started := i < f.started
		record(tap, trace.FactoryStart, kind, started)
		if !started {
			// trace: start-factory
			run(kind)
		}
	}
	f.started = len(f.types)
}

func record(tap trace.Tap, op trace.Op, kind string, again bool) {
	tap.Begin()
	e := tap.Emit(op, 0)
	if e == nil {
		return
	}
	e.Val = tap.Recorder().Intern(kind)
	if again {
		e.After = 1
	}
}
