package clientgo

import (
	"github.com/informerscope/informerscope/core/cache"
	"github.com/informerscope/informerscope/core/cache/gated"
)

// ByFeatureGates sets the engine and the initial list mode of the linked client-go, as package gated
// does. The Sources of this package call it for the informers of a factory. The factory's options, such as
// WithEngine, take precedence.
func ByFeatureGates(o *cache.SharedIndexInformerOptions) {
	o.Engine, o.DisableWatchList = gated.Engine(), gated.Lists()
}
