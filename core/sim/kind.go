package sim

import (
	"cmp"

	"github.com/informerscope/informerscope/core/state"
)

// ObjectKind returns Kind, or its default.
func (c Config) ObjectKind() string { return cmp.Or(c.Kind, state.SimulatedType) }
