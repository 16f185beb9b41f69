package conventions

import (
	"regexp"
	"strings"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// RandomLength is the number of characters that the API server appends to generateName.
const RandomLength = 5

const randomCharacters = "bcdfghjklmnpqrstvwxz2456789"

var (
	generatedEnd = regexp.MustCompile(`(-([a-z]*\d[a-z0-9]*|[b-df-hj-np-tv-xz]{5}))+$`)
	// A longer suffix is usually a hash of the content.
	randomName = regexp.MustCompile(`^(.*-)([` + randomCharacters + `]{5,7})$`)
)

// GeneratedSuffix returns the end of a name, with its hyphen, that is made of counters, hashes or random
// characters. It returns "" if there is none.
func GeneratedSuffix(name string) string { return generatedEnd.FindString(name) }

// RandomPrefix returns the fixed part of a name that ends in the output of apimachinery's rand.String, or "".
func RandomPrefix(name string) string {
	// The API server cuts a long generateName, so no hyphen has to come before the random characters.
	const longestPrefix = 58
	if len(name) == longestPrefix+RandomLength && strings.Trim(name[longestPrefix:], randomCharacters) == "" {
		return name[:longestPrefix]
	}
	match := randomName.FindStringSubmatch(name)
	if match == nil || strings.Trim(match[2], "0123456789") == "" { // a number is an index or a time
		return ""
	}
	return match[1]
}

// GeneratedPrefix returns the part of an object's name that is not generated, or "" if the name looks fixed.
// Only generateName is proof; the rest is a guess from the name.
func GeneratedPrefix(raw []byte) string {
	meta := rawjson.Lookup(raw, "metadata")
	if prefix := stringAt(meta, "generateName"); prefix != "" {
		return prefix
	}
	name, owners := stringAt(meta, "name"), Owners(raw)
	if stem := strings.TrimRight(name, "0123456789"); stem != name && strings.HasSuffix(stem, ".v") { // one for each revision
		return stem
	}
	end := GeneratedSuffix(name)
	// Without an owner, a counter is how people and pipelines name different things.
	if end == "" || len(owners) == 0 && len(end) <= RandomLength {
		return ""
	}
	prefix := strings.TrimSuffix(name, end) + "-"
	if len(owners) > 0 && len(owners[0].Name) >= len(prefix) && strings.HasPrefix(name, owners[0].Name+"-") {
		return owners[0].Name + "-"
	}
	return prefix
}
