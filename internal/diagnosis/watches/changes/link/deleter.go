package link

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// Deleter is a custom resource whose controller may delete or evict the objects of a problem.
type Deleter struct {
	Object history.Ref `json:"object"`
	Path   string      `json:"path"` // of the field that names them, or their owner
}

// deleterOf guesses who is behind a warning of a recreate loop, because a deletion names no client. It returns the
// first custom resource that a program other than the creator has written twice, and that either
//
//   - lists the object in its status, as a tool that prunes does, or
//   - names one of the object's owners in its spec, as a vertical autoscaler does.
//
// It returns nil if there is none. Only the first 20 problems get a guess, and it makes no edge.
func (g *graph) deleterOf(lead *Node) *Deleter {
	if !lead.Is(detect.KindRecreate) || lead.level() != detect.Warning {
		return nil
	}
	owners := g.Owners(lead.Object)
	for _, o := range g.repeating {
		canBeCustom := strings.Contains(o.Ref.Group, ".") // also if it ends in k8s.io
		if !canBeCustom || slices.Contains(owners, o.Ref) {
			continue
		}
		path := o.FieldNaming(lead.Object, conventions.StatusReferences)
		for _, owner := range owners {
			path = cmp.Or(path, o.FieldNaming(owner, conventions.References))
		}
		if path != "" && !plainNode(o).sharesWriter(lead) {
			return &Deleter{o.Ref, path}
		}
	}
	return nil
}
