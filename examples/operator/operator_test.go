package main

import (
	"context"
	"flag"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/informerscope/informerscope/examples/internal/demo"
	webv1 "github.com/informerscope/informerscope/examples/operator/api/v1"
	"github.com/informerscope/informerscope/examples/operator/internal/testenv"
)

var bug = flag.String("bug", "", "the bug to switch on")

// This test also passes with -bug hot-loop, because the Pods are still correct. Only a recording
// of the test shows the loop.
func TestWebsiteGetsItsPods(t *testing.T) {
	ctx := t.Context()
	config := testenv.Start(t, "config")
	stopped := make(chan error, 1)
	go func() { stopped <- run(ctx, config, "default", demo.Bugs{*bug: true}) }()
	t.Cleanup(func() { testenv.Must(t, <-stopped) })

	c, err := client.New(config, client.Options{})
	testenv.Must(t, err)
	meta := metav1.ObjectMeta{Namespace: "default", Name: "web"}
	testenv.Must(t, c.Create(ctx, &corev1.Secret{ObjectMeta: meta, StringData: map[string]string{"password": password}}))
	site := &webv1.Website{ObjectMeta: meta, Spec: webv1.WebsiteSpec{SecretName: "web", ReportSync: true}}
	testenv.Must(t, c.Create(ctx, site))
	for _, replicas := range []int32{1, 2, 3, 5, 8} {
		patch := client.MergeFrom(site.DeepCopy())
		site.Spec.MinReplicas = replicas
		testenv.Must(t, c.Patch(ctx, site, patch))
		testenv.Must(t, wait.PollUntilContextTimeout(ctx, 50*time.Millisecond, time.Minute, true, func(ctx context.Context) (bool, error) {
			var pool webv1.Pool
			err := c.Get(ctx, client.ObjectKeyFromObject(site), &pool)
			return pool.Status.Replicas == replicas, client.IgnoreNotFound(err)
		}))
	}
}
