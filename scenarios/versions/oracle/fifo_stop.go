package oracle

import (
	"strconv"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
)

// silentServer lists no objects and sends no events.
type silentServer struct{}

// List and Watch implement cache.ListerWatcher.
func (silentServer) List(metav1.ListOptions) (runtime.Object, error) {
	return &metav1.PartialObjectMetadataList{}, nil
}

func (silentServer) Watch(metav1.ListOptions) (watch.Interface, error) { return watch.NewFake(), nil }

// drains stops client-go's controller during its first Pop, and reports whether the controller still
// processes the other deltas. A scenario cannot show this, because an informer's Pop cannot be paused.
func drains() bool {
	const pending = 3
	queue := newFIFO(&known{}, nil)
	for i := range pending {
		_ = queue.Add(item{key: strconv.Itoa(i)}) // only a transform can fail
	}
	stopped := make(chan struct{})
	stop := sync.OnceFunc(func() { close(stopped) })
	pops := 0
	cache.New(&cache.Config{
		Queue:         queue,
		ListerWatcher: silentServer{},
		ObjectType:    &metav1.PartialObjectMetadata{},
		Process: func(any, bool) error {
			pops++
			stop()
			return nil
		},
	}).Run(stopped)
	return pops >= pending
}
