package factory_test

import (
	"maps"
	"slices"
	"testing"

	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/cache"
)

// The tour says so at its index stop.
func TestAnInformerOfTheFactoryHasOnlyTheNamespaceIndex(t *testing.T) {
	pods := informers.NewSharedInformerFactory(&kubernetes.Clientset{}, 0).Core().V1().Pods().Informer()
	if got := slices.Collect(maps.Keys(pods.GetIndexer().GetIndexers())); !slices.Equal(got, []string{cache.NamespaceIndex}) {
		t.Errorf("the indexes are %q", got)
	}
}
