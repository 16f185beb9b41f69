package synthetic

import (
	"fmt"
	"strings"
)

// pageSize is the default of kubectl's --chunk-size.
const pageSize = 500

// PagedWatch returns what "kubectl get -w --output-watch-events -o FORMAT" prints for a number of ConfigMaps, which
// are named shop/cm-0 and so on. The format is "json" or "yaml".
func PagedWatch(format string, objects int) string {
	start, separator, end := `{"type":"ADDED","object":{"apiVersion":"v1","items":[`, ",", `],"kind":"ConfigMapList","metadata":{"continue":%q}}}`+"\n"
	item := `{"apiVersion":"v1","data":{"level":"info"},"kind":"ConfigMap","metadata":{"name":"cm-%d","namespace":"shop","resourceVersion":"%d"}}`
	if format == "yaml" {
		start, separator, end = "---\nobject:\n  apiVersion: v1\n  items:\n", "", "  kind: ConfigMapList\n  metadata:\n    continue: %q\ntype: ADDED\n"
		item = "  - apiVersion: v1\n    data:\n      level: info\n    kind: ConfigMap\n    metadata:\n      name: cm-%d\n      namespace: shop\n      resourceVersion: \"%d\"\n"
	}
	var file strings.Builder
	for first := 0; first < objects; first += pageSize {
		var items []string
		for i := first; i < min(first+pageSize, objects); i++ {
			items = append(items, fmt.Sprintf(item, i, i+1))
		}
		next := ""
		if first+pageSize < objects {
			next = "more"
		}
		file.WriteString(start + strings.Join(items, separator) + fmt.Sprintf(end, next))
	}
	return file.String()
}
