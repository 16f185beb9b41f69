package pasted

import (
	"sort"
	"strings"
)

// CutComment returns a line without its trailing comment. read returns what a parser makes of a line. The comment starts
// at the first # or // from which the rest of the line does not change that.
func CutComment(line string, read func(line string) string) string {
	var starts []int
	for i := range line {
		if startsWithAny(line[i:], "#", "＃", "//", "／／") {
			starts = append(starts, i)
		}
	}
	if len(starts) == 0 {
		return line
	}
	whole := read(line)
	before := func(n int) string { return strings.TrimRight(line[:starts[n]], " \t") }
	// Every mark after the start of a comment is inside it too.
	if n := sort.Search(len(starts), func(n int) bool { return read(before(n)) == whole }); n < len(starts) {
		return before(n)
	}
	return line
}
