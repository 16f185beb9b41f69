// This program gives envtest the existing server in its argument, and also lets envtest start one. A
// reconcile then writes to each, and prints whether the write got a 500.
package main

import (
	"context"
	"fmt"
	"os"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
)

func main() {
	started := &envtest.Environment{UseExistingCluster: new(false), ControlPlaneStartTimeout: 2 * time.Minute}
	started.ControlPlane.GetAPIServer().Configure().Set("advertise-address", "127.0.0.1").Set("endpoint-reconciler-type", "none")
	existing := &envtest.Environment{UseExistingCluster: new(true), Config: &rest.Config{Host: os.Args[1]}}
	var clients []rest.Interface
	for _, env := range []*envtest.Environment{started, existing} {
		config, err := env.Start()
		if err != nil {
			panic(err)
		}
		defer env.Stop()
		clients = append(clients, kubernetes.NewForConfigOrDie(config).CoreV1().RESTClient())
	}
	q := workqueue.NewTyped[int]()
	for i, client := range clients {
		q.Add(i)
		q.Get()
		_, err := client.Post().Resource("namespaces").Body([]byte(`{"metadata":{"name":"shop"}}`)).DoRaw(context.Background())
		fmt.Println(apierrors.IsInternalError(err))
		q.Done(i)
	}
}
