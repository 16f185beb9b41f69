package conformance

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/features"
	"k8s.io/client-go/tools/cache"
)

// withoutStreaming is the workaround that the lesson no-end-mark and the live view advise.
type withoutStreaming struct{ *cache.ListWatch }

func (withoutStreaming) IsWatchListSemanticsUnSupported() bool { return true }

func TestAListerWatcherThatOptsOutOfStreamingSyncsWithoutTheEndMark(t *testing.T) {
	defer features.ReplaceFeatureGates(features.FeatureGates())
	features.ReplaceFeatureGates(gatesOf(*linked.Engine(), true))
	noEndMark := &cache.ListWatch{
		ListWithContextFunc: func(context.Context, metav1.ListOptions) (runtime.Object, error) {
			return &corev1.PodList{ListMeta: metav1.ListMeta{ResourceVersion: "10"}}, nil
		},
		WatchFuncWithContext: func(context.Context, metav1.ListOptions) (watch.Interface, error) { return watch.NewFake(), nil },
	}
	for wantSynced, lw := range map[bool]cache.ListerWatcher{false: noEndMark, true: withoutStreaming{noEndMark}} {
		synctest.Test(t, func(t *testing.T) {
			informer := cache.NewSharedInformer(lw, &corev1.Pod{}, 0)
			go informer.RunWithContext(t.Context())
			time.Sleep(time.Minute)
			if informer.HasSynced() != wantSynced {
				t.Errorf("with a %T, HasSynced is %t", lw, !wantSynced)
			}
		})
	}
}
