package liveindex

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/informerscope/informerscope/core/state"
)

// maxListed is the number of values that the panel lists for one index.
const maxListed = 50

// value is a value of an index, with its number of keys.
type value struct {
	text string
	keys int
}

// values returns the values of an index that have the most keys, in alphabetical order, and the number
// of all its values. s can be nil.
func values(s *state.State, index string) (listed []value, total int) {
	if s == nil {
		return nil, 0
	}
	prefix := index + "="
	for _, p := range s.Index {
		text, ok := strings.CutPrefix(p.Name, prefix)
		if !ok {
			continue
		}
		total++
		v := value{text, len(p.Keys)}
		if len(listed) == maxListed && largestFirst(v, listed[maxListed-1]) > 0 {
			continue
		}
		at, _ := slices.BinarySearchFunc(listed, v, largestFirst)
		listed = slices.Insert(listed, at, v)
		listed = listed[:min(len(listed), maxListed)]
	}
	sort.Slice(listed, func(i, j int) bool { return listed[i].text < listed[j].text })
	return listed, total
}

func largestFirst(a, b value) int { return cmp.Or(b.keys-a.keys, strings.Compare(a.text, b.text)) }
