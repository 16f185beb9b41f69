package oracle

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/tools/cache"
)

// listItem matches what stands between commas, without the spaces around it.
var listItem = regexp.MustCompile(`[^,\s]([^,]*[^,\s])?`)

// indexOf reads the index of a lesson.
func indexOf(spec string) (string, cache.IndexFunc) {
	name, paths, _ := strings.Cut(strings.ReplaceAll(spec, "split(", ""), "=.")
	return name, func(o any) (all []string, err error) {
		for _, path := range strings.Split(paths, ",.") {
			path, required := strings.CutSuffix("."+path, "!")
			path, splits := strings.CutSuffix(path, ")")
			values := texts(find(fieldsOf(o), path))
			if splits {
				values = listItem.FindAllString(strings.Join(values, ","), -1)
			}
			if required && len(values) == 0 {
				return nil, fmt.Errorf("no %s", path)
			}
			all = append(all, values...)
		}
		return all, nil
	}
}

// entries returns the sorted keys of each "index=value" as JSON. It returns false if there is no index.
func entries(indexer cache.Indexer) (string, bool) {
	entries := document{}
	for name := range indexer.GetIndexers() {
		for _, value := range indexer.ListIndexFuncValues(name) {
			keys, err := indexer.IndexKeys(name, value)
			if err != nil {
				return err.Error(), true
			}
			entries[name+"="+value] = slices.Sorted(slices.Values(keys))
		}
	}
	return encode(entries), len(indexer.GetIndexers()) > 0
}

// lookup is an Indexer that counts the objects that it hands to one call, with what that call returned.
type lookup struct {
	cache.Indexer
	examined int
	found    []string
}

func (l *lookup) List() []any {
	objects := l.Indexer.List()
	l.examined += len(objects)
	return objects
}

func (l *lookup) Index(name string, o any) ([]any, error) {
	objects, err := l.Indexer.Index(name, o)
	l.examined += len(objects)
	return objects, err
}

func (l *lookup) add(o any) { l.found = append(l.found, keyOf(o)) }

// String returns the number of examined objects and the sorted results.
func (l *lookup) String() string {
	found, _ := json.Marshal(slices.Sorted(slices.Values(l.found))) // strings cannot fail
	return fmt.Sprintf("%d %s", l.examined, found)
}

// cachedFields returns the JSON of a cached object, if there is one.
func (r *informer) cachedFields(key string) (string, bool) {
	o, exists, _ := r.GetIndexer().GetByKey(key)
	if !exists {
		return "", false
	}
	return encode(fieldsOf(o)), true
}

func (r *informer) lookUp(command line) (string, error) {
	r.lookup = lookup{Indexer: r.GetIndexer()}
	return r.lookup.do(command)
}

// do reads: verb= index= value= selector=, and object= for Index. It returns the number of results.
func (l *lookup) do(command line) (string, error) {
	index, value := command.args["index"], command.args["value"]
	selector, err := labels.Parse(command.args["selector"])
	if err != nil {
		return "", err
	}
	var objects []any
	switch command.args["verb"] {
	case "GetIndexers":
		l.found = slices.Collect(maps.Keys(l.GetIndexers()))
	case "Index":
		objects, err = l.Index(index, fromFields(command.args["object"]))
	case "ListIndexFuncValues":
		l.found = l.ListIndexFuncValues(index)
	case "IndexKeys":
		l.found, err = l.IndexKeys(index, value)
	case "ByIndex":
		objects, err = l.ByIndex(index, value)
		l.examined = len(objects)
	case "List":
		err = cache.ListAllByNamespace(l, value, selector, l.add)
	}
	for _, o := range objects {
		l.add(o)
	}
	if err != nil && strings.Contains(err.Error(), "does not exist") {
		return "NoIndex", nil
	}
	return strconv.Itoa(len(l.found)), err
}
