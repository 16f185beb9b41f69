//go:build !ondemand

package funcsearch

import _ "embed" // the table

//go:embed places.txt
var table string
