package link

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// maxRelated limits the objects of one name, those that refer to one object, and the problems with one origin that
// are compared. That keeps the work linear.
const maxRelated = 32

// graph holds the nodes, and indexes of the relations between their objects.
type graph struct {
	*history.Store
	nodes    []*Node
	at       map[*history.Record][]*Node
	examined map[*history.Record]bool // see nodesAt
	causes   map[*Node]edge
	effects  map[*Node][]edge

	byKey      map[string][]*history.Record // by namespace and name
	siblings   map[siblings][]*history.Record
	dependents map[*history.Record][]*history.Record
	endpoints  map[*history.Record][]*history.Record // by Pod
	referrers  map[history.Ref][]referrer            // by namespace and name
	repeating  []*history.Record                     // that a program has changed several times
}

// siblings identifies the objects that have one kind and owner, or without an owner one generated name.
type siblings struct{ stem, owner history.Ref }

func siblingsOf(o *history.Record) siblings {
	key := siblings{o.Ref, o.Owner}
	key.stem.Name = ""
	if o.Owner.Name == "" {
		key.stem.Name = o.Life.Prefix
	}
	return key
}

type referrer struct {
	*history.Record
	history.Reference
}

func newGraph(s *history.Store, seen []detect.Observation) *graph {
	g := &graph{
		Store: s, at: map[*history.Record][]*Node{}, examined: map[*history.Record]bool{},
		causes: map[*Node]edge{}, effects: map[*Node][]edge{},
		byKey: map[string][]*history.Record{}, siblings: map[siblings][]*history.Record{}, referrers: map[history.Ref][]referrer{},
		dependents: map[*history.Record][]*history.Record{}, endpoints: map[*history.Record][]*history.Record{},
	}
	for _, o := range s.Records() {
		g.index(o)
	}
	for i := range seen {
		g.add(g.nodeOf(&seen[i]))
	}
	return g
}

func (g *graph) index(o *history.Record) {
	owner := g.Find(o.Owner)
	pod := g.Find(history.Ref{Kind: "Pod", Namespace: o.Ref.Namespace, Name: o.Serves})
	g.dependents[owner] = append(g.dependents[owner], o)
	g.endpoints[pod] = append(g.endpoints[pod], o)
	g.siblings[siblingsOf(o)] = append(g.siblings[siblingsOf(o)], o)
	g.byKey[o.Ref.Key()] = append(g.byKey[o.Ref.Key()], o)
	byPrograms := o.Changes.Where(func(c *history.Change) bool { return history.IsProgram(c.Writer) })
	if len(byPrograms) < 2 {
		return
	}
	g.repeating = append(g.repeating, o)
	for _, r := range o.References() {
		key := history.Ref{Namespace: r.Target.Namespace, Name: r.Target.Name}
		if onlyReads := r.InTemplate() || o.Ref.IsPod(); !onlyReads {
			g.referrers[key] = append(g.referrers[key], referrer{o, r})
		}
	}
}

func (g *graph) add(n *Node) {
	g.nodes = append(g.nodes, n)
	for _, o := range n.Records {
		g.at[o] = append(g.at[o], n)
	}
}

// nodeOf returns the node of an observation, with the changes that the history still has.
func (g *graph) nodeOf(seen *detect.Observation) *Node {
	n := &Node{Seen: seen, Object: seen.Object, Writers: seen.Writers}
	o := g.Find(seen.Object)
	if o == nil || seen.Kind == detect.KindStuck {
		return n
	}
	n.Records = []*history.Record{o}
	if seen.Subject.IsGroup() {
		prefix := strings.TrimSuffix(seen.Subject.Name, "*")
		n.Records = slices.DeleteFunc(slices.Clone(g.siblings[siblingsOf(o)]), func(sibling *history.Record) bool {
			unrelated := prefix == "" && o.Owner.Name == "" && sibling.Created == 0 // it only has the same kind
			return unrelated || !strings.HasPrefix(sibling.Ref.Name, prefix)
		})
	}
	switch {
	case seen.IsAboutCreations():
		n.Writes = changesOf(n.Records).With(history.Created)
	case seen.Kind == detect.KindRollout:
		n.Path = seen.Path()
		n.Writes = o.Rollouts
	case seen.Variant == history.Hidden.String(): // a key has a name only when its manager changes
		n.Path = seen.Path()
		n.Writes = o.Changes.Where(func(c *history.Change) bool { return c.Pattern == history.Hidden })
	default:
		n.Path = seen.Path()
		n.Writes = o.Changes.Of(n.Path)
	}
	n.Writes = n.Writes.Between(seen.First, seen.Last)
	n.Rhythm = n.Writes.Rhythm()
	return n
}

func changesOf(records []*history.Record) (all history.Run) {
	for _, o := range records {
		all = append(all, o.Changes...)
	}
	return all
}

// nodesAt returns the nodes of an object, which can be nil. A cause need not be a problem itself, so the first call
// adds a node for the changes that no rule reports.
func (g *graph) nodesAt(o *history.Record) []*Node {
	if o != nil && !g.examined[o] {
		g.examined[o] = true
		n := plainNode(o)
		reported := slices.ContainsFunc(g.at[o], func(known *Node) bool { return known.Path == n.Path || known.Path == "" })
		if len(n.Writes) > 1 && !reported {
			g.add(n)
		}
	}
	return g.at[o]
}

// plainNode returns what others than Kubernetes write in an object: outside its status, or else in its most
// telling field.
func plainNode(o *history.Record) *Node {
	updates := o.Changes.With(history.Updated).Where(func(c *history.Change) bool { return !history.IsBuiltIn(c.Writer) })
	writes := updates.Where(func(c *history.Change) bool { return !history.IsStatus(c.Lead) })
	var path string
	switch {
	case o.Created > 1:
		writes = o.Changes.With(history.Created)
	case len(writes) > 1:
		path, _ = writes.Lead()
	default:
		path = detect.TellingField(o)
		writes = updates.Of(path).Where(func(c *history.Change) bool { return c.Writer != "" })
	}
	return newNode([]*history.Record{o}, path, writes)
}

// targetsOf returns the objects that a reference can mean.
func (g *graph) targetsOf(r history.Reference) []*history.Record {
	named := slices.Concat(g.byKey[r.Target.Key()], g.byKey[r.Target.Name])
	named = slices.DeleteFunc(named, func(o *history.Record) bool { return !r.Names(o.Ref) })
	return named[:min(len(named), maxRelated)]
}

// referrersOf returns the objects that name an object outside a Pod's spec, and that a program keeps changing.
func (g *graph) referrersOf(object history.Ref) []referrer {
	all := g.referrers[history.Ref{Namespace: object.Namespace, Name: object.Name}]
	return slices.DeleteFunc(slices.Clone(all[:min(len(all), maxRelated)]), func(r referrer) bool { return !r.Names(object) })
}
