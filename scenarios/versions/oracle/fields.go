package oracle

import (
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/jsonpath"
)

// fieldsAnnotation holds the JSON of a whole object, because PartialObjectMetadata has no spec.
const fieldsAnnotation = "fields"

// document is a decoded object.
type document = map[string]any

func decode(text string) document {
	d := document{}
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.UseNumber()
	_ = decoder.Decode(&d) // an empty text has no fields
	return d
}

func encode(d document) string {
	text, _ := json.Marshal(d) // it was JSON before
	return string(text)
}

func fieldsOf(o any) document {
	m := o.(metav1.Object)
	if text, ok := m.GetAnnotations()[fieldsAnnotation]; ok {
		return decode(text)
	}
	return document{"metadata": document{"namespace": m.GetNamespace()}} // what a lister passes to an index function
}

func setFields(o metav1.Object, d document) {
	labels := map[string]string{}
	values, _, _ := unstructured.NestedMap(d, "metadata", "labels")
	for key, value := range values {
		labels[key] = fmt.Sprint(value)
	}
	o.SetLabels(labels)
	o.SetAnnotations(map[string]string{fieldsAnnotation: encode(d)})
}

// find returns what client-go's jsonpath finds. If it fails, as it does for a position past the end of a
// list, there is nothing.
func find(d document, path string) (found []any) {
	if path == "" {
		return []any{d}
	}
	j := jsonpath.New("").AllowMissingKeys(true)
	if j.Parse("{"+path+"}") != nil {
		return nil
	}
	results, _ := j.FindResults(d)
	for _, value := range slices.Concat(results...) {
		found = append(found, value.Interface())
	}
	return found
}

// texts prints values, and the items of lists.
func texts(values []any) (all []string) {
	for _, value := range values {
		switch value := value.(type) {
		case nil, document:
		case []any:
			all = append(all, texts(value)...)
		default:
			all = append(all, fmt.Sprint(value))
		}
	}
	return all
}

var (
	errTransform = errors.New("transform fails")

	failWord = regexp.MustCompile(`^fail=((?:\\.|\[.*?\]|[^=])+)=(.*)$`)
	dropWord = regexp.MustCompile(`^drop=((?:\\.|[^\\])*)\.((?:\\.|[^.\\\[\]*])+)$`)
)

// checkTransform refuses what the oracle cannot drop with jsonpath alone.
func checkTransform(spec string) error {
	for _, word := range strings.Fields(spec) {
		if strings.HasPrefix(word, "drop=") && !dropWord.MatchString(word) {
			return fmt.Errorf("%s: only a path that ends with a field's name can be tested", word)
		}
	}
	return nil
}

// transformFields applies a scenario's transform to d.
func transformFields(spec string, d document) error {
	for _, word := range strings.Fields(spec) {
		if m := failWord.FindStringSubmatch(word); m != nil && slices.Contains(texts(find(d, m[1])), m[2]) {
			return errTransform
		}
		if m := dropWord.FindStringSubmatch(word); m != nil {
			for _, parent := range find(d, m[1]) {
				fields, _ := parent.(document)
				delete(fields, strings.ReplaceAll(m[2], `\`, ""))
			}
		}
	}
	return nil
}

// transformOf is a transform of a lesson. It does not expect a tombstone.
func transformOf(spec string) cache.TransformFunc {
	return func(o any) (any, error) {
		d := fieldsOf(o)
		if err := transformFields(spec, d); err != nil {
			return nil, err
		}
		setFields(o.(metav1.Object), d)
		return o, nil
	}
}
