//go:build cluster

package selftest

import (
	"context"
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/yaml"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	labv1 "example.com/lab/api/v1"
	"example.com/lab/internal/bucket"
	"example.com/lab/internal/trial"
)

var testCluster = flag.String("test-cluster", "", "kubeconfig of a disposable API server; make test-cluster provides one")

func TestRealAPIServer(t *testing.T) {
	config, err := clientcmd.RESTConfigFromKubeConfig([]byte(read(t, *testCluster)))
	must(t, err)
	config.QPS = -1
	c, err := client.New(config, client.Options{})
	must(t, err)
	crd := &unstructured.Unstructured{}
	must(t, yaml.Unmarshal([]byte(read(t, "../config/crd.yaml")), &crd.Object))
	must(t, client.IgnoreAlreadyExists(c.Create(t.Context(), crd)))
	eventually(t, "<nil>", func() string { return fmt.Sprint(c.List(t.Context(), &labv1.WidgetList{})) })

	t.Run("requests", func(t *testing.T) { checkRequests(t, config, newNamespace(t, c)) })
	for name, factory := range correct {
		t.Run(name, func(t *testing.T) { checkLifecycle(t, config, c, factory) })
	}
}

func newNamespace(t *testing.T, c client.Client) string {
	namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{GenerateName: "lab-"}}
	must(t, c.Create(t.Context(), namespace))
	account := &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: namespace.Name, Name: "default"}}
	must(t, client.IgnoreAlreadyExists(c.Create(t.Context(), account)))
	return namespace.Name
}

func checkLifecycle(t *testing.T, config *rest.Config, c client.Client, factory trial.Factory) {
	ctx, namespace, dir := t.Context(), newNamespace(t, c), t.TempDir()
	startManager := func() (stop func()) {
		var options ctrl.Options
		options.Cache.DefaultNamespaces = map[string]cache.Config{namespace: {}}
		options.Metrics.BindAddress = "0"
		options.Controller.SkipNameValidation = new(true)
		mgr, err := ctrl.NewManager(config, options)
		must(t, err)
		must(t, factory(mgr, bucket.Dir(dir)).SetupWithManager(mgr))
		ctx, cancel := context.WithCancel(ctx)
		done := make(chan error, 1)
		go func() { done <- mgr.Start(ctx) }()
		return func() { cancel(); must(t, <-done) }
	}
	var pods corev1.PodList
	state := func() string {
		var widgets labv1.WidgetList
		must(t, c.List(ctx, &widgets, client.InNamespace(namespace)))
		must(t, c.List(ctx, &pods, client.InNamespace(namespace)))
		buckets, err := os.ReadDir(dir)
		must(t, err)
		parts := []string{fmt.Sprint("buckets=", len(buckets))}
		for _, w := range widgets.Items {
			parts = append(parts, fmt.Sprintf("pods=%d running=%d observed=%d", len(pods.Items), w.Status.Running, w.Status.ObservedGeneration))
		}
		return strings.Join(parts, " ")
	}

	stop := startManager()
	w := &labv1.Widget{}
	must(t, yaml.Unmarshal([]byte(read(t, "../config/web.yaml")), w))
	w.Namespace = namespace
	must(t, c.Create(ctx, w))
	eventually(t, "buckets=1 pods=2 running=0 observed=1", state)
	must(t, c.Status().Patch(ctx, &pods.Items[0], client.RawPatch(types.MergePatchType, []byte(`{"status":{"phase":"Running"}}`))))
	eventually(t, "buckets=1 pods=2 running=1 observed=1", state)
	must(t, c.Delete(ctx, &pods.Items[0]))
	eventually(t, "buckets=1 pods=2 running=0 observed=1", state)
	must(t, c.Patch(ctx, w, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"replicas":1}}`))))
	eventually(t, "buckets=1 pods=1 running=0 observed=2", state)
	stop()
	must(t, c.Delete(ctx, w))
	stop = startManager()
	eventually(t, "buckets=0", state)
	stop()
}

func eventually(t *testing.T, want string, get func() string) {
	t.Helper()
	deadline := time.Now().Add(time.Minute)
	for got := get(); got != want; got = get() {
		if time.Now().After(deadline) {
			t.Fatalf("got %s, want %s", got, want)
		}
		time.Sleep(50 * time.Millisecond)
	}
}
