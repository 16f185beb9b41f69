package serve

import (
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
)

func TestWrittenKubeconfigAuthenticates(t *testing.T) {
	path := filepath.Join(t.TempDir(), "scope.yaml")
	t.Cleanup(func() {
		if _, err := os.Stat(path); err == nil {
			t.Error("the kubeconfig was not removed on exit")
		}
	})
	started(t, "--demo", "--token", "blue-whale-42", "--write-kubeconfig", path, "--listen", "127.0.0.1:0")
	if info, err := os.Stat(path); err != nil || runtime.GOOS != "windows" && info.Mode().Perm() != 0o600 {
		t.Fatalf("Stat() = %v, %v, want a private file", info, err)
	}
	config, err := clientcmd.BuildConfigFromFlags("", path)
	if err != nil {
		t.Fatal(err)
	}
	for want, config := range map[int]*rest.Config{200: config, 401: rest.AnonymousClientConfig(config)} {
		client, err := rest.HTTPClientFor(config)
		if err != nil {
			t.Fatal(err)
		}
		resp, err := client.Get(config.Host + "/api/v1/pods")
		if err != nil {
			t.Fatal(err)
		}
		resp.Body.Close()
		if resp.StatusCode != want {
			t.Errorf("status %d, want %d", resp.StatusCode, want)
		}
	}
}
