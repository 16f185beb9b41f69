// Package factory simulates the two maps of client-go's SharedInformerFactory: informers and startedInformers.
// Source: client-go informers, factory.go (v0.37).
package factory

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/kube/kindname"
)

// MaxTypes limits the number of informers.
const MaxTypes = 16

// Factory has one informer for each type. The zero value is empty.
type Factory struct {
	types   []string // in the order of their creation
	started int      // how many of the first types are started
}

// Has reports whether the informer of a type exists.
func (f *Factory) Has(kind string) bool { return slices.Contains(f.types, kind) }

// Check returns an error if InformerFor cannot take the type. main is the type of the scenario's objects.
func (f *Factory) Check(kind, main string) error {
	misspelt := kind != main && strings.EqualFold(strings.TrimSuffix(kind, "s"), strings.TrimSuffix(main, "s"))
	if misspelt || !kindname.IsName(kind) {
		return fmt.Errorf("%q is not the name of a type: expected a name such as %s or Node", kind, main)
	}
	if len(f.types) == MaxTypes && !f.Has(kind) {
		return fmt.Errorf("the limit is %d types: use one that the factory already has", MaxTypes)
	}
	return nil
}

// InformerFor creates the informer of a type, unless it exists. It starts nothing.
// isCustom says that the resync period is not the factory's default.
func (f *Factory) InformerFor(tap trace.Tap, kind string, resync time.Duration, isCustom bool) {
	// trace: informer-for again
	exists := f.Has(kind)
	if !exists {
		// trace: informer-for
		f.types = append(f.types, kind)
	}
	record(tap, trace.FactoryInformer, kind, 0, exists)
	if !exists && (resync != 0 || isCustom) {
		// trace: resync-period
		record(tap, trace.FactoryResync, kind, resync, isCustom)
	}
}

// Start calls run for each informer that it has not started before.
func (f *Factory) Start(tap trace.Tap, run func(kind string)) {
	for i, kind := range f.types {
		// trace: start-factory again
		started := i < f.started
		record(tap, trace.FactoryStart, kind, 0, started)
		if !started {
			// trace: start-factory
			run(kind)
		}
	}
	f.started = len(f.types)
}

func record(tap trace.Tap, op trace.Op, kind string, period time.Duration, flag bool) {
	tap.Begin()
	e := tap.Emit(op, 0)
	if e == nil {
		return
	}
	e.Val = tap.Recorder().Intern(kind)
	e.B = int64(period)
	if flag {
		e.After = 1
	}
}
