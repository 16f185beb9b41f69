//go:build ondemand

package funcsearch

import "github.com/informerscope/informerscope/internal/text/ondemand"

// table is empty until the first search has downloaded it. The dialog searches only after that.
var table string

func init() {
	ondemand.Search.OnLoad(func() {
		table, _ = ondemand.Search.Read("internal/screen/search/funcsearch/places.txt")
	})
}
