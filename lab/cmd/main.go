// This command runs your controller against the cluster of your kubeconfig.
package main

import (
	"flag"
	"log"

	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"

	labv1 "example.com/lab/api/v1"
	"example.com/lab/internal/bucket"
	"example.com/lab/internal/controller"
)

func main() {
	namespace := flag.String("namespace", "widget-lab", "the only namespace to watch")
	buckets := flag.String("buckets", "buckets", "directory that holds the buckets")
	flag.Parse()
	ctrl.SetLogger(klog.Background())
	labv1.AddToScheme(scheme.Scheme)

	options := ctrl.Options{Scheme: scheme.Scheme}
	options.Cache.DefaultNamespaces = map[string]cache.Config{*namespace: {}}
	options.Metrics.BindAddress = "0" // do not listen
	mgr, err := ctrl.NewManager(ctrl.GetConfigOrDie(), options)
	if err != nil {
		log.Fatal(err)
	}
	r := &controller.WidgetReconciler{Client: mgr.GetClient(), Scheme: mgr.GetScheme(), Buckets: bucket.Dir(*buckets)}
	if err := r.SetupWithManager(mgr); err != nil {
		log.Fatal(err)
	}
	if err := mgr.Start(ctrl.SetupSignalHandler()); err != nil {
		log.Fatal(err)
	}
}
