//go:build versions

package informer

import (
	"context"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/cache"

	"github.com/informerscope/informerscope/core/state"
)

// objectOf returns an object of a different Go type for each of a scenario's types.
func (d *driver) objectOf(kind string) runtime.Object {
	objects := []runtime.Object{&pod{}, &podList{}, &metav1.Status{}, &metav1.Table{}}
	return objects[slices.IndexFunc(d.after.Factory, func(entry state.FactoryEntry) bool { return entry.Type == kind })]
}

type idleInformer struct{ cache.SharedIndexInformer }

func (idleInformer) RunWithContext(context.Context) {}

func (d *driver) informerFor(kind string) {
	d.factory.InformerFor(d.objectOf(kind), func(kubernetes.Interface, time.Duration) cache.SharedIndexInformer {
		if kind == state.SimulatedType {
			return d.informer
		}
		return idleInformer{}
	})
}
