package hub

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/informerscope/informerscope/server/gate"
)

var (
	ownedPods   = gate.Resource{Version: "v1", Resource: "pods", Kind: "Pod", Namespaced: true}
	ownedMaps   = gate.Resource{Version: "v1", Resource: "configmaps", Kind: "ConfigMap", Namespaced: true}
	ownerWidget = gate.Resource{Group: "example.com", Version: "v1", Resource: "widgets", Kind: "Widget", Namespaced: true}
)

// ownerCluster is an Upstream whose objects never change. It notes each request.
type ownerCluster struct {
	objects  map[string][]*Object // by resource
	onlyIn   string               // the namespace that may be read, or "" for all
	withheld string               // a resource that may not be read

	mu       sync.Mutex
	requests []string
}

// add adds n objects that an owner such as "example.com/v1 Widget" controls.
func (c *ownerCluster) add(t *testing.T, n int, resource, namespace, owner string) {
	apiVersion, kind, _ := strings.Cut(owner, " ")
	if c.objects == nil {
		c.objects = map[string][]*Object{}
	}
	for range n {
		o, err := ParseObject(fmt.Appendf(nil, `{"metadata":{"namespace":%q,"name":"o%d","resourceVersion":"1","ownerReferences":[
			{"apiVersion":"v1","kind":"ConfigMap","name":"x"},{"apiVersion":%q,"kind":%q,"name":"x","controller":true}]}}`,
			namespace, len(c.objects[resource]), apiVersion, kind))
		if err != nil {
			t.Fatal(err)
		}
		c.objects[resource] = append(c.objects[resource], o)
	}
}

func (c *ownerCluster) Resources() []gate.Resource {
	return []gate.Resource{ownerWidget, ownedMaps, ownedPods}
}
func (c *ownerCluster) Info(context.Context) gate.Info           { return gate.Info{} }
func (c *ownerCluster) Identity(context.Context) (string, error) { return "", nil }
func (c *ownerCluster) Close()                                   {}

func (c *ownerCluster) Watch(context.Context, Collection, string) (Watch, error) { return c, nil }

func (c *ownerCluster) Next(ctx context.Context) (Event, error) {
	<-ctx.Done()
	return Event{}, ctx.Err()
}

func (c *ownerCluster) List(_ context.Context, of Collection, from ListFrom) (Page, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.requests = append(c.requests, of.Namespace+"/"+of.Resource.Resource)
	if of.Resource.Resource == c.withheld || c.onlyIn != "" && of.Namespace != c.onlyIn {
		return Page{}, gate.ErrForbidden
	}
	page := Page{RV: "1"}
	for _, o := range c.objects[of.Resource.Resource] {
		if of.Namespace == "" || of.Namespace == o.Namespace {
			page.Items = append(page.Items, o)
		}
	}
	// As the API server does, it ignores the limit of a list from its cache.
	if from.RV == "" && from.Limit > 0 && len(page.Items) > int(from.Limit) {
		page.Items, page.Continue = page.Items[:from.Limit], "more"
	}
	return page, nil
}

// wantOwners checks the edges, and the lists that the cluster has seen since the last check.
func (c *ownerCluster) wantOwners(t *testing.T, h *Hub, namespace, edges string, lists ...string) {
	t.Helper()
	got := fmt.Sprint(h.Owners(t.Context(), namespace).Edges)
	c.mu.Lock()
	defer c.mu.Unlock()
	if got != edges || !slices.Equal(c.requests, lists) {
		t.Errorf("got %s after the lists %q, want %s after %q", got, c.requests, edges, lists)
	}
	c.requests = nil
}

const widgetsOwnPods = "[{example.com/v1/widgets pods}]"

func TestOwnersComeFromTheWatchCacheOrFromOnePage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := &ownerCluster{}
		c.add(t, maxSampled, "pods", "a", "apps/v1 ReplicaSet") // which is not served
		c.add(t, 1, "pods", "b", "example.com/v2 Widget")
		c.add(t, 1, "configmaps", "a", "other.io/v1 Widget")
		h := New(t.Context(), c, nil)
		c.wantOwners(t, h, "", "[]", "/widgets", "/configmaps", "/pods")
		c.wantOwners(t, h, "b", widgetsOwnPods, "b/pods")
		c.wantOwners(t, h, "b", widgetsOwnPods)

		time.Sleep(sampleLife)
		if _, err := h.Ready(t.Context(), gate.Request{Resource: ownedPods}); err != nil {
			t.Fatal(err)
		}
		c.wantOwners(t, h, "", widgetsOwnPods, "/pods", "/widgets", "/configmaps")
	})
}

func TestOwnersStayWithinWhatMayBeRead(t *testing.T) {
	for name, test := range map[string]struct {
		onlyIn, withheld, served string
		edges                    string
		lists                    []string
	}{
		"a RoleBinding":     {onlyIn: "b", edges: widgetsOwnPods, lists: []string{"/widgets", "b/widgets", "/configmaps", "b/configmaps", "/pods", "b/pods"}},
		"a forbidden owner": {withheld: "widgets", edges: "[]", lists: []string{"/widgets", "b/widgets", "/configmaps", "/pods"}},
		"--only-namespaces": {served: "a", edges: "[]", lists: []string{"a/widgets", "a/configmaps", "a/pods"}},
	} {
		t.Run(name, func(t *testing.T) {
			c := &ownerCluster{onlyIn: test.onlyIn, withheld: test.withheld}
			c.add(t, 1, "pods", "b", "example.com/v1 Widget")
			c.wantOwners(t, New(t.Context(), c, nil).RestrictTo(test.served), "b", test.edges, test.lists...)
		})
	}
}

func TestOwnerSamplesAreBounded(t *testing.T) {
	h := New(t.Context(), &ownerCluster{onlyIn: "b"}, nil)
	for i := range maxSamples {
		h.Owners(t.Context(), fmt.Sprint("n", i))
		if n := len(h.samples.kept); n > maxSamples {
			t.Fatalf("%d samples are kept", n)
		}
	}
}
