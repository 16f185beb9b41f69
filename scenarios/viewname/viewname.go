// Package viewname lists the names by which scenarios, links and flags choose a diagram.
package viewname

import "slices"

// The close-ups. Each draws one structure as itself.
const (
	Tree      = "tree"
	Index     = "index"
	Replace   = "replace"
	Listener  = "listener"
	Limiter   = "limiter"
	Factory   = "factory"
	ListWatch = "listwatch"
)

// Sequence is the view that draws the order of events instead of one moment.
const Sequence = "sequence"

// Graph is the view of a link that asks for the graph, where a scenario would open the sequence.
const Graph = "graph"

// GraphPart returns the part of the graph that a view names, or "".
func GraphPart(view string) string {
	if view == Sequence || view == Graph {
		return ""
	}
	return view
}

// All lists every view.
var All = []string{"all", "workqueue", "fifo", "store", "heap", Tree, Index, Replace, Listener, Limiter, Factory, ListWatch, Sequence}

// closeUps gives the view around each close-up, and the parts that a scenario can choose among.
var closeUps = map[string]struct {
	around string
	parts  []string
}{
	Tree:      {"heap", nil},
	Index:     {"store", []string{"indices", "items"}},
	Replace:   {"fifo", []string{"list", "knownObjects", "fifo"}},
	Listener:  {"fifo", nil},
	Limiter:   {"heap", []string{"backoff", "bucket"}},
	Factory:   {"fifo", nil},
	ListWatch: {"fifo", nil},
}

// Around returns the view that contains the structure of a close-up. It returns any other name unchanged.
func Around(name string) string {
	if c, found := closeUps[name]; found {
		return c.around
	}
	return name
}

// Parts returns the words that the show header accepts for a view. Do not modify the result.
func Parts(name string) []string { return closeUps[name].parts }

// Shows reports whether a view draws a part. If show names none of the view's parts, it draws them all.
func Shows(name string, show []string, part string) bool {
	isChosen := func(part string) bool { return slices.Contains(show, part) }
	return isChosen(part) || !slices.ContainsFunc(Parts(name), isChosen)
}

// HasQueue reports whether a view draws the workqueue, or a part of it.
func HasQueue(name string) bool {
	return slices.Contains([]string{"all", "workqueue", "heap"}, Around(name))
}
