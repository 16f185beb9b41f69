package scene

import (
	"slices"
	"sort"

	"github.com/informerscope/informerscope/core/state"
)

// mostRecent returns the n items that were written last, newest first. Ties keep their order.
func mostRecent(items []state.Item, n int) []state.Item {
	recent := make([]state.Item, 0, n+1)
	for i := range items {
		at := items[i].At
		if len(recent) == n && (n == 0 || at <= recent[n-1].At) {
			continue
		}
		recent = slices.Insert(recent, sort.Search(len(recent), func(j int) bool { return recent[j].At < at }), items[i])
		recent = recent[:min(len(recent), n)]
	}
	return recent
}

// storeTitle returns the message for the store's title: usual, unless the order needs explaining.
func (c *canvas) storeTitle(usual string) string {
	if c.recentFirst() {
		return "zone.store.recent"
	}
	return usual
}

// recentFirst reports whether the store is drawn newest first. Up to four objects keep their places.
func (c *canvas) recentFirst() bool { return c.v.Detail.Recent && len(c.s.Store.Items) > 4 }
