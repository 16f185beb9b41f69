package upstream

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// catalog holds a cluster's resources, with Group and Version set, in order of preference.
//
// It feeds apimachinery's REST mapper directly, because client-go's discovery and restmapper
// packages would link every Kubernetes API type into the binary. A test compares the results.
type catalog []metav1.APIResource

func gvrOf(r metav1.APIResource) schema.GroupVersionResource {
	return schema.GroupVersionResource{Group: r.Group, Version: r.Version, Resource: r.Name}
}

// resolve finds the resource that kubectl would use for name.
func (c catalog) resolve(name string) (metav1.APIResource, bool) {
	mapper := c.mapper()
	full, partial := schema.ParseResourceArg(name)
	candidates := []schema.GroupVersionResource{partial.WithVersion("")}
	if full != nil {
		candidates = slices.Insert(candidates, 0, *full)
	}
	for _, want := range candidates {
		for _, alias := range c.expand(want) {
			if found, err := mapper.ResourceFor(alias); err == nil {
				return c.find(found)
			}
		}
	}
	return metav1.APIResource{}, false
}

// expand returns want, followed by the resources that have it as a short name or kind.
func (c catalog) expand(want schema.GroupVersionResource) []schema.GroupVersionResource {
	all := []schema.GroupVersionResource{want}
	for _, r := range c {
		switch {
		case !strings.HasPrefix(r.Group, want.Group):
		case slices.Contains(r.ShortNames, want.Resource): // client-go ignores a version after a short name
			all = append(all, schema.GroupVersionResource{Group: r.Group, Resource: r.Name})
		case r.Kind == want.Resource:
			all = append(all, schema.GroupVersionResource{Group: r.Group, Version: want.Version, Resource: r.Name})
		}
	}
	return all
}

func (c catalog) find(want schema.GroupVersionResource) (metav1.APIResource, bool) {
	for _, r := range c {
		if gvrOf(r) == want {
			return r, true
		}
	}
	return metav1.APIResource{}, false
}

func (c catalog) mapper() meta.RESTMapper {
	all := meta.NewDefaultRESTMapper(nil)
	var priority []schema.GroupVersionResource
	for _, r := range c {
		gv, scope := gvrOf(r).GroupVersion(), meta.RESTScopeRoot
		if r.Namespaced {
			scope = meta.RESTScopeNamespace
		}
		all.AddSpecific(gv.WithKind(r.Kind), gvrOf(r), gv.WithResource(cmp.Or(r.SingularName, strings.ToLower(r.Kind))), scope)
		priority = append(priority, gv.WithResource(meta.AnyResource))
	}
	return meta.PriorityRESTMapper{Delegate: all, ResourcePriority: slices.Compact(priority)}
}
