package objectfields

import (
	"cmp"
	"fmt"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/internal/kube/objectpath"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// Field is a path that an index or a transform reads.
type Field struct {
	objectpath.Path
	Required bool // an index function fails for an object without a value

	basic       func(*cluster.Object) string // nil unless the field is basic
	needsStruct bool                         // the path reaches a field that Content may lack
}

// basicFields are the fields that an object can have without YAML.
var basicFields = map[string]Field{
	".metadata.namespace": basic(".metadata.namespace", func(o *cluster.Object) string { return o.Namespace }),
	".metadata.name":      basic(".metadata.name", func(o *cluster.Object) string { return o.Name }),
	".spec.nodeName":      basic(".spec.nodeName", func(o *cluster.Object) string { return o.Node }),
	".status.phase":       basic(".status.phase", phase),
}

func basic(text string, read func(*cluster.Object) string) Field {
	path, _ := objectpath.Parse(text) // a constant
	return Field{Path: path, basic: read}
}

func phase(o *cluster.Object) string {
	if o.Phase != "" {
		return o.Phase
	}
	return rawjson.Text(content(o), "status", "phase")
}

// The shapes of the fields that cluster.Object holds outside its Content.
const (
	identity     = `"metadata":{"name":"","namespace":"","resourceVersion":"","uid":""}`
	identityOnly = `{` + identity + `}`
	structFields = `{` + identity + `,"spec":{"nodeName":""},"status":{"phase":""}}`
)

func parseField(text string) (Field, error) { return readField(text, objectpath.Parse) }

// readField is parseField with a choice of the path's syntax.
func readField(text string, parse func(string) (objectpath.Path, error)) (Field, error) {
	if f, ok := basicFields[text]; ok {
		return f, nil
	}
	path, err := parse(text)
	if f, ok := basicFields[path.Indexed()]; ok {
		return f, nil
	}
	return Field{Path: path, needsStruct: path.Matches([]byte(structFields))}, err
}

// IsBasic reports whether the field is the namespace, name, node or phase.
func (f Field) IsBasic() bool { return f.basic != nil }

// setByCommands reports whether the field can have a value that is in no object's YAML.
func (f Field) setByCommands() bool { return f.IsBasic() || f.needsStruct }

// Read returns the values of the field in o. Its only error is an *objectpath.MapError.
func (f Field) Read(o *cluster.Object) ([]string, error) {
	switch {
	case f.needsStruct:
		return f.Values(JSON(o))
	case f.basic == nil:
		return f.Values(content(o))
	}
	if value := f.basic(o); value != "" {
		return []string{value}, nil
	}
	return nil, nil
}

// Suggest returns a similar path that matches one of the objects, or "" if there is none or the field itself does.
func (f Field) Suggest(objects []*cluster.Object) string {
	if f.setByCommands() {
		return ""
	}
	correction := ""
	for _, o := range objects {
		if f.Matches(content(o)) {
			return ""
		}
		if correction == "" {
			correction = f.Correction(content(o))
		}
	}
	return cmp.Or(correction, f.Correction([]byte(structFields)))
}

// PathError says that an index or the transform cannot read an object.
type PathError struct {
	Index string // "" for the transform
	Err   error
}

func (e *PathError) Error() string {
	if e.Index == "" {
		return "transform: " + e.Err.Error()
	}
	return fmt.Sprintf("index %q: %v", e.Index, e.Err)
}

func (e *PathError) Unwrap() error { return e.Err }
