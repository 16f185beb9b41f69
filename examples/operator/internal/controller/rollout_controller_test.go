package controller

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"path/filepath"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/informerscope/informerscope/examples/internal/demo"
	webv1 "github.com/informerscope/informerscope/examples/operator/api/v1"
)

var bug = flag.String("bug", "", "the bug to switch on: repeated-write or abandoned-write")

// This test passes with either bug. "informerscope run --provoke stale" reveals repeated-write, and
// "--provoke errors" reveals abandoned-write.
func TestChangeIsRolledOut(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	ctx := t.Context()
	ctrl.SetLogger(klog.Background())
	must(webv1.AddToScheme(scheme.Scheme))
	binaries, err := demo.Binaries(ctx)
	must(err)
	env := &envtest.Environment{
		BinaryAssetsDirectory:    filepath.Dir(binaries.APIServer),
		CRDDirectoryPaths:        []string{"../../config"},
		UseExistingCluster:       new(false),
		ControlPlaneStartTimeout: 2 * time.Minute,
	}
	// These flags let the API server start on a machine without a default route.
	env.ControlPlane.GetAPIServer().Configure().Set("advertise-address", "127.0.0.1").Set("endpoint-reconciler-type", "none")
	config, err := env.Start()
	must(err)
	t.Cleanup(func() { must(env.Stop()) })
	mgr, err := ctrl.NewManager(config, ctrl.Options{Metrics: metricsserver.Options{BindAddress: "0"}})
	must(err)
	must((&RolloutReconciler{Client: mgr.GetClient(), Bugs: demo.Bugs{*bug: true}}).SetupWithManager(mgr))
	stopped := make(chan error, 1)
	go func() { stopped <- mgr.Start(ctx) }()
	t.Cleanup(func() { must(<-stopped) })

	c, err := client.New(config, client.Options{})
	must(err)
	meta := metav1.ObjectMeta{Namespace: "default", Name: "web"}
	site, pool := &webv1.Website{ObjectMeta: meta, Spec: webv1.WebsiteSpec{SecretName: "old"}}, &webv1.Pool{ObjectMeta: meta}
	key := client.ObjectKeyFromObject(site)
	awaitRollout := func() {
		t.Helper()
		must(wait.PollUntilContextTimeout(ctx, 100*time.Millisecond, time.Minute, false, func(ctx context.Context) (bool, error) {
			err := c.Get(ctx, key, site)
			return site.Annotations[rolledOut] == fmt.Sprint(site.Generation), err
		}))
	}
	must(errors.Join(c.Create(ctx, pool), c.Create(ctx, site)))
	awaitRollout()

	patch := client.MergeFrom(site.DeepCopy())
	site.Spec.SecretName = "new"
	must(c.Patch(ctx, site, patch))
	awaitRollout()
	var settings corev1.ConfigMap
	must(errors.Join(c.Get(ctx, key, &settings), c.Get(ctx, key, pool)))
	if settings.Data["secretName"] != "new" || pool.Annotations[rolledOut] != fmt.Sprint(site.Generation) {
		t.Errorf("the ConfigMap has %v, and the Pool has %v", settings.Data, pool.Annotations)
	}
}
