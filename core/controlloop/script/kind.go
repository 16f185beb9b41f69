package script

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/text/suggest"
)

var builtin = []*Kind{
	{Name: "Pod", Package: "corev1", Fields: []Field{{"spec.nodeName", String}, {"status.phase", String}}},
	{Name: "Deployment", Package: "appsv1", Fields: []Field{{"spec.replicas", Int}, {"spec.paused", Bool}, {"status.readyReplicas", Int}, {"status.observedGeneration", Int}}},
	{Name: "ConfigMap", Package: "corev1", Fields: []Field{{"data.", String}}},
	{Name: "Secret", Package: "corev1", Fields: []Field{{"data.", String}}},
	{Name: "ReplicaSet", Package: "appsv1", Fields: replicaFields},
	{Name: "StatefulSet", Package: "appsv1", Fields: append([]Field{{"spec.serviceName", String}}, replicaFields...)},
	{Name: "Service", Package: "corev1", Fields: []Field{{"spec.clusterIP", String}, {"spec.externalName", String}}},
}

var replicaFields = []Field{{"spec.replicas", Int}, {"status.readyReplicas", Int}, {"status.observedGeneration", Int}}

// AllFields returns the fields of k, followed by the metadata fields that every kind has.
func (k *Kind) AllFields() []Field {
	n := len(k.Fields)
	return append(k.Fields[:n:n], Field{"labels.", String}, Field{"annotations.", String}, Field{"name", String}, Field{"generation", Int})
}

// Field looks up a path, which can start with "metadata.". The result has the path without that prefix.
func (k *Kind) Field(path string) (Field, error) {
	path = strings.TrimPrefix(path, "metadata.")
	var paths []string
	for _, f := range k.AllFields() {
		if strings.HasSuffix(f.Path, ".") {
			if _, key, _ := strings.Cut(path, "."); isWord(key) && suggest.Near(path, []string{f.Path + key}) != "" {
				f.Path += key
			} else {
				f.Path += "KEY"
			}
		}
		if f.Path == path {
			return f, nil
		}
		paths = append(paths, f.Path)
	}
	return Field{}, fmt.Errorf("%s has no field %q%s", k.Name, path, suggest.Instead(path, paths))
}

func (k *Kind) writable(path string) (Field, error) {
	f, err := k.Field(path)
	if f.Path == "name" || f.Path == "generation" {
		err = errors.New(f.Path + " is read-only")
	}
	return f, err
}

// Kind returns the kind with that name, or nil.
func (p *Program) Kind(name string) *Kind {
	for _, k := range p.Kinds {
		if k.Name == name {
			return k
		}
	}
	return nil
}

// FindKind is like Kind, but returns an error with a suggestion.
func (p *Program) FindKind(name string) (*Kind, error) {
	if k := p.Kind(name); k != nil {
		return k, nil
	}
	var names []string
	for _, k := range p.Kinds {
		names = append(names, k.Name)
	}
	return nil, fmt.Errorf("unknown kind %q%s", name, suggest.Instead(name, append(names, "a kind that you declare with a kind line")))
}

// Format returns a value as it is displayed, with the zero values of numbers and booleans spelled out.
func (t Type) Format(value string) string {
	switch {
	case value == "" && t == Int:
		return "0"
	case value == "" && t == Bool:
		return "false"
	}
	return value
}

// FromInt returns the value that represents n.
func FromInt(n int) string {
	if n == 0 {
		return ""
	}
	return strconv.Itoa(n)
}

// FromBool returns the value that represents b.
func FromBool(b bool) string {
	if b {
		return "true"
	}
	return ""
}

// ToInt is the inverse of FromInt.
func ToInt(value string) int {
	if value == "" {
		return 0
	}
	n, _ := strconv.Atoi(value) // the parser has checked the type
	return n
}

const (
	lower  = "abcdefghijklmnopqrstuvwxyz"
	upper  = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
	digits = "0123456789"

	wordChars = lower + upper + digits + "_./-"
	maxName   = 253
)

func madeOf(s, first, rest string) bool {
	return s != "" && len(s) <= maxName && strings.Contains(first, s[:1]) && strings.Trim(s, rest) == ""
}

func isWord(s string) bool       { return madeOf(s, lower+upper+digits, wordChars) }
func isIdentifier(s string) bool { return madeOf(s, lower, lower+upper+digits) }

// ValidName reports whether an object can have this name.
func ValidName(s string) bool {
	return madeOf(s, lower+digits, lower+digits+"-.") && strings.TrimRight(s, "-.") == s
}
