package hookruntime

import (
	"reflect"
	"strconv"
	"strings"
	"unsafe"

	"github.com/informerscope/informerscope/internal/text/redact"
)

// maxListValues limits a list in one record.
const maxListValues = 10_000

// takesIndexValue reports whether a method's arguments are the name of an index and one of its values.
func takesIndexValue(method string) bool { return method == "ByIndex" || method == "IndexKeys" }

func (l *callLog) describeArguments(s *loggedStructure, method string, arguments []any) (values []CallValue) {
	if takesIndexValue(method) {
		return l.describeEntry(s, arguments[0].(string), arguments[1].(string))
	}
	isLister := strings.HasPrefix(method, "ListAll")
	for i, argument := range arguments {
		selector, isSelector := argument.(interface{ String() string })
		switch {
		case i == 0 && s.takesItems():
			values = append(values, CallValue{Key: l.itemName(argument)})
			if strings.HasPrefix(method, "Add") {
				l.notePointer(s, l.itemName(argument), argument)
			}
		case i == 0 && isLister: // the store
		case isLister && isSelector:
			values = append(values, CallValue{Text: l.hide(selector.String())})
		case method == "AddIndexers":
			values = indexNames(reflect.ValueOf(argument))
		default:
			values = append(values, l.describe(s, argument))
		}
	}
	return values
}

// describeEntry returns the name of an index, and some of its values.
func (l *callLog) describeEntry(s *loggedStructure, index string, values ...string) []CallValue {
	entry := []CallValue{{Text: shortKey(index)}}
	for _, value := range values {
		entry = append(entry, CallValue{Text: l.indexValue(index, value, s.hasSecret)})
	}
	return entry
}

// describeResults names the returned objects without reading them.
func (l *callLog) describeResults(s *loggedStructure, method string, arguments, pointers []any) (values []CallValue) {
	for i, pointer := range pointers {
		result := reflect.ValueOf(pointer).Elem()
		var value CallValue
		switch list := result.Interface().(type) {
		case []any:
			value.List = l.keysOf(s, list)
		case []string:
			for _, text := range list {
				if method == "ListIndexFuncValues" {
					value.List = append(value.List, l.describeEntry(s, arguments[0].(string), text)[1])
				} else if len(value.List) < maxListValues {
					value.List = append(value.List, CallValue{Key: l.hide(text)})
				}
			}
		default:
			isItem := i == 0 && method == "Get" && s.takesItems() && !*pointers[1].(*bool)
			switch {
			case isItem:
				value.Key = l.itemName(list)
			case method == "GetIndexers":
				value.List = indexNames(result)
			case result.Kind() != reflect.Interface:
				value = l.describe(s, list)
			case result.Type().Name() == "error":
				value.Error = list != nil
			}
		}
		values = append(values, value)
	}
	return values
}

// identity is equal for an interface value and its copies, whatever their type is.
func identity(value any) unsafe.Pointer { return (*[2]unsafe.Pointer)(unsafe.Pointer(&value))[1] }

// keysOf returns the keys under which a store holds some objects. It never calls the user's key function.
func (l *callLog) keysOf(s *loggedStructure, objects []any) (keys []CallValue) {
	held := map[unsafe.Pointer][]string{}
	for _, key := range sortedNames(s.items) {
		held[identity(s.items[key])] = append(held[identity(s.items[key])], key)
	}
	for _, object := range objects {
		key := "?" // another goroutine has just removed the object
		if same := held[identity(object)]; len(same) > 0 {
			key, held[identity(object)] = l.hide(same[0]), same[1:]
		} else if meta, ok := object.(versionedObject); ok {
			key = objectKey(meta.GetNamespace(), meta.GetName())
		}
		if len(keys) < maxListValues {
			keys = append(keys, CallValue{Key: key})
		}
	}
	return keys
}

func (l *callLog) describeEffect(s *loggedStructure, name, key string, values []any) CallRecord {
	if name == "append" { // a RealFIFO's delta, which has no key of its own
		name, key, s.nextKey = "push", s.nextKey, ""
	}
	record := CallRecord{Op: RecordEffect, Name: name}
	switch name {
	case "key":
		s.nextKey, key = key, ""
	case "pop":
		record.Values = []CallValue{{Text: strconv.Itoa(len(objectsIn(values[0])))}}
	case "index", "unindex":
		record.Values = l.describeEntry(s, values[0].(string), values[1].(string))
	case "computed":
		record.Values = l.describeEntry(s, values[0].(string), values[1].([]string)...)
	case "listed":
		record.Values = l.keysOf(s, values)
	default:
		for _, value := range values {
			record.Values = append(record.Values, l.describe(s, value))
		}
	}
	record.Key = l.hide(key) // after the objects, whose secrets it may quote
	if s.items != nil {
		l.follow(s, name, key, values)
	}
	return record
}

// follow keeps the items of a store, or the newest objects of a FIFO.
func (l *callLog) follow(s *loggedStructure, effect, key string, values []any) {
	keep := func(key string, object any) {
		s.items[key] = object
		l.notePointer(s, l.hide(key), object)
	}
	switch effect {
	case "put":
		keep(key, values[0])
	case "push":
		keep(key, values[1])
	case "delete":
		delete(s.items, key)
	case "replace":
		s.items = map[string]any{}
		for key, object := range values[0].(map[string]any) {
			keep(key, object)
		}
	}
}

type versionedObject interface {
	GetNamespace() string
	GetName() string
	GetResourceVersion() string
}

// describe returns an argument, or an object that enters a structure.
func (l *callLog) describe(s *loggedStructure, value any) (described CallValue) {
	switch value := value.(type) {
	case []any:
		for i := 0; i < len(value) && i < maxListValues; i++ {
			described.List = append(described.List, l.describe(s, value[i]))
		}
		return described
	case map[string]any:
		for _, key := range sortedNames(value) {
			item := l.describe(s, value[key])
			item.Key = l.hide(key)
			described.List = append(described.List, item)
		}
		return described
	}
	if key, isTombstone := tombstoneKey(value); isTombstone {
		described = l.describe(s, reflect.ValueOf(value).FieldByName("Obj").Interface())
		described.Key, described.Deleted = l.hide(key), true
		return described
	}
	v := indirect(reflect.ValueOf(value))
	if !v.IsValid() || v.Kind() == reflect.Func {
		return described
	}
	if v.Type().Name() == "ReplacedAllInfo" && isLibrary(v.Type().PkgPath()) {
		return l.describe(s, v.FieldByName("Objects").Interface())
	}
	l.learnCredentials(v, redact.Field{})
	described.Kind, _ = kindOf(value)
	if described.Kind == "Secret" {
		s.hasSecret = true
		l.r.Watched(value)
	}
	if described.Key, described.RV = metadataOf(v); described.Key != "" {
		l.r.text(described.Key) // a name is not secret, whatever it contains
	} else if described.Kind != "Secret" {
		described.Text = l.hide(fieldsText(v))
	}
	return described
}

// metadataOf returns the key and the resourceVersion of a Kubernetes object, or "".
func metadataOf(v reflect.Value) (key, rv string) {
	defer func() { _ = recover() }() // an embedded pointer can be nil
	if !v.CanAddr() {
		copied := reflect.New(v.Type()).Elem()
		copied.Set(v)
		v = copied
	}
	meta := v.Addr().Interface().(versionedObject)
	return shortKey(objectKey(meta.GetNamespace(), meta.GetName())), shortKey(meta.GetResourceVersion())
}

// fieldsText prints a scalar, or the scalar fields of a struct as "name: value" lines. It follows no pointer and calls
// no method, because either could reveal a Secret.
func fieldsText(v reflect.Value) string {
	if v.Kind() != reflect.Struct {
		text, _ := plainText(v)
		return text
	}
	var lines []string
	for i := 0; i < v.NumField(); i++ {
		if text, ok := plainText(v.Field(i)); ok && text != "" {
			lines = append(lines, v.Type().Field(i).Name+": "+strconv.Quote(redact.Field{}.Member(v.Type().Field(i).Name).Text(text)))
		}
	}
	return strings.Join(lines, "\n")
}

// plainText returns false unless v is a string, a number or a boolean.
func plainText(v reflect.Value) (string, bool) {
	if v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	if v.Kind() == reflect.String {
		return v.String(), true
	}
	if v.Kind() < reflect.Bool || v.Kind() > reflect.Complex128 {
		return "", false
	}
	return scalarText(v), true
}
