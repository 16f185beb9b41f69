// Package testenv starts envtest for the operator's tests.
package testenv

import (
	"path/filepath"
	"testing"
	"time"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	"github.com/informerscope/informerscope/examples/internal/demo"
)

// Start runs an API server with the CRDs in a directory until the test ends.
func Start(t *testing.T, crds string) *rest.Config {
	t.Helper()
	binaries, err := demo.Binaries(t.Context())
	Must(t, err)
	env := &envtest.Environment{
		BinaryAssetsDirectory:    filepath.Dir(binaries.APIServer),
		CRDDirectoryPaths:        []string{crds},
		UseExistingCluster:       new(false),
		ControlPlaneStartTimeout: 2 * time.Minute,
	}
	// These flags let the API server start on a machine without a default route.
	env.ControlPlane.GetAPIServer().Configure().Set("advertise-address", "127.0.0.1").Set("endpoint-reconciler-type", "none")
	config, err := env.Start()
	Must(t, err)
	t.Cleanup(func() { Must(t, env.Stop()) })
	return config
}

// Must ends the test if there is an error.
func Must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
