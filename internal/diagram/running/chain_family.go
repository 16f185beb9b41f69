package running

import (
	"cmp"
	"hash/fnv"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/kube/health"
)

// Unowned stands for the key of a top owner in the row of the objects that have none.
const Unowned = "*"

// family is a top owner and everything below it. It is drawn as one row.
type family struct {
	key, name string
	members   [MaxChain][]*object
	// notable are the members that are not simply ready or finished, the highest in the chain first.
	notable     []*object
	changedAt   time.Duration // when an event last did more than report a status
	hasNamesake bool
	judgement
}

// top returns the top owner, or nil if the cache does not have it.
func (f *family) top() *object {
	if len(f.members[0]) == 0 {
		return nil
	}
	return f.members[0][0]
}

// colouring is the colours of a family's newest revision and of its older ones.
type colouring struct{ newest, older owner }

const (
	// chainColours leaves out the last colour, which is too close to the red of a failure.
	chainColours = draw.TokenColours - 1
	// maxColourings limits chain.colours.
	maxColourings = 1 << 14
)

// colourOf returns a colour that depends only on the key of a top owner, so that a reload does not change it.
func (c *chain) colourOf(top string, isOlder bool) *owner {
	both := c.colours[top]
	if both == nil {
		if len(c.colours) == maxColourings {
			clear(c.colours)
		}
		hash := fnv.New32a()
		hash.Write([]byte(top))
		newest := owner{top: top, namespace: namespaceOf(top), name: nameOf(top), colour: int(hash.Sum32() % chainColours)}
		if top == Unowned {
			newest = owner{top: top, isNeutral: true}
		}
		both = &colouring{newest, newest}
		both.older.isNeutral = true
		c.colours[top] = both
	}
	if isOlder {
		return &both.older
	}
	return &both.newest
}

func nameOf(key string) string { return key[strings.LastIndexByte(key, '/')+1:] }

// link returns the colour of a version of an object, which also names its top owner.
func (c *chain) link(all *objects, o *object, f *Facts) *owner {
	if o.row == 0 {
		return c.colourOf(o.key, false)
	}
	isOlder := false
	for range 2 * MaxChain { // owners can form a cycle
		parent := all.byKey[f.Parent]
		if parent != nil && f.namesRevision() {
			isOlder = isOlder || parent.hasSuperseded(f)
		}
		if f.IsParentKey {
			return c.colourOf(f.Parent, isOlder)
		}
		if parent == nil {
			break
		}
		f = parent.facts
	}
	return c.colourOf(Unowned, false)
}

// hasSuperseded reports whether an owner has a later revision than one of its children.
func (o *object) hasSuperseded(child *Facts) bool {
	latest := o.facts.Revision
	if child.Counts == "" { // a Pod has the hash of its template, and hashes have no order
		return latest != "" && child.Revision != latest
	}
	// A Deployment gets the number of a revision only after the ReplicaSet has it.
	if o.newest != nil && compareNames(o.newest.facts.Revision, latest) > 0 {
		latest = o.newest.facts.Revision
	}
	return compareNames(child.Revision, latest) < 0
}

// isRevision reports whether an object is one revision of its owner, as a ReplicaSet is.
func (o *object) isRevision() bool {
	return o.row > 0 && o.facts.Counts != "" && o.facts.namesRevision()
}

// relink sorts the objects into families, and gives them their colours. An owner can arrive after its children.
func (c *chain) relink(all *objects) {
	if c.isLinked {
		return
	}
	c.isLinked, c.hasOlder, c.judgedAt = true, false, [2]int64{-1}
	c.version++
	for _, f := range c.byKey {
		for i := range f.members {
			f.members[i] = f.members[i][:0]
		}
		f.notable = f.notable[:0]
	}
	c.findNewest(all)
	known := len(c.byKey)
	for i := range c.rows {
		c.relinkRow(all, i)
	}
	hasNew := len(c.byKey) > known
	if hasLost := c.dropEmptyFamilies(); hasNew || hasLost {
		c.sortFamilies()
	}
	for _, f := range c.families {
		if top := all.byKey[f.key]; top != nil && top.hasNamesake != f.hasNamesake {
			top.hasNamesake, top.token = f.hasNamesake, nil
			all.widest = all.widest.with(all.widthsOf(top))
		}
	}
}

// findNewest gives each owner its child with the latest revision.
func (c *chain) findNewest(all *objects) {
	var revisions []*object
	for _, row := range c.rows {
		for _, o := range row.objects {
			o.newest = nil
			if o.cached && o.isRevision() {
				revisions = append(revisions, o)
			}
		}
	}
	for _, o := range revisions {
		parent := all.byKey[o.facts.Parent]
		if parent != nil && (parent.newest == nil || compareNames(o.facts.Revision, parent.newest.facts.Revision) > 0) {
			parent.newest = o
		}
	}
}

func (c *chain) relinkRow(all *objects, index int) {
	var f *family
	var colour *owner
	previous := noFacts
	for _, o := range c.rows[index].objects {
		// Siblings are usually neighbours, and a search for each of them would cost more than a frame.
		isSibling := o.facts.Parent == previous.Parent && o.facts.Group == previous.Group
		if f == nil || index == 0 || !isSibling {
			colour = c.link(all, o, o.facts)
			f, previous = c.familyOf(colour.top), o.facts
		}
		o.owner = colour
		c.hasOlder = c.hasOlder || o.isOlder() && !o.facts.isScaledToZero()
		f.members[index] = append(f.members[index], o)
		f.changedAt = max(f.changedAt, o.changedAt)
		if o.isNotable() {
			f.notable = append(f.notable, o)
		}
	}
}

func (o *object) isOlder() bool { return o.owner.isNeutral && o.owner.top != Unowned }

func (o *object) isNotable() bool {
	switch o.facts.State {
	case health.NotReady, health.Failing, health.Deleting:
		return o.cached
	}
	return o.cached && o.notedAt > 0
}

func (c *chain) familyOf(top string) *family {
	if c.byKey[top] == nil {
		c.byKey[top] = &family{key: top, name: nameOf(top)}
	}
	return c.byKey[top]
}

func (c *chain) dropEmptyFamilies() (hasDropped bool) {
	for key, f := range c.byKey {
		if !slices.ContainsFunc(f.members[:], func(row []*object) bool { return len(row) > 0 }) {
			delete(c.byKey, key)
			hasDropped = true
		}
	}
	return hasDropped
}

// Rows returns the keys of all rows of a chain in their order, including those that are folded.
func (g *Graph) Rows() (keys []string) {
	g.chain.relink(g.objects)
	for _, f := range g.chain.families {
		keys = append(keys, f.key)
	}
	if g.chain.byKey[Unowned] != nil {
		keys = append(keys, Unowned)
	}
	return keys
}

// RowsVersion returns a number that changes whenever the result of Rows does.
func (g *Graph) RowsVersion() int {
	g.chain.relink(g.objects)
	return g.chain.rowsVersion
}

func (c *chain) sortFamilies() {
	c.rowsVersion++
	c.families = c.families[:0]
	for key, f := range c.byKey {
		if key != Unowned {
			c.families = append(c.families, f)
		}
	}
	slices.SortFunc(c.families, func(a, b *family) int {
		return cmp.Or(compareNames(a.name, b.name), strings.Compare(a.key, b.key))
	})
	for i, f := range c.families {
		f.hasNamesake = i > 0 && c.families[i-1].name == f.name
		if f.hasNamesake {
			c.families[i-1].hasNamesake = true
		}
	}
}
