package main

import (
	"context"
	"errors"
	"flag"
	"path/filepath"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	"github.com/informerscope/informerscope/examples/internal/demo"
	webv1 "github.com/informerscope/informerscope/examples/operator/api/v1"
)

var bug = flag.String("bug", "", "the bug to switch on")

// This test also passes with -bug hot-loop, because the Pods are still correct. Only a recording
// of the test shows the loop.
func TestWebsiteGetsItsPods(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	ctx := t.Context()
	binaries, err := demo.Binaries(ctx)
	must(err)
	env := &envtest.Environment{
		BinaryAssetsDirectory:    filepath.Dir(binaries.APIServer),
		CRDDirectoryPaths:        []string{"config"},
		UseExistingCluster:       new(false),
		ControlPlaneStartTimeout: 2 * time.Minute,
	}
	// These flags let the API server start on a machine without a default route.
	env.ControlPlane.GetAPIServer().Configure().Set("advertise-address", "127.0.0.1").Set("endpoint-reconciler-type", "none")
	config, err := env.Start()
	must(err)
	stopped := make(chan error, 1)
	go func() { stopped <- run(ctx, config, "default", demo.Bugs{*bug: true}) }()
	t.Cleanup(func() { must(errors.Join(<-stopped, env.Stop())) })

	c, err := client.New(config, client.Options{})
	must(err)
	meta := metav1.ObjectMeta{Namespace: "default", Name: "web"}
	must(c.Create(ctx, &corev1.Secret{ObjectMeta: meta, StringData: map[string]string{"password": password}}))
	site := &webv1.Website{ObjectMeta: meta, Spec: webv1.WebsiteSpec{SecretName: "web", ReportSync: true}}
	must(c.Create(ctx, site))
	for _, replicas := range []int32{1, 2, 3, 5, 8} {
		patch := client.MergeFrom(site.DeepCopy())
		site.Spec.MinReplicas = replicas
		must(c.Patch(ctx, site, patch))
		must(wait.PollUntilContextTimeout(ctx, 50*time.Millisecond, time.Minute, true, func(ctx context.Context) (bool, error) {
			var pool webv1.Pool
			err := c.Get(ctx, client.ObjectKeyFromObject(site), &pool)
			return pool.Status.Replicas == replicas, client.IgnoreNotFound(err)
		}))
	}
}
