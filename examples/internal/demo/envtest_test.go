//go:build linux

package demo

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
)

func TestInstalledEnvtestBinariesAreFound(t *testing.T) {
	root := t.TempDir()
	install := func(dir string, programs ...string) string {
		dir = filepath.Join(root, dir)
		if err := os.MkdirAll(dir, 0o755); err != nil {
			t.Fatal(err)
		}
		for _, name := range programs {
			if err := os.WriteFile(filepath.Join(dir, name), nil, 0o755); err != nil {
				t.Fatal(err)
			}
		}
		return dir
	}
	expect := func(dir string) {
		t.Helper()
		if got, err := Binaries(t.Context()); err != nil || got.APIServer != filepath.Join(dir, "kube-apiserver") {
			t.Errorf("got %v, %v, want the binaries in %s", got, err, dir)
		}
	}
	const system, store = "-linux-" + runtime.GOARCH, "data/kubebuilder-envtest/k8s/"
	t.Setenv("KUBEBUILDER_ASSETS", "")
	t.Setenv("XDG_DATA_HOME", install("data"))
	install("project/.git")
	t.Chdir(install("project/examples"))

	install(store+"1.9.0"+system, "etcd", "kube-apiserver")
	install(store+"1.40.0-plan9-arm", "etcd", "kube-apiserver")
	install(store+"1.41.0"+system, "etcd")
	install("bin/k8s/1.42.0"+system, "etcd", "kube-apiserver") // outside the repository
	if dir := newestEnvtest(envtestStores()); dir != "" {
		t.Errorf("%s was chosen", dir)
	}
	expect(install(store+"1.33.9"+system, "etcd", "kube-apiserver"))
	expect(install("project/bin/k8s/1.33.10"+system, "etcd", "kube-apiserver"))

	named := install("named", "etcd")
	t.Setenv("KUBEBUILDER_ASSETS", named)
	if _, err := Binaries(t.Context()); err == nil || !strings.Contains(err.Error(), named+" does not hold") {
		t.Errorf("an incomplete directory: %v", err)
	}
	expect(install("named", "kube-apiserver"))
}
