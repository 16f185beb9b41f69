package cache

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/sharding"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/klog/v2"
)

// Shardable is an informer that can be limited to one shard. Every shared informer of this package
// implements it. In client-go v0.38 the method is part of SharedInformer; here it is separate, so that your
// own implementations of SharedInformer still compile.
type Shardable interface {
	// SetShardSelector replaces SharedIndexInformerOptions.ShardSelector. It fails once the informer has started.
	SetShardSelector(selector sharding.Selector) error
}

// SetShardSelector implements Shardable.
func (s *sharedIndexInformer) SetShardSelector(selector sharding.Selector) error {
	return s.set(func() { s.options.ShardSelector = selector })
}

// SetShardSelector implements Shardable. It fails if the wrapped informer does not.
func (s typedInformer[T]) SetShardSelector(selector sharding.Selector) error {
	inner, ok := s.SharedIndexInformer.(Shardable)
	if !ok {
		return fmt.Errorf("%T has no method SetShardSelector", s.SharedIndexInformer)
	}
	return inner.SetShardSelector(selector)
}

// NewShardedListWatch returns a ListerWatcher for the objects of lw that selector matches. It sends the
// selector with each request, and drops the other objects itself if the API server ignores it. A request that
// already has another shard selector fails. If selector is nil or empty, it returns lw.
// Source: client-go tools/cache, listwatch.go (v0.38).
func NewShardedListWatch(lw ListerWatcher, selector sharding.Selector) ListerWatcher {
	if selector == nil || selector.Empty() {
		return lw
	}
	s := &shard{source: ToListerWatcherWithContext(lw), selector: selector}
	return ToListWatcherWithWatchListSemantics(&ListWatch{ListWithContextFunc: s.list, WatchFuncWithContext: s.watch}, lw)
}

// shard is the part of a source's objects that a selector matches.
type shard struct {
	source   ListerWatcherWithContext
	selector sharding.Selector
	logged   sync.Once // that the API server ignores the selector
}

func (s *shard) addSelector(options *metav1.ListOptions) error {
	own := s.selector.String()
	if other := options.ShardSelector; other != "" && other != own {
		return fmt.Errorf("conflicting shard selector %q, expected %q", other, own)
	}
	options.ShardSelector = own
	return nil
}

func (s *shard) list(ctx context.Context, options metav1.ListOptions) (runtime.Object, error) {
	if err := s.addSelector(&options); err != nil {
		return nil, err
	}
	list, err := s.source.ListWithContext(ctx, options)
	if err != nil {
		return nil, err
	}
	if err := s.limit(ctx, list); err != nil {
		return nil, err
	}
	return list, nil
}

// limit removes the objects of other shards from a list, unless the API server says that it has done so.
func (s *shard) limit(ctx context.Context, list runtime.Object) error {
	listMeta, err := meta.ListAccessor(list)
	if err != nil {
		return err
	}
	sharded, ok := listMeta.(metav1.ShardedListInterface)
	if !ok {
		return fmt.Errorf("object %T does not implement metav1.ShardedListInterface", list)
	}
	switch applied := sharded.GetShardInfo(); {
	case applied == nil:
		s.logIgnored(ctx)
		listMeta.SetRemainingItemCount(nil) // it counts the objects of all shards
		return s.filter(list)
	case applied.Selector != s.selector.String():
		return fmt.Errorf("server applied shard selector %q, expected %q", applied.Selector, s.selector.String())
	}
	return nil
}

func (s *shard) filter(list runtime.Object) error {
	items, err := meta.ExtractList(list)
	if err != nil {
		return err
	}
	items = slices.DeleteFunc(items, func(item runtime.Object) (drop bool) {
		isOurs := false
		if err == nil {
			isOurs, err = s.selector.Matches(item)
		}
		return !isOurs
	})
	if err != nil {
		return err
	}
	return meta.SetList(list, items)
}

// watch checks every event, because a watch does not say whether the API server applies the selector.
func (s *shard) watch(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
	if err := s.addSelector(&options); err != nil {
		return nil, err
	}
	events, err := s.source.WatchWithContext(ctx, options)
	if err != nil {
		return nil, err
	}
	return watch.Filter(events, func(e watch.Event) (watch.Event, bool) { return e, s.keeps(ctx, e) }), nil
}

func (s *shard) keeps(ctx context.Context, e watch.Event) bool {
	if e.Type == watch.Error || e.Type == watch.Bookmark {
		return true // these are about the watch, not about an object
	}
	isOurs, err := s.selector.Matches(e.Object)
	switch {
	case err != nil:
		utilruntime.HandleErrorWithContext(ctx, err, "Dropping a watch event whose shard is unknown")
		return false
	case !isOurs:
		s.logIgnored(ctx)
	}
	return isOurs
}

func (s *shard) logIgnored(ctx context.Context) {
	s.logged.Do(func() {
		klog.FromContext(ctx).V(2).Info("The API server ignores the shard selector, so the client filters the objects", "selector", s.selector.String())
	})
}
