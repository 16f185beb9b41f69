package objectfields

import (
	"strings"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
	"github.com/informerscope/informerscope/internal/text/suggest"
)

// usualFields are the fields of a Pod that scenarios often set. No other field of a Pod's top level, metadata,
// spec or status is within one letter of these names.
var usualFields = []struct{ parent, name string }{
	{"", "metadata"}, {"", "spec"}, {"", "status"},
	{".metadata", "labels"}, {".metadata", "annotations"}, {".metadata", "ownerReferences"},
	{".spec", "containers"}, {".spec", "initContainers"}, {".spec", "nodeName"}, {".spec", "volumes"},
	{".status", "phase"}, {".status", "conditions"},
}

// Misplaced returns the first key of o that is a usual field in the wrong map or with a typo, and the path of
// that field. It returns "" if there is none.
func Misplaced(o *cluster.Object) (key, meant string) {
	fields := content(o)
	if key, meant = misplacedIn("", fields); key != "" {
		return key, meant
	}
	for _, section := range []string{"metadata", "spec", "status"} {
		if key, meant = misplacedIn("."+section, rawjson.Lookup(fields, section)); key != "" {
			return key, meant
		}
	}
	return "", ""
}

func misplacedIn(parent string, fields []byte) (key, meant string) {
	for m := range rawjson.Members(fields) {
		key = string(m.Name())
		for _, usual := range usualFields {
			isExact := parent == usual.parent && key == usual.name
			if !isExact && withinOneLetter(key, usual.name) {
				return key, usual.parent + "." + usual.name
			}
		}
	}
	return "", ""
}

func withinOneLetter(key, name string) bool {
	return len(key) <= len(name)+1 && suggest.Distance(strings.ToLower(key), strings.ToLower(name)) <= 1
}

// Misshapen returns a key of o that is a path instead of nested maps, or labels or annotations that are not a map.
// It returns "" if there is none.
func Misshapen(o *cluster.Object) string {
	fields := content(o)
	for m := range rawjson.Members(fields) {
		if name := string(m.Name()); strings.Contains(name, ".") {
			return name
		}
	}
	for _, name := range []string{"labels", "annotations"} {
		if value := rawjson.Lookup(fields, "metadata", name); value != nil && !rawjson.StartsWith(value, '{') {
			return name
		}
	}
	return ""
}
