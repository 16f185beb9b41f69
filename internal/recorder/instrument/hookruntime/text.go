package hookruntime

import (
	"fmt"
	"hash/fnv"
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/informerscope/informerscope/internal/text/redact"
)

const (
	maxKeyBytes   = 512
	maxErrorBytes = 1024
	maxValueBytes = 128
)

// cutText returns valid UTF-8 of about limit bytes at most.
func cutText(s string, limit int) string {
	if len(s) > limit {
		s = s[:limit] + "…"
	}
	return strings.ToValidUTF8(s, "?")
}

// shortKey returns a key that is short, valid UTF-8, and still differs from other keys.
func shortKey(key string) string {
	if len(key) <= maxKeyBytes && utf8.ValidString(key) {
		return key
	}
	h := fnv.New64a()
	h.Write([]byte(key))
	return fmt.Sprintf("%s#%x", cutText(key, maxKeyBytes/2), h.Sum64())
}

func objectKey(namespace, name string) string {
	if namespace == "" {
		return name
	}
	return namespace + "/" + name
}

// itemText formats a queue item so that different items have different texts. It follows no
// pointer and calls no String method: either could race, block or reveal a Secret.
func itemText(v reflect.Value, nested bool) string {
	switch v.Kind() {
	case reflect.Invalid:
		return "nil"
	case reflect.String:
		if nested {
			return strconv.Quote(v.String())
		}
		return v.String()
	case reflect.Interface:
		return itemText(v.Elem(), nested)
	case reflect.Pointer, reflect.Chan, reflect.UnsafePointer:
		return v.Type().String() + "@" + strconv.FormatUint(uint64(v.Pointer()), 16)
	case reflect.Array:
		items := make([]string, v.Len())
		for i := range items {
			items[i] = itemText(v.Index(i), true)
		}
		return "[" + strings.Join(items, " ") + "]"
	case reflect.Struct:
		return structText(v, nested)
	}
	return scalarText(v)
}

func structText(v reflect.Value, nested bool) string {
	isString := func(i int, name string) bool {
		return v.Field(i).Kind() == reflect.String && strings.EqualFold(v.Type().Field(i).Name, name) && !strings.Contains(v.Field(i).String(), "/")
	}
	switch {
	case v.NumField() == 1: // reconcile.Request
		return itemText(v.Field(0), nested)
	case v.NumField() == 2 && isString(0, "namespace") && isString(1, "name"):
		return objectKey(v.Field(0).String(), v.Field(1).String())
	}
	fields := make([]string, v.NumField())
	for i := range fields {
		fields[i] = v.Type().Field(i).Name + ":" + itemText(v.Field(i), true)
	}
	return "{" + strings.Join(fields, " ") + "}"
}

func scalarText(v reflect.Value) string {
	switch {
	case v.CanInt():
		return strconv.FormatInt(v.Int(), 10)
	case v.CanUint():
		return strconv.FormatUint(v.Uint(), 10)
	case v.CanFloat():
		return strconv.FormatFloat(v.Float(), 'g', -1, 64)
	case v.CanComplex():
		return fmt.Sprint(v.Complex())
	case v.Kind() == reflect.Bool:
		return strconv.FormatBool(v.Bool())
	}
	return v.Type().String()
}

func shortFunction(name string) string {
	name = strings.ReplaceAll(name, "[...]", "")
	return strings.TrimSuffix(name[strings.LastIndexByte(name, '/')+1:], "-fm")
}

// codeName names a handler, predicate or function. A library's adapter, such as predicate.Funcs,
// is named after the user's function or handler inside it.
func codeName(v reflect.Value) string {
	if v = indirect(v); !v.IsValid() {
		return ""
	}
	if v.Kind() == reflect.Func {
		f := runtime.FuncForPC(v.Pointer())
		if f == nil {
			return ""
		}
		if file, _ := f.FileLine(f.Entry()); isLibraryCode(f.Name(), file) {
			return ""
		}
		return shortFunction(f.Name())
	}
	name, _, _ := strings.Cut(v.Type().String(), "[")
	if !isLibrary(v.Type().PkgPath()) || v.Kind() != reflect.Struct {
		return name
	}
	for _, field := range [...]string{"Handler", "handler", "toRequests"} {
		if inner := codeName(v.FieldByName(field)); inner != "" {
			return inner
		}
	}
	var functions []string
	for _, field := range [...]string{"AddFunc", "CreateFunc", "UpdateFunc", "DeleteFunc"} {
		if inner := codeName(v.FieldByName(field)); inner != "" {
			functions = append(functions, inner)
		}
	}
	if len(functions) > 0 {
		return joinFunctions(functions)
	}
	name = strings.TrimPrefix(name[strings.IndexByte(name, '.')+1:], "Typed")
	return strings.ToUpper(name[:1]) + name[1:]
}

// joinFunctions names a handler that has a function per event: "web.(*Controller).{add,update}".
func joinFunctions(names []string) string {
	prefix := names[0][:strings.LastIndexByte(names[0], '.')+1]
	for _, name := range names {
		for !strings.HasPrefix(name, prefix) {
			prefix = prefix[:strings.LastIndexByte(prefix[:len(prefix)-1], '.')+1]
		}
	}
	list := ""
	for _, name := range names {
		if rest := name[len(prefix):] + ","; !strings.Contains(","+list, ","+rest) {
			list += rest
		}
	}
	if strings.Count(list, ",") == 1 {
		return names[0]
	}
	return prefix + "{" + strings.TrimSuffix(list, ",") + "}"
}

// indirect follows an interface and a pointer. It returns the zero Value for nil.
func indirect(v reflect.Value) reflect.Value {
	if v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	return reflect.Indirect(v)
}

// fieldOf returns a struct's field, or the zero Value.
func fieldOf(v reflect.Value, name string) reflect.Value {
	if v = indirect(v); v.Kind() != reflect.Struct {
		return reflect.Value{}
	}
	return v.FieldByName(name)
}

// errorText must be called without the lock, because it runs the user's Error method.
func (r *recorder) errorText(err error) string {
	if err == nil {
		return ""
	}
	return r.redactMessage(fmt.Sprint(err)) // Sprint survives a nil receiver
}

// redactMessage prepares an error or a warning for the recording. It must be called without the lock.
func (r *recorder) redactMessage(text string) string { return r.redactUpTo(text, maxErrorBytes) }

// redactUpTo is redactMessage with a limit in bytes.
func (r *recorder) redactUpTo(text string, limit int) string {
	text = r.hideCredentials(text, limit, r.isRecordedName)
	if text == redactedText && r.secrets.isIncomplete() {
		defer r.lock().unlock()
		r.notice("Errors and values are redacted, because the program's Secrets are too many or in a form that the recorder cannot read.")
	}
	return text
}

// hideCredentials removes the values of Secrets and then whatever looks like a credential. It cuts the text to
// limit last, because a cut can remove what identifies a credential.
func (r *recorder) hideCredentials(text string, limit int, isName func(string) bool) string {
	return cutText(redact.Text(r.secrets.redactExcept(text, limit, isName)), limit)
}

// isRecordedName also knows the keys that were read from a cache and not found.
func (r *recorder) isRecordedName(name string) bool {
	if r.secrets.hasName(name) {
		return true
	}
	defer r.lock().unlock()
	namespace, _, _ := strings.Cut(r.scope().key, "/")
	return r.texts[objectKey(namespace, name)] != 0
}

// rvNumber returns 0 for a resourceVersion that is not a number.
func rvNumber(rv string) int64 {
	n, err := strconv.ParseUint(rv, 10, 62)
	return bitIf(err == nil, int64(n))
}
