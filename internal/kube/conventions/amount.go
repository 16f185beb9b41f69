package conventions

import (
	"regexp"
	"strconv"
)

// amounts matches the fields that say how many objects an owner needs or keeps. A size or a count does so only if
// it is not that of something else, such as a buffer.
var amounts = regexp.MustCompile(`(?i)"(?:\w*(?:replicas|instances|shards|workers|members|nodes|runners|parallelism|completions|history|historyLimit)` +
	`|(?:cluster|pool|node|replica|instance|shard|worker|member)?(?:size|count)|(?:keep|retain)(?:last)?)":(\d{1,6})\b`)

// GuessAmount returns how many objects a custom spec seems to ask for, judging by the names of its fields.
func GuessAmount(spec []byte) (total int) {
	for _, match := range amounts.FindAllSubmatch(spec, -1) {
		amount, _ := strconv.Atoi(string(match[1])) // it is a short number
		total += amount
	}
	return total
}
