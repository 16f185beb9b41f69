package hub

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/informerscope/informerscope/server/gate"
)

// RestrictTo limits what h fetches and serves to the given namespaces, which excludes
// cluster-scoped resources. An empty list means no restriction. Call it before any other
// method. It returns h.
func (h *Hub) RestrictTo(namespaces ...string) *Hub {
	h.namespaces = nil
	for _, ns := range namespaces {
		if ns != "" && !slices.Contains(h.namespaces, ns) {
			h.namespaces = append(h.namespaces, ns)
		}
	}
	return h
}

// Resources implements gate.Source.
func (h *Hub) Resources() []gate.Resource {
	return slices.DeleteFunc(slices.Clone(h.up.Resources()), func(r gate.Resource) bool { return len(h.namespaces) > 0 && !r.Namespaced })
}

// Describe returns the discovery entry of r, if the Upstream has a Describe method that knows it.
func (h *Hub) Describe(r gate.Resource) (metav1.APIResource, bool) {
	if d, ok := h.up.(interface {
		Describe(gate.Resource) (metav1.APIResource, bool)
	}); ok {
		return d.Describe(r)
	}
	return metav1.APIResource{}, false
}

// restricted returns the collection that serves req under RestrictTo. A watch cannot span
// several namespaces, because their separate watches have no common event order.
func (h *Hub) restricted(req gate.Request) (Collection, error) {
	switch {
	case !req.Resource.Namespaced:
		return Collection{}, gate.ErrResource
	case req.Namespace == "" && len(h.namespaces) == 1:
		return Collection{req.Resource, h.namespaces[0]}, nil
	case slices.Contains(h.namespaces, req.Namespace):
		return Collection{req.Resource, req.Namespace}, nil
	}
	p := *gate.ErrNamespace
	p.Text += ": " + strings.Join(h.namespaces, ", ")
	if req.Namespace == "" {
		p.Text += " (you can list them together, but you must watch each one separately)"
	}
	return Collection{}, &p
}

// start returns where Live mode opens: at pods, or else at the first resource that can be watched.
func (h *Hub) start(namespace string) gate.Start {
	if len(h.namespaces) > 0 && !slices.Contains(h.namespaces, namespace) {
		namespace = h.namespaces[0]
	}
	all := h.Resources()
	if len(all) == 0 {
		return gate.Start{}
	}
	i := slices.IndexFunc(all, func(r gate.Resource) bool { return r.String() == "pods" })
	if i < 0 {
		i = slices.IndexFunc(all, func(r gate.Resource) bool {
			if api, ok := h.Describe(r); ok {
				return slices.Contains(api.Verbs, "watch")
			}
			return r.Kind != ""
		})
	}
	r := all[max(i, 0)]
	if !r.Namespaced {
		namespace = ""
	}
	return gate.Start{Resource: linkName(r), Namespace: namespace}
}
