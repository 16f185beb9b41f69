package gated

import (
	"sync"

	"github.com/informerscope/informerscope/core/machine"
	"k8s.io/client-go/features"
)

// repeatsKeys reports whether a batch of the linked client-go can hold a key several times. No feature gate
// controls that, so it depends on the version. The build information has no version for a client-go that
// is replaced with a directory, as in Kubernetes itself, but the table of gates always names its releases.
var repeatsKeys = sync.OnceValue(func() bool {
	var newest newestRelease
	_ = features.AddVersionedFeaturesToExistingFeatureGates(&newest) // only AddVersioned can fail
	return machine.EngineOf(int(newest)).Repeats
})

// newestRelease finds the last minor version in which a feature gate was added or changed.
type newestRelease uint

// AddVersioned implements features.VersionedRegistry.
func (n *newestRelease) AddVersioned(gates map[features.Feature]features.VersionedSpecs) error {
	for _, history := range gates {
		for _, spec := range history {
			*n = max(*n, newestRelease(spec.Version.Minor()))
		}
	}
	return nil
}
