// This program gives envtest the existing server in KUBECONFIG, and also lets envtest start one. A
// reconcile then writes to each, and prints the HTTP status.
package main

import (
	"context"
	"fmt"
	"time"

	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
)

func main() {
	started := &envtest.Environment{UseExistingCluster: new(false), ControlPlaneStartTimeout: 2 * time.Minute}
	started.ControlPlane.GetAPIServer().Configure().Set("advertise-address", "127.0.0.1").Set("endpoint-reconciler-type", "none")
	existing := &envtest.Environment{UseExistingCluster: new(true)}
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
		var code int
		client.Post().Resource("namespaces").SetHeader("Content-Type", "application/json").Body([]byte(`{"metadata":{"name":"shop"}}`)).Do(context.Background()).StatusCode(&code)
		fmt.Println(code)
		q.Done(i)
	}
}
