package priority

import (
	"maps"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
)

// The tour says so at its index stop. The cache is not started, so it sends no request.
func TestTheCacheOfControllerRuntimeHasOnlyTheNamespaceIndex(t *testing.T) {
	mapper := meta.NewDefaultRESTMapper(nil)
	mapper.Add(corev1.SchemeGroupVersion.WithKind("Pod"), meta.RESTScopeNamespace)
	c, err := cache.New(&rest.Config{}, cache.Options{Mapper: mapper})
	if err != nil {
		t.Fatal(err)
	}
	pods, err := c.GetInformer(t.Context(), &corev1.Pod{})
	if err != nil {
		t.Fatal(err)
	}
	indexers := pods.(toolscache.SharedIndexInformer).GetIndexer().GetIndexers()
	if got := slices.Collect(maps.Keys(indexers)); !slices.Equal(got, []string{toolscache.NamespaceIndex}) {
		t.Errorf("the indexes are %q", got)
	}
}
