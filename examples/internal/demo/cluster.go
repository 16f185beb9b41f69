package demo

import (
	"context"
	"fmt"
	"log"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/informerscope/informerscope/internal/cli/testcluster"
)

// connect returns the cluster of a named context, or starts a temporary cluster. It never falls back
// to the current context or to a Pod's service account, because the examples write to the cluster.
func connect(ctx context.Context, kubeContext string) (config *rest.Config, stop func() error, err error) {
	if kubeContext != "" {
		file, err := clientcmd.NewDefaultClientConfigLoadingRules().Load()
		if err != nil {
			return nil, nil, err
		}
		if file.Contexts[kubeContext] == nil {
			return nil, nil, fmt.Errorf("your kubeconfig has no context %q; omit -context to use a temporary cluster", kubeContext)
		}
		config, err = clientcmd.NewNonInteractiveClientConfig(*file, kubeContext, &clientcmd.ConfigOverrides{}, nil).ClientConfig()
		return config, func() error { return nil }, err
	}
	log.Print("starting a temporary cluster; to use your own instead, pass -context NAME")
	binaries, err := Binaries(ctx)
	if err != nil {
		return nil, nil, err
	}
	cluster, err := testcluster.Start(ctx, testcluster.Options{Binaries: binaries})
	if err != nil {
		return nil, nil, err
	}
	log.Printf("to use kubectl: export KUBECONFIG=%s", cluster.AdminKubeconfig)
	return cluster.AdminConfig(), cluster.Stop, nil
}
