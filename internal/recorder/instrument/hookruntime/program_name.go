package hookruntime

import (
	"reflect"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/text/redact"
)

// itemName returns a short name for a queue's item. Different items get different names.
func (l *callLog) itemName(item any) string {
	v := reflect.ValueOf(item)
	if v.IsValid() && !v.Comparable() {
		return v.Type().String() // the queue is about to panic
	}
	name, isKnown := l.itemNames[item]
	if !isKnown {
		if kind, _ := kindOf(item); kind == "Secret" {
			l.r.Watched(item)
		}
		l.learnCredentials(indirect(v), redact.Field{})
		name = l.hide(readableItem(v))
		if l.nameCounts[name]++; l.nameCounts[name] > 1 {
			name += "#" + strconv.Itoa(l.nameCounts[name])
		}
		l.itemNames[item] = name
	}
	return name
}

// readableItem prints an item much as fmt does, but only its names and scalar fields.
func readableItem(v reflect.Value) string {
	prefix := ""
	if v.Kind() == reflect.Pointer && !v.IsNil() {
		prefix, v = "&", v.Elem()
	}
	text := itemText(v, false)
	if v.Kind() != reflect.Struct || !strings.HasPrefix(text, "{") {
		if text == "" {
			return prefix + `""`
		}
		return prefix + text
	}
	if key, _ := metadataOf(v); key != "" {
		return prefix + key
	}
	var fields []string
	for i := 0; i < v.NumField(); i++ {
		if field, ok := plainText(v.Field(i)); ok {
			fields = append(fields, redact.Field{}.Member(v.Type().Field(i).Name).Text(field))
		}
	}
	if fields == nil {
		return prefix + v.Type().Name()
	}
	return prefix + "{" + strings.Join(fields, " ") + "}"
}

// learnCredentials finds the fields of a struct whose names say that they hold a credential, such as Password. hide
// then removes their values, also from a key or an index value. Like the functions that print, it follows no pointer.
func (l *callLog) learnCredentials(v reflect.Value, field redact.Field) {
	if v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	switch text, isScalar := plainText(v); {
	case isScalar && field.Sensitive() && field.Text(text) != text:
		l.r.secrets.addValue([]byte(text))
	case v.Kind() == reflect.Array:
		for i := 0; i < v.Len(); i++ {
			l.learnCredentials(v.Index(i), field.Item(""))
		}
	case v.Kind() == reflect.Struct && !strings.HasPrefix(v.Type().PkgPath(), "k8s.io/"): // their fields are never printed
		for i := 0; i < v.NumField(); i++ {
			l.learnCredentials(v.Field(i), field.Member(v.Type().Field(i).Name))
		}
	}
}

// hide removes the data of the Secrets that the program has used, and whatever looks like a credential. A figure is
// made for publishing, so short values are removed too.
func (l *callLog) hide(text string) string {
	if l.r.texts[text] != 0 {
		return text // the name of an object
	}
	hidden := redact.Text(l.r.secrets.redactShort(l.r.secrets.redact(text, maxKeyBytes)))
	if hidden != text && !strings.Contains(text, "\n") { // two keys must stay apart
		hidden += l.r.hashed(text)
	}
	return shortKey(hidden)
}

func (l *callLog) indexValue(index, value string, ofSecret bool) string {
	if ofSecret && index != "namespace" && value != "" {
		return l.r.hashed(value)
	}
	return l.hide(value)
}
