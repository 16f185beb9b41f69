package link

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// Node is a series of changes in one object or a group of objects.
type Node struct {
	Seen    *detect.Observation // nil if no rule reports the series
	Object  history.Ref         // of a group, one member
	Records []*history.Record   // empty if the history is gone
	Path    string              // "" for creations, or for any changes
	Writes  history.Run
	Writers []string
	Rhythm  history.Rhythm
}

func newNode(records []*history.Record, path string, writes history.Run) *Node {
	return &Node{Object: records[0].Ref, Records: records, Path: path, Writes: writes, Writers: writes.Writers(), Rhythm: writes.Rhythm()}
}

// Is reports whether the node has an observation of a kind.
func (n *Node) Is(kind string) bool { return n.Seen != nil && n.Seen.Kind == kind }

func (n *Node) level() detect.Level {
	if n.Seen == nil {
		return detect.SetAside
	}
	return n.Seen.Level
}

// isReport reports whether the series is a status that can describe other work. A status that a program rewrites
// fast triggers its own reconciles, and a restart is an event of its own.
func (n *Node) isReport() bool {
	triggersItself := n.level() == detect.Warning && n.Seen.HasHighRate()
	return history.IsStatus(n.Path) && !triggersItself && !n.Is(detect.KindRestart)
}

func (n *Node) sharesWriter(other *Node) bool {
	return slices.ContainsFunc(n.Writers, func(writer string) bool { return slices.Contains(other.Writers, writer) })
}

// KnownSince returns the time before which some changes of the node's objects were dropped, or the zero time.
func (n *Node) KnownSince() (since time.Time) {
	for _, o := range n.Records {
		if o.KnownSince().After(since) {
			since = o.KnownSince()
		}
	}
	return since
}
