package loop

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/controlloop/apiserver"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
)

type object = unstructured.Unstructured

// check and must are for errors that only a bug in the test can cause.
func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](v T, err error) T {
	check(err)
	return v
}

func gvkOf(kind string) schema.GroupVersionKind {
	return schema.FromAPIVersionAndKind(cmp.Or(apiserver.KindOf(kind).APIVersion, "example.com/v1"), kind)
}

func newObject(kind string) *object {
	u := &object{}
	u.SetGroupVersionKind(gvkOf(kind))
	return u
}

func newList(kind string) *unstructured.UnstructuredList {
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(gvkOf(kind).GroupVersion().WithKind(kind + "List"))
	return list
}

// splitPath returns the JSON keys of a field path. The last key may contain dots.
func splitPath(path string) []string {
	if strings.HasPrefix(path, "metadata.") {
		return strings.SplitN(path, ".", 3)
	}
	return strings.SplitN(path, ".", 2)
}

func setField(u *object, path string, value any) {
	check(unstructured.SetNestedField(u.Object, value, splitPath(path)...))
}

// removeField also removes a map that becomes empty, as omitempty does for a typed object.
func removeField(u *object, path string) {
	keys := splitPath(path)
	unstructured.RemoveNestedField(u.Object, keys...)
	parent := keys[:len(keys)-1]
	if m, _, _ := unstructured.NestedMap(u.Object, parent...); len(m) == 0 && keys[0] != "spec" && keys[0] != "status" {
		unstructured.RemoveNestedField(u.Object, parent...)
	}
}

func ownerReferences(owners []apiserver.OwnerRef) (refs []metav1.OwnerReference) {
	for _, r := range owners {
		refs = append(refs, metav1.OwnerReference{
			APIVersion: gvkOf(r.Kind).GroupVersion().String(), Kind: r.Kind, Name: r.Name,
			UID: types.UID(r.UID), Controller: &r.Controller,
		})
	}
	return refs
}

func toReal(o *apiserver.Object) *object {
	u := newObject(o.Kind)
	u.SetNamespace(o.Namespace)
	u.SetName(o.Name)
	u.SetGenerateName(o.GenerateName)
	u.SetUID(types.UID(o.UID))
	u.SetResourceVersion(strconv.FormatInt(o.RV, 10))
	u.SetGeneration(o.Generation)
	if o.Deleting {
		u.SetDeletionTimestamp(&metav1.Time{Time: time.Unix(1, 0)})
	}
	u.SetFinalizers(o.Finalizers)
	u.SetOwnerReferences(ownerReferences(o.Owners))
	for _, f := range o.Fields {
		setField(u, f.Path, f.Value)
	}
	return u
}

func metadataOf(u *object) *apiserver.Object {
	o := &apiserver.Object{
		Kind: u.GetKind(), Namespace: u.GetNamespace(), Name: u.GetName(), GenerateName: u.GetGenerateName(),
		UID: string(u.GetUID()), RV: must(strconv.ParseInt(cmp.Or(u.GetResourceVersion(), "0"), 10, 64)),
		Generation: u.GetGeneration(), Deleting: u.GetDeletionTimestamp() != nil, Finalizers: u.GetFinalizers(),
	}
	for _, r := range u.GetOwnerReferences() {
		o.Owners = append(o.Owners, apiserver.OwnerRef{Kind: r.Kind, Name: r.Name, UID: string(r.UID), Controller: r.Controller != nil && *r.Controller})
	}
	for key, value := range u.GetLabels() {
		o = o.With(apiserver.LabelPrefix+key, value)
	}
	for key, value := range u.GetAnnotations() {
		o = o.With(apiserver.AnnotationPrefix+key, value)
	}
	return o
}

func toSimulated(u *object) *apiserver.Object {
	o := metadataOf(u)
	for section, content := range u.Object {
		if fields, ok := content.(map[string]any); ok && section != "metadata" {
			for key, value := range fields {
				o = o.With(section+"."+key, fmt.Sprint(value))
			}
		}
	}
	return o
}

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

func pick[T any](r *rand.Rand, choices ...T) T { return choices[r.IntN(len(choices))] }
