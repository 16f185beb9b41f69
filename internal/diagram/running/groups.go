package running

import (
	"cmp"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
)

// group is the objects of an owner or of an index value. If there is no room for all groups, those that have
// changed are named.
type group struct {
	name      string // of an index value
	count     int
	changedAt time.Duration // when a watch event last changed the count
	isNamed   bool

	owner   *owner
	keys    set
	colours colours
}

// colours counts the keys of each colour.
type colours [draw.TokenColours]int

// mostTelling returns up to n groups, the most recently changed or else the largest first. A group that is
// named has a head start, so that the choice does not flicker.
func mostTelling[K comparable](groups map[K]*group, n int) (best []*group) {
	const headStart = 8 * time.Second
	rank := func(g *group) time.Duration {
		if g.isNamed && g.changedAt > 0 {
			return g.changedAt + headStart
		}
		return g.changedAt
	}
	better := func(a, b *group) int {
		if order := cmp.Or(cmp.Compare(rank(b), rank(a)), b.count-a.count); order != 0 {
			return order
		}
		return compareGroups(a, b)
	}
	for _, g := range groups {
		if at, _ := slices.BinarySearchFunc(best, g, better); at < n {
			best = slices.Insert(best[:min(len(best), n-1)], at, g)
		}
	}
	return best
}

// setNamed notes which groups are named, and returns them in the order of their names.
func setNamed[K comparable](groups map[K]*group, named []*group) []*group {
	for _, g := range groups {
		g.isNamed = slices.Contains(named, g)
	}
	return sortedGroups(named)
}

func sortedGroups(groups []*group) []*group {
	groups = slices.Clone(groups)
	slices.SortFunc(groups, compareGroups)
	return groups
}

func compareGroups(a, b *group) int {
	if a.owner != nil {
		return compareOwners(a.owner, b.owner)
	}
	return compareNames(a.name, b.name)
}
