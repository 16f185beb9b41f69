package controller

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/informerscope/informerscope/examples/internal/demo"
	webv1 "github.com/informerscope/informerscope/examples/operator/api/v1"
	"github.com/informerscope/informerscope/examples/operator/internal/testenv"
)

var bug = flag.String("bug", "", "the bug to switch on: repeated-write or abandoned-write")

// This test passes with either bug. "informerscope run --provoke stale" reveals repeated-write, and
// "--provoke errors" reveals abandoned-write.
func TestChangeIsRolledOut(t *testing.T) {
	ctx := t.Context()
	ctrl.SetLogger(klog.Background())
	testenv.Must(t, webv1.AddToScheme(scheme.Scheme))
	config := testenv.Start(t, "../../config")
	mgr, err := ctrl.NewManager(config, ctrl.Options{Metrics: metricsserver.Options{BindAddress: "0"}})
	testenv.Must(t, err)
	testenv.Must(t, (&RolloutReconciler{Client: mgr.GetClient(), Bugs: demo.Bugs{*bug: true}}).SetupWithManager(mgr))
	stopped := make(chan error, 1)
	go func() { stopped <- mgr.Start(ctx) }()
	t.Cleanup(func() { testenv.Must(t, <-stopped) })

	c, err := client.New(config, client.Options{})
	testenv.Must(t, err)
	meta := metav1.ObjectMeta{Namespace: "default", Name: "web"}
	site, pool := &webv1.Website{ObjectMeta: meta, Spec: webv1.WebsiteSpec{SecretName: "old"}}, &webv1.Pool{ObjectMeta: meta}
	key := client.ObjectKeyFromObject(site)
	awaitRollout := func() {
		t.Helper()
		testenv.Must(t, wait.PollUntilContextTimeout(ctx, 100*time.Millisecond, time.Minute, false, func(ctx context.Context) (bool, error) {
			err := c.Get(ctx, key, site)
			return site.Annotations[rolledOut] == fmt.Sprint(site.Generation), err
		}))
	}
	testenv.Must(t, errors.Join(c.Create(ctx, pool), c.Create(ctx, site)))
	awaitRollout()

	patch := client.MergeFrom(site.DeepCopy())
	site.Spec.SecretName = "new"
	testenv.Must(t, c.Patch(ctx, site, patch))
	awaitRollout()
	var settings corev1.ConfigMap
	testenv.Must(t, errors.Join(c.Get(ctx, key, &settings), c.Get(ctx, key, pool)))
	if settings.Data["secretName"] != "new" || pool.Annotations[rolledOut] != fmt.Sprint(site.Generation) {
		t.Errorf("the ConfigMap has %v, and the Pool has %v", settings.Data, pool.Annotations)
	}
}
