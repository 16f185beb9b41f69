//go:build cluster

package main

import (
	"os"
	"os/exec"
	"testing"

	"github.com/informerscope/informerscope/internal/cli/testcluster"
)

// The lab does not depend on this module, so this test starts the API server for it.
func TestLabOnARealAPIServer(t *testing.T) {
	cluster, err := testcluster.Start(t.Context(), testcluster.Options{Log: os.Stderr})
	if err != nil {
		t.Fatal(err)
	}
	defer cluster.Stop()
	cmd := exec.Command("go", "test", "-vet=off", "-v", "-tags", "cluster", "-run", "TestRealAPIServer", "-test-cluster", cluster.AdminKubeconfig)
	cmd.Dir = "../../lab/selftest"
	cmd.Stdout, cmd.Stderr = t.Output(), t.Output()
	if err := cmd.Run(); err != nil {
		t.Fatal(err)
	}
}
