package detect

import (
	"maps"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/live/changes/history"
)

// These exemptions apply to several rules about the fields of one object.

// isResponse reports whether Kubernetes' own controllers make the changes. They only respond to other changes, unless
// they write fast and without progress. An unknown writer is taken for one of them if the object has no others.
func isResponse(c *candidate) bool {
	if c.rule == &loopRule && c.isFast() {
		return false
	}
	writers := c.Writers
	if writers[0] == "" {
		writers = slices.Collect(maps.Keys(c.record.Writers))
	}
	return slices.ContainsFunc(writers, history.IsBuiltIn) && !slices.ContainsFunc(writers, history.IsProgram)
}

// canBePolling reports whether the series is slow. Polling does not explain a new order, a copy of a
// resourceVersion or a new certificate. A cycle needs twice as many changes, because values also repeat by chance.
func canBePolling(c *candidate) bool {
	switch c.Variant {
	case history.Order.String(), history.Version.String(), VariantCertificate:
		return !c.rhythm.ComesEvery(maxRepeatPace)
	case history.Cycle.String():
		return !c.isFast() || len(c.run) < 2*minFast
	}
	return !c.isFast()
}

// isScaling reports whether the writer uses the scale subresource, so it follows a load.
func isScaling(c *candidate) bool { return c.run.Last().Subresource == "scale" }

// followsSpec reports whether the owner's spec changes at least twice, and before one in four changes. For a status,
// two changes of the owner's spec or of the object's own are enough.
func followsSpec(c *candidate) bool {
	asked := c.changes().Where(func(change *history.Change) bool {
		ownSpec := change.Spec && !history.IsStatus(change.Lead)
		return change.FollowsOwner || ownSpec && history.IsStatus(c.Path())
	})
	// A status can take any number of steps for one spec.
	accountsForIt := history.IsStatus(c.Path()) || 4*len(asked) >= len(c.run)
	return len(asked) > 1 && accountsForIt
}

// namesReplicas reports whether the field seems to count replicas.
func namesReplicas(c *candidate) bool {
	return strings.HasSuffix(strings.ToLower(c.Path()), "replicas")
}
