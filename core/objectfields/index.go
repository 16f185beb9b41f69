package objectfields

import (
	"errors"
	"fmt"
	"strings"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/internal/kube/objectpath"
)

// Index is an index of a scenario.
type Index struct {
	Name   string
	Fields []Field
}

// ParseIndex reads "name=PATH". Commas separate several paths, and ! follows a required one. A path can be
// split(PATH).
func ParseIndex(spec string) (Index, error) {
	name, rest, more := strings.Cut(spec, "=")
	if !more {
		return Index{}, fmt.Errorf("index %q: expected a name and a path, as in image=.spec.containers[*].image", spec)
	}
	index := Index{Name: name}
	for more {
		var path string
		path, rest, more = objectpath.Cut(rest, ',')
		required := strings.HasSuffix(path, "!") && !strings.HasSuffix(path, `\!`)
		if required {
			path = strings.TrimSuffix(path, "!")
		}
		f, err := readField(path, objectpath.ParseIndexed)
		if err != nil {
			return Index{}, err
		}
		f.Required = required
		index.Fields = append(index.Fields, f)
	}
	return index, nil
}

// ExpandIndex returns the full form of nodeName, byNode=spec.nodeName and .spec.containers[*].image. It returns any
// other text unchanged.
func ExpandIndex(spec string) string {
	name, short, named := objectpath.Cut(spec, '=')
	if !named {
		short = name
	}
	for path := range basicFields { // at most one matches
		if path == short || strings.HasSuffix(path, "."+short) {
			return name + "=" + path
		}
	}
	if named || !strings.Contains(spec, ".") {
		return spec
	}
	path, _ := objectpath.ParseIndexed(strings.TrimSuffix(spec, "!")) // ParseIndex reports the error
	return path.Name() + "=" + spec
}

// String returns the index with its paths as kubectl reads them.
func (x Index) String() string {
	paths := make([]string, len(x.Fields))
	for i, f := range x.Fields {
		paths[i] = f.Indexed()
		if f.Required {
			paths[i] += "!"
		}
	}
	return x.Name + "=" + strings.Join(paths, ",")
}

// Func returns the index function. It fails only for a required field without a value. A path that ends at a map
// gives no value; Check reports it.
func (x Index) Func() func(*cluster.Object) ([]string, error) {
	memos := make([]memo, len(x.Fields))
	return func(o *cluster.Object) (all []string, _ error) {
		for i, f := range x.Fields {
			values, err := memos[i].read(f, o)
			switch {
			case err != nil: // a map
			case f.Required && len(values) == 0:
				return nil, errors.New("no " + f.Name())
			case all == nil:
				all = values
			default:
				all = append(all, values...)
			}
		}
		return all, nil
	}
}

// Check returns a *PathError if a path ends at a map in one of the objects.
func (x Index) Check(objects ...*cluster.Object) error {
	for _, f := range x.Fields {
		if f.IsBasic() {
			continue
		}
		for _, o := range objects {
			_, err := f.Read(o)
			if found, isMap := errors.AsType[*objectpath.MapError](err); isMap {
				found.Hint = x.Name
				return &PathError{x.Name, found}
			}
		}
	}
	return nil
}
