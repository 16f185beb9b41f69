//go:build versions

package informer

import (
	"context"
	"reflect"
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
	if period, isCustom := d.config.CustomResync[kind]; isCustom {
		(*field[map[reflect.Type]time.Duration](d.factory, "customResync"))[reflect.TypeOf(d.objectOf(kind))] = period
	}
	d.factory.InformerFor(d.objectOf(kind), func(kubernetes.Interface, time.Duration) cache.SharedIndexInformer {
		if kind == d.config.ObjectKind() {
			return d.informer
		}
		return idleInformer{}
	})
}
