package objectfields

import (
	"fmt"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/internal/kube/objectpath"
)

// Transform is the transform of a scenario. The zero value keeps every object unchanged.
type Transform struct {
	Dropped []Field
	Tested  []Field
	refused []string // for each of Tested, the value at which the transform fails
}

// ParseTransform reads any number of "keep", "drop=PATH" and "fail=PATH=VALUE", separated by spaces.
func ParseTransform(spec string) (Transform, error) {
	var t Transform
	for word := range strings.FieldsSeq(spec) {
		verb, rest, _ := strings.Cut(word, "=")
		path, value, hasValue := objectpath.Cut(rest, '=')
		f, err := parseField(path)
		drops := verb == "drop" && path != "" && !hasValue
		fails := verb == "fail" && value != ""
		switch {
		case word == "keep":
		case !drops && !fails:
			return t, fmt.Errorf("transform %q: expected keep, drop=PATH or fail=PATH=VALUE, as in drop=.metadata.managedFields", word)
		case err != nil:
			return t, err
		case fails:
			t.Tested = append(t.Tested, f)
			t.refused = append(t.refused, value)
		case f.Matches([]byte(identityOnly)):
			return t, fmt.Errorf("transform %q: an object must keep its name, namespace, uid and resourceVersion: drop another field, as in drop=.metadata.managedFields", word)
		default:
			t.Dropped = append(t.Dropped, f)
		}
	}
	return t, nil
}

// String returns the transform with its paths as kubectl reads them, in the order in which it applies them.
func (t Transform) String() string {
	text := "keep"
	for i, f := range t.Tested {
		text += " fail=" + f.String() + "=" + t.refused[i]
	}
	for _, f := range t.Dropped {
		text += " drop=" + f.String()
	}
	return strings.TrimPrefix(text, "keep ")
}

// Apply changes o in place and returns it. If it fails, o is unchanged.
func (t Transform) Apply(o *cluster.Object) (*cluster.Object, error) {
	for i, f := range t.Tested {
		if values, _ := f.Read(o); slices.Contains(values, t.refused[i]) { // a map equals no value
			return nil, fmt.Errorf("cannot take %s: %s is %s", o.Name, f.String()[1:], t.refused[i])
		}
	}
	for _, f := range t.Dropped {
		drop(o, f)
	}
	return o, nil
}

func drop(o *cluster.Object, f Field) {
	switch fields := content(o); {
	case f.Matches(fields):
		setContent(o, f.Remove(fields))
	case o.Node != "" && f.Matches([]byte(`{"spec":{"nodeName":""}}`)):
		o.Node = ""
	case o.Phase != "" && f.Matches([]byte(`{"status":{"phase":""}}`)):
		o.Phase = ""
	default:
		return
	}
	o.Touch()
}
