package sim

import (
	"cmp"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/kube/kindname"
)

// ObjectKind returns Kind, or its default.
func (c Config) ObjectKind() string { return cmp.Or(c.Kind, state.SimulatedType) }

// IsOtherKind reports whether a command is about a kind other than ObjectKind.
func (c Config) IsOtherKind(command Command) bool {
	return command.Kind != "" && command.Kind != c.ObjectKind()
}

// resyncOf returns the resync period that the factory gives a kind's informer.
func (w *World) resyncOf(kind string) (period time.Duration, isCustom bool) {
	period, isCustom = w.cfg.CustomResync[kind]
	_, mainIsCustom := w.cfg.CustomResync[w.cfg.ObjectKind()]
	switch {
	case kind == w.cfg.ObjectKind(), !isCustom && !mainIsCustom:
		return w.asks.resync, isCustom
	case isCustom:
		return period, true
	}
	return w.cfg.CustomResync[""], false
}

// fault returns a fault of the API server with the name of the informer's resource in its text.
func (f *informer) fault(fault cluster.Fault) machine.Fault {
	if rest, ok := strings.CutPrefix(fault.Text, resource); ok {
		fault.Text = kindname.Resource(f.w.cfg.ObjectKind()) + rest
	}
	return machine.Fault(fault)
}
