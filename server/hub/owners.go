package hub

import (
	"context"
	"errors"
	"maps"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/internal/kube/ownership"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
	"github.com/informerscope/informerscope/server/gate"
)

// Limits of the search for owners.
const (
	maxScanned    = 10_000           // objects that are read of a watched collection
	maxSampled    = 500              // objects that are listed of a collection that is not watched
	maxSamples    = 256              // collections whose samples are kept
	maxOwnerKinds = 64               // that are kept for one collection
	sampleLife    = time.Minute      // how long a sample is used
	ownersTime    = 20 * time.Second // for one search
)

// ownerSample is what a collection says about its owners.
type ownerSample struct {
	kinds      map[schema.GroupKind]bool
	isReadable bool
	isComplete bool // another request would find no more
	at         time.Time
}

// ownerSamples holds the samples of the collections that are not watched.
type ownerSamples struct {
	mu   sync.Mutex // held during a search, so that clients share its requests
	kept map[Collection]ownerSample
}

// Owners returns which served resources own which, according to their objects' owner references. It reads a watched
// resource from the watch cache, and lists one page of any other. If that page is forbidden or incomplete, it also
// reads the namespace, which can be "". The result leaves out the resources that cannot be read.
func (h *Hub) Owners(ctx context.Context, namespace string) ownership.Graph {
	ctx, cancel := context.WithTimeout(ctx, ownersTime)
	defer cancel()
	h.samples.mu.Lock()
	defer h.samples.mu.Unlock()

	served := h.Resources()
	samples := make([]ownerSample, len(served))
	for i, r := range served {
		samples[i] = h.ownersOf(ctx, r, namespace)
	}
	graph := ownership.Graph{Edges: []ownership.Edge{}}
	for i, owner := range served {
		kind := schema.GroupKind{Group: owner.Group, Kind: h.kindOf(owner)}
		for j, owned := range served {
			if samples[i].isReadable && samples[j].kinds[kind] {
				graph.Edges = append(graph.Edges, ownership.Edge{Owner: linkName(owner), Owned: linkName(owned)})
			}
		}
	}
	return graph
}

// ownersOf joins the samples of a resource.
func (h *Hub) ownersOf(ctx context.Context, r gate.Resource, namespace string) ownerSample {
	all := ownerSample{kinds: map[schema.GroupKind]bool{}}
	add := func(namespace string) (isComplete bool) {
		s := h.sample(ctx, Collection{r, namespace})
		maps.Copy(all.kinds, s.kinds)
		all.isReadable = all.isReadable || s.isReadable
		return s.isComplete
	}
	for _, served := range h.namespaces {
		add(served)
	}
	if len(h.namespaces) > 0 {
		return all
	}
	if isComplete := add(""); !isComplete && r.Namespaced && namespace != "" {
		add(namespace)
	}
	return all
}

// sample reads the owners of a collection. The caller holds h.samples.mu.
func (h *Hub) sample(ctx context.Context, what Collection) ownerSample {
	h.mu.Lock()
	f := h.feeds[what]
	h.mu.Unlock()
	if f != nil {
		if f.hold(ctx) != nil {
			return ownerSample{}
		}
		objects := f.objects
		f.lent = true
		f.mu.Unlock()
		return ownerSample{kinds: ownerKinds(objects), isReadable: true, isComplete: true}
	}

	if s, isKept := h.samples.kept[what]; isKept && time.Since(s.at) < sampleLife {
		return s
	}
	page, err := h.up.List(ctx, what, ListFrom{Limit: maxSampled})
	h.counts.asked(ctx, "look", what.Resource.String(), err)
	if ctx.Err() != nil { // the cluster has not answered, so there is nothing to keep
		return ownerSample{}
	}
	s := ownerSample{kinds: ownerKinds(page.Items), isReadable: err == nil, at: time.Now()}
	// Only a lack of permission can be different in one namespace.
	s.isComplete = page.Continue == "" && !errors.Is(err, gate.ErrForbidden)
	if h.samples.kept == nil || len(h.samples.kept) >= maxSamples {
		h.samples.kept = map[Collection]ownerSample{}
	}
	h.samples.kept[what] = s
	return s
}

// ownerKinds returns the kinds that control the objects. It reads a long list at even intervals.
func ownerKinds(objects []*Object) map[schema.GroupKind]bool {
	kinds := map[schema.GroupKind]bool{}
	step := 1 + len(objects)/(maxScanned+1)
	for i := 0; i < len(objects) && len(kinds) < maxOwnerKinds; i += step {
		if ref := conventions.ControllerOf(rawjson.Lookup(objects[i].body, "metadata")); ref.Kind != "" {
			kinds[schema.GroupKind{Group: ref.Group, Kind: ref.Kind}] = true
		}
	}
	return kinds
}

// kindOf returns the kind of a resource, also if its CRD was installed after the start. It is "" if it is not known.
func (h *Hub) kindOf(r gate.Resource) string {
	if api, ok := h.Describe(r); ok && r.Kind == "" {
		return api.Kind
	}
	return r.Kind
}

// linkName returns a resource as the web app's links write it.
func linkName(r gate.Resource) string {
	return strings.TrimPrefix(r.APIVersion()+"/"+r.Resource, "v1/")
}
