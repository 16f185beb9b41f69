//go:build cluster

package loop

import (
	"context"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"
)

// checkWatchCache checks what the lesson watch-cache says about the API server.
func checkWatchCache(t *testing.T, clients kubernetes.Interface) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	maps := clients.CoreV1().ConfigMaps("default")
	options := metav1.ListOptions{LabelSelector: "lesson=watch-cache"}
	var versions []string
	for _, name := range []string{"p1", "p2", "p3"} {
		created := must(maps.Create(ctx, &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{"lesson": "watch-cache"}}}, metav1.CreateOptions{}))
		versions = append(versions, created.ResourceVersion)
	}
	if n := len(must(maps.List(ctx, options)).Items); n != 3 {
		t.Errorf("a LIST without an rv has %d objects, want all 3", n)
	}

	// Only the watch cache ignores a limit, so a full list shows that it has answered.
	options.ResourceVersion, options.Limit = "0", 1
	if err := wait.PollUntilContextCancel(ctx, 50*time.Millisecond, true, func(ctx context.Context) (bool, error) {
		return len(must(maps.List(ctx, options)).Items) == 3, nil
	}); err != nil {
		t.Errorf("a LIST at rv 0 does not come from the watch cache: %v", err)
	}

	options.ResourceVersion, options.Limit = versions[0], 0
	w := must(maps.Watch(ctx, options))
	defer w.Stop()
	var replayed []string
	for range versions[1:] {
		if o, ok := (<-w.ResultChan()).Object.(*corev1.ConfigMap); ok {
			replayed = append(replayed, o.ResourceVersion)
		}
	}
	if !slices.Equal(replayed, versions[1:]) {
		t.Errorf("a watch from rv %s receives %v, want %v", versions[0], replayed, versions[1:])
	}
}
