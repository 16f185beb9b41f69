package machine

import "slices"

// unchanged reports whether an entry's spots are exactly the values v. Spots are distinct, so it is enough that
// v has each of them and no more values than that.
func (x *Index[O]) unchanged(spots []spot, v [][]string) bool {
	count := 0
	for _, values := range v {
		count += len(values)
	}
	if count != len(spots) {
		return false
	}
	for i, values := range v {
		for _, value := range values {
			// Until an entry changes, its spots are in the order of its values, which saves the search.
			p := &x.postings[spots[0].post-1]
			isInOrder := int(p.index) == i && p.value == value
			if !isInOrder && !slices.Contains(v[p.index], p.value) {
				return false
			}
			spots = spots[1:]
		}
	}
	return true
}
